// Code generated from gen/models and gen/members/s3control.txt; DO NOT EDIT.

// Package s3control holds the generated types of AWS S3 Control; see package gen.
package s3control

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	AccountId   *string `wire:"x-amz-account-id,header"`
	ResourceArn *string `wire:"resourceArn,uri"`
}

// ListTagsForResourceResult is the structure of that name in the model.
type ListTagsForResourceResult struct {
	Tags []*Tag
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	AccountId   *string `wire:"x-amz-account-id,header"`
	ResourceArn *string `wire:"resourceArn,uri"`
	Tags        []*Tag
}

// TagResourceResult is the structure of that name in the model.
type TagResourceResult struct {
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	AccountId   *string  `wire:"x-amz-account-id,header"`
	ResourceArn *string  `wire:"resourceArn,uri"`
	TagKeys     []string `wire:"tagKeys,querystring"`
}

// UntagResourceResult is the structure of that name in the model.
type UntagResourceResult struct {
}
