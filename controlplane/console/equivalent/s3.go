package equivalent

import (
	"encoding/xml"
	"net/url"
	"slices"
	"strings"
)

// objectParams are the SDKs' names for the query parameters of the operations on objects.
var objectParams = map[string]string{"Bucket": "Bucket", "prefix": "Prefix", "delimiter": "Delimiter", "versionId": "VersionId", "uploadId": "UploadId"}

// s3Commands translates a request of S3. Its parameter Path has BUCKET/KEY.
func (t Translator) s3Commands(r Request, region string, query url.Values) (Tools, error) {
	path := query.Get("Path")
	query.Del("Path")
	c, err := t.decode(r, region, "s3", (&url.URL{Path: "/" + path, RawQuery: query.Encode()}).RequestURI())
	if err != nil {
		return Tools{}, err
	}

	switch c.action {
	case "PutObject", "UploadPart", "CreateMultipartUpload", "CompleteMultipartUpload":
		if r.File == "" || (query.Has("partNumber") && query.Get("partNumber") != "1") {
			return Tools{}, nil // one command uploads all parts
		}
		return Tools{CLI: shell(slices.Concat([]string{"aws", "s3", "cp"}, c.regionOption(), []string{"./" + r.File, "s3://" + path})...)}, nil

	case "ListObjectsV2", "ListObjectVersions", "DeleteObject", "DeleteObjects", "AbortMultipartUpload":
		params := map[string]any{}
		for name, value := range c.params {
			if objectParams[name] != "" && value != "" {
				params[objectParams[name]] = value
			}
		}
		if _, key, _ := strings.Cut(path, "/"); key != "" {
			params["Key"] = key
		}
		if c.action == "DeleteObjects" {
			params["Delete"], err = deletion(r.Body)
		}
		c.params = params
	}
	return c.tools(), err
}

// deletion reads the body of DeleteObjects.
func deletion(body string) (map[string]any, error) {
	var in struct {
		Objects []struct {
			Key       string
			VersionID string `xml:"VersionId" json:"VersionId,omitempty"`
		} `xml:"Object"`
	}
	if err := xml.Unmarshal([]byte(body), &in); err != nil {
		return nil, err
	}
	return parseObject(literal(in))
}
