package objects

import "strings"

// Permissions are the actions that requests for objects need, named as in policies and sorted. A test of package gateway
// keeps the list complete.
var Permissions = strings.Fields(`
	s3:AbortMultipartUpload s3:DeleteObject s3:DeleteObjectTagging s3:DeleteObjectVersion s3:DeleteObjectVersionTagging
	s3:GetObject s3:GetObjectAcl s3:GetObjectLegalHold s3:GetObjectRetention s3:GetObjectTagging
	s3:GetObjectVersion s3:GetObjectVersionAcl s3:GetObjectVersionTagging
	s3:ListBucket s3:ListBucketMultipartUploads s3:ListBucketVersions s3:ListMultipartUploadParts
	s3:PutObject s3:PutObjectAcl s3:PutObjectLegalHold s3:PutObjectRetention s3:PutObjectTagging
	s3:PutObjectVersionAcl s3:PutObjectVersionTagging`)
