package gateway

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/http/httpguts"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

var (
	// signatureParameters are in lower case.
	signatureParameters = []string{
		"x-amz-algorithm", "x-amz-credential", "x-amz-date", "x-amz-expires", "x-amz-signedheaders", "x-amz-signature", "x-amz-security-token",
		"x-amz-content-sha256", "awsaccesskeyid", "expires", "signature", "content-type", "content-md5", "x-id",
	}
	// passedHeaders are the beginnings of the names of the headers that the engine receives.
	passedHeaders = []string{
		"Cache-Control", "Content-Disposition", "Content-Language", "Content-Md5", "Content-Type", "Expires", "If-", "Range",
		"X-Amz-Checksum-", "X-Amz-Copy-Source-If-", "X-Amz-Copy-Source-Range", "X-Amz-If-Match-", "X-Amz-Max-Parts", "X-Amz-Meta-",
		"X-Amz-Metadata-Directive", "X-Amz-Mp-Object-Size", "X-Amz-Object-Attributes", "X-Amz-Part-Number-Marker",
		"X-Amz-Sdk-Checksum-Algorithm", "X-Amz-Tagging-Directive", "X-Amz-Trailer", "X-Amz-Website-Redirect-Location",
		objects.HeaderEncryption, "X-Amz-Copy-Source-Server-Side-Encryption-",
	}
	privateACLs = []string{"private", "bucket-owner-full-control", "bucket-owner-read"}

	errMalformedXML = apierr.New("MalformedXML", "The XML you provided was not well-formed or did not validate against our published schema")
)

// These are S3's limits.
const (
	maxTags  = 10
	maxParts = 10_000

	maxMetadata, maxHeaders = 2 << 10, 8 << 10 // bytes

	maxTagElements = 1000
)

func invalid(format string, args ...any) error { return apierr.New("InvalidArgument", format, args...) }

func (x *exchange) reads() bool {
	return x.Request.Method == http.MethodGet || x.Request.Method == http.MethodHead
}

// takeQuery selects the operation's parameters. A presigned URL can also have headers in its query string.
func (x *exchange) takeQuery() error {
	x.out.Query = url.Values{}
	for name, values := range x.query {
		lower := strings.ToLower(name)
		switch {
		case strings.HasPrefix(name, "response-") && x.Identity.IsNobody():
			return apierr.New("InvalidRequest", "Request specific response headers cannot be used for anonymous GET requests.")
		case len(values) > 1: // a signature does not cover their order
			return invalid("The parameter %q is specified more than once.", apierr.Clip(name))
		case name == "partNumber" && !isPartNumber(values[0]):
			return invalid("Part number must be an integer between 1 and %d, inclusive", maxParts)
		case slices.Contains(strings.Fields(x.op.parameters), name):
			x.out.Query[name] = values
		case name == "encoding-type" && x.listsKeys() && values[0] != "url":
			return invalid("Invalid Encoding Method specified in Request")
		case slices.Contains(signatureParameters, lower):
		case isPresignedByDefault(name, values[0]):
		case strings.HasPrefix(lower, "x-amz-") && httpguts.ValidHeaderFieldName(name) && httpguts.ValidHeaderFieldValue(values[0]):
			if x.Request.Header.Values(name) == nil {
				x.Request.Header.Set(name, values[0])
			}
		case !x.reads(): // it may select an operation that Mica does not know, so the request must not run as another one
			return invalid("The parameter %q is not valid for %s.", apierr.Clip(name), x.Operation)
		}
	}
	return nil
}

// isPresignedByDefault reports whether an SDK has added a parameter without knowing the body. It then presigns the checksum of an
// empty body.
func isPresignedByDefault(name, value string) bool {
	if a := checksum.OfHeader(name); a != "" {
		return value == a.Of(a.New()).Value
	}
	return strings.EqualFold(name, "x-amz-sdk-checksum-algorithm")
}

// listsKeys reports whether the operation has the parameter encoding-type.
func (x *exchange) listsKeys() bool { return strings.HasPrefix(x.op.permission, "ListBucket") }

func isPartNumber(text string) bool {
	n, err := strconv.Atoi(text)
	return err == nil && n >= 1 && n <= maxParts
}

func (x *exchange) checkKey() error {
	if x.out.Key == "" {
		return nil
	}
	err := objects.CheckKey(x.out.Key)
	if err != nil && x.reads() {
		return apierr.WithStatus(http.StatusNotFound, "NoSuchKey", "%s", apierr.From(err).Message)
	}
	return err
}

