package gateway

// operation says how to authorize and pass on one of protocol.S3Streamed.
type operation struct {
	// permission is the action in policies. ofVersion replaces it if the request names a version.
	permission, ofVersion string
	// parameters are the names in the query string, separated by spaces.
	parameters string
	body       bodyKind
	// creates says that the request sets an object's metadata and tags.
	creates bool
	// copies says that the request has a source.
	copies bool
	// slow says that the response can take minutes.
	slow bool
	// seesTags says that policies can look at the tags which the object has.
	seesTags bool
}

type bodyKind int

const (
	noBody bodyKind = iota
	documentBody
	streamedBody
)

const (
	readParameters = "versionId partNumber response-cache-control response-content-disposition response-content-encoding " +
		"response-content-language response-content-type response-expires"
	listParameters = "prefix delimiter max-keys "
)

var operations = map[string]operation{
	"GetObject":           {permission: "GetObject", ofVersion: "GetObjectVersion", parameters: readParameters, seesTags: true},
	"HeadObject":          {permission: "GetObject", ofVersion: "GetObjectVersion", parameters: readParameters, seesTags: true},
	"GetObjectAttributes": {permission: "GetObject", ofVersion: "GetObjectVersion", parameters: "attributes versionId", seesTags: true},
	"PutObject":           {permission: "PutObject", body: streamedBody, creates: true},
	"CopyObject":          {permission: "PutObject", creates: true, copies: true, slow: true},
	"DeleteObject":        {permission: "DeleteObject", ofVersion: "DeleteObjectVersion", parameters: "versionId"},
	"DeleteObjects":       {permission: "DeleteObject", ofVersion: "DeleteObjectVersion", parameters: "delete", body: documentBody},

	"GetObjectTagging":    {permission: "GetObjectTagging", ofVersion: "GetObjectVersionTagging", parameters: "tagging versionId", seesTags: true},
	"DeleteObjectTagging": {permission: "DeleteObjectTagging", ofVersion: "DeleteObjectVersionTagging", parameters: "tagging versionId", seesTags: true},
	"PutObjectTagging": {
		permission: "PutObjectTagging", ofVersion: "PutObjectVersionTagging", parameters: "tagging versionId", body: documentBody, seesTags: true,
	},
	"GetObjectAcl": {permission: "GetObjectAcl", ofVersion: "GetObjectVersionAcl", parameters: "acl versionId", seesTags: true},
	"PutObjectAcl": {permission: "PutObjectAcl", ofVersion: "PutObjectVersionAcl", parameters: "acl versionId", body: documentBody, seesTags: true},

	"GetObjectRetention": {permission: "GetObjectRetention", ofVersion: "GetObjectRetention", parameters: "retention versionId", seesTags: true},
	"GetObjectLegalHold": {permission: "GetObjectLegalHold", ofVersion: "GetObjectLegalHold", parameters: "legal-hold versionId", seesTags: true},
	"PutObjectRetention": {
		permission: "PutObjectRetention", ofVersion: "PutObjectRetention", parameters: "retention versionId", body: documentBody, seesTags: true,
	},
	"PutObjectLegalHold": {
		permission: "PutObjectLegalHold", ofVersion: "PutObjectLegalHold", parameters: "legal-hold versionId", body: documentBody, seesTags: true,
	},

	"ListObjects":        {permission: "ListBucket", parameters: listParameters + "marker"},
	"ListObjectsV2":      {permission: "ListBucket", parameters: listParameters + "continuation-token start-after fetch-owner"},
	"ListObjectVersions": {permission: "ListBucketVersions", parameters: listParameters + "key-marker version-id-marker"},

	"CreateMultipartUpload":   {permission: "PutObject", parameters: "uploads", creates: true},
	"UploadPart":              {permission: "PutObject", parameters: "uploadId partNumber", body: streamedBody},
	"UploadPartCopy":          {permission: "PutObject", parameters: "uploadId partNumber", copies: true, slow: true},
	"CompleteMultipartUpload": {permission: "PutObject", parameters: "uploadId", body: documentBody, slow: true},
	"AbortMultipartUpload":    {permission: "AbortMultipartUpload", parameters: "uploadId"},
	"ListParts":               {permission: "ListMultipartUploadParts", parameters: "uploadId max-parts part-number-marker"},
	"ListMultipartUploads":    {permission: "ListBucketMultipartUploads", parameters: "prefix delimiter max-uploads key-marker upload-id-marker"},
}
