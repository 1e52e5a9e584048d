package protocol

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// S3 is the name of S3 in signatures. Its variant of REST-XML has other routes, root elements and error codes.
const S3 = "s3"

const copySource = "x-amz-copy-source"

// SplitS3Path returns the bucket and the key in a request's decoded path.
func SplitS3Path(path string) (bucket, key string) {
	bucket, key, _ = strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return bucket, key
}

// S3Route returns the route with the most selectors that a request has, or nil.
func (s *Service) S3Route(r *http.Request) (best *Route) {
	path := "/"
	if bucket, key := SplitS3Path(r.URL.Path); key != "" {
		path = "/{Bucket}/{Key+}"
	} else if bucket != "" {
		path = "/{Bucket}"
	}
	query := r.URL.Query()
	lacks := func(name string) bool {
		if name == copySource {
			return r.Header.Get(name) == ""
		}
		return !query.Has(name)
	}
	for i := range s.Routes {
		route := &s.Routes[i]
		if route.Method == r.Method && route.Path == path && !slices.ContainsFunc(route.Selectors, lacks) &&
			(best == nil || len(route.Selectors) > len(best.Selectors)) {
			best = route
		}
	}
	return best
}

// S3Permissions are the names in policies of the bucket actions that have another name there.
var S3Permissions = map[string]string{
	"ListBuckets": "ListAllMyBuckets", "HeadBucket": "ListBucket", "DeleteBucketTagging": "PutBucketTagging",
	"GetPublicAccessBlock": "GetBucketPublicAccessBlock", "PutPublicAccessBlock": "PutBucketPublicAccessBlock",
	"DeletePublicAccessBlock": "PutBucketPublicAccessBlock", "DeleteBucketOwnershipControls": "PutBucketOwnershipControls",
	"GetBucketLifecycleConfiguration": "GetLifecycleConfiguration", "PutBucketLifecycleConfiguration": "PutLifecycleConfiguration",
	"DeleteBucketLifecycle": "PutLifecycleConfiguration", "GetBucketEncryption": "GetEncryptionConfiguration",
	"PutBucketEncryption": "PutEncryptionConfiguration", "DeleteBucketEncryption": "PutEncryptionConfiguration",
	"GetBucketCors": "GetBucketCORS", "GetBucketReplication": "GetReplicationConfiguration",
	"GetBucketAccelerateConfiguration": "GetAccelerateConfiguration", "GetBucketNotificationConfiguration": "GetBucketNotification",
	"GetObjectLockConfiguration": "GetBucketObjectLockConfiguration", "PutObjectLockConfiguration": "PutBucketObjectLockConfiguration",
	"PutBucketCors": "PutBucketCORS", "DeleteBucketCors": "PutBucketCORS", "PutBucketNotificationConfiguration": "PutBucketNotification",
	"PutBucketReplication": "PutReplicationConfiguration", "DeleteBucketReplication": "PutReplicationConfiguration",
}

// S3Streamed are the operations on objects. They are not registered actions, because their bodies are streamed.
var S3Streamed = []string{
	"AbortMultipartUpload", "CompleteMultipartUpload", "CopyObject", "CreateMultipartUpload", "DeleteObject", "DeleteObjectTagging",
	"DeleteObjects", "GetObject", "GetObjectAcl", "GetObjectAttributes", "GetObjectLegalHold", "GetObjectRetention", "GetObjectTagging",
	"HeadObject", "ListMultipartUploads", "ListObjectVersions", "ListObjects", "ListObjectsV2", "ListParts", "PutObject", "PutObjectAcl",
	"PutObjectLegalHold", "PutObjectRetention", "PutObjectTagging", "UploadPart", "UploadPartCopy",
}

// Streams reports whether an operation of the service is in S3Streamed.
func (s *Service) Streams(name string) bool {
	return s.Name == S3 && slices.Contains(S3Streamed, name)
}

var inS3 = map[string]apierr.Error{
	"UnauthorizedOperation":      {Code: "AccessDenied", Status: 403},
	"MissingAuthenticationToken": {Code: "AccessDenied", Status: 403},
	"InvalidClientTokenId":       {Code: "SignatureDoesNotMatch", Status: 403},
	"IncompleteSignature":        {Code: "AuthorizationHeaderMalformed", Status: 400},
	"AuthFailure":                {Code: "AuthorizationHeaderMalformed", Status: 400},
	"RequestExpired":             {Code: "RequestTimeTooSkewed", Status: 403},
	"RequestLimitExceeded":       {Code: "SlowDown", Status: 503},
	"Unavailable":                {Code: "ServiceUnavailable", Status: 503},
	"SerializationException":     {Code: "MalformedXML", Status: 400},
	"MissingAction":              {Code: "MethodNotAllowed", Status: 405},
	"UnsupportedOperation":       {Code: "NotImplemented", Status: 501},
}