// takeHeaders selects the headers for the engine, and refuses those that ask for a feature which Mica lacks.
func (x *exchange) takeHeaders() error {
	x.out.Header = http.Header{}
	for name, values := range x.Request.Header {
		value := strings.Join(values, ",")
		switch {
		case slices.ContainsFunc(passedHeaders, func(prefix string) bool { return strings.HasPrefix(name, prefix) }):
			x.out.Header.Set(name, value)
		case value == "":
		case name == "X-Amz-Grant-Full-Control" && s3.NamesOnlyOwner(value, x.bucket.Bucket):
		case strings.HasPrefix(name, "X-Amz-Grant-"), name == "X-Amz-Acl" && !slices.Contains(privateACLs, value):
			return s3.ErrACL
		case name == "X-Amz-Write-Offset-Bytes":
			return apierr.New("NotImplemented", "The header %s is not supported.", strings.ToLower(name))
		case name == "X-Amz-Storage-Class" && value != "STANDARD":
			return apierr.New("InvalidStorageClass", "The only storage class is STANDARD.")
		case name == "X-Amz-Copy-Source" && !x.op.copies:
			return invalid("%s cannot have a copy source.", x.Operation)
		case name == "Content-Encoding": // aws-chunked describes the request, not the object
			kept := slices.DeleteFunc(strings.Split(value, ","), func(e string) bool { return strings.TrimSpace(e) == "aws-chunked" })
			x.out.Header.Set(name, strings.TrimSpace(strings.Join(kept, ",")))
		}
	}
	return checkHeaderSize(x.out.Header)
}

func checkHeaderSize(h http.Header) error {
	all, metadata := 0, 0
	for name, values := range h {
		all += len(name) + len(values[0])
		if own, ok := strings.CutPrefix(name, objects.MetaPrefix); ok {
			metadata += len(own) + len(values[0])
		}
	}
	if metadata > maxMetadata {
		return apierr.New("MetadataTooLarge", "The metadata has %d bytes, and the limit is %d.", metadata, maxMetadata)
	}
	if all > maxHeaders {
		return apierr.New("RequestHeaderSectionTooLarge", "The headers have %d bytes, and the limit is %d.", all, maxHeaders)
	}
	return nil
}

// takeSource reads x-amz-copy-source.
func (x *exchange) takeSource() error {
	if !x.op.copies {
		return nil
	}
	path, version, _ := strings.Cut(x.Request.Header.Get("X-Amz-Copy-Source"), "?versionId=")
	path, err := url.QueryUnescape(path)
	name, key, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	if err != nil || key == "" {
		return invalid("The copy source must be BUCKET/KEY, URL-encoded.")
	}
	if err := objects.CheckKey(key); err != nil {
		return err
	}
	if x.source, err = x.findBucket(name, "X-Amz-Source-Expected-Bucket-Owner"); err != nil {
		return err
	}
	x.out.Source = &objects.Source{BucketID: x.source.ID, Key: key, Version: version}
	x.out.From = x.source
	return nil
}

// takeTags reads the tags that the request sets. The engine gets them encoded again, so that it stores what policies saw.
func (x *exchange) takeTags() error {
	x.tags = model.Tags{}
	if x.Operation == "PutObjectTagging" {
		var doc objects.Tagging
		if bounded.UnmarshalXML(x.document, maxTagElements, &doc) != nil {
			return errMalformedXML
		}
		for _, t := range doc.Tags {
			x.tags[t.Key] = t.Value
		}
		return cmp.Or(x.checkTags(len(doc.Tags)), x.replaceDocument(doc))
	}
	text := x.Request.Header.Get("X-Amz-Tagging")
	if !x.op.creates || text == "" {
		return nil
	}
	tags, err := url.ParseQuery(text)
	if err != nil {
		return invalid("The header x-amz-tagging must be URL-encoded, as in team=web&stage=test.")
	}
	if x.op.copies && x.out.Header.Get("X-Amz-Tagging-Directive") != "REPLACE" {
		return nil
	}
	count := 0
	for key, values := range tags {
		x.tags[key], count = values[0], count+len(values)
	}
	x.out.Header.Set("X-Amz-Tagging", tags.Encode())
	return x.checkTags(count)
}

// checkTags is given the number of tags in the request.
func (x *exchange) checkTags(count int) error {
	if count > len(x.tags) {
		return apierr.New("InvalidTag", "Two tags must not have the same key.")
	}
	for key, value := range x.tags {
		if err := (kit.TagRule{Invalid: "InvalidTag"}).Check(key, value); err != nil {
			return err
		}
		if !utf8.ValidString(key+value) || strings.ContainsFunc(key+value, unicode.IsControl) {
			return apierr.New("InvalidTag", "A tag must be UTF-8 text without control characters.")
		}
	}
	if len(x.tags) > maxTags {
		return apierr.New("BadRequest", "Object tags cannot be greater than %d.", maxTags)
	}
	return nil
}
