package objects

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// MaxRequest is S3's limit for the data of one upload or copy.
const MaxRequest = 5 << 30

// Namespace is the XML namespace of S3's documents.
const Namespace = "http://s3.amazonaws.com/doc/2006-03-01/"

// DefaultContentType is the type of an object that was uploaded without one.
const DefaultContentType = "binary/octet-stream"

// MetaPrefix begins the headers with a user's metadata.
const MetaPrefix = "X-Amz-Meta-"

var metadataHeaders = []string{
	"Cache-Control", "Content-Disposition", "Content-Encoding", "Content-Language", "Content-Type", "Expires", "X-Amz-Website-Redirect-Location",
}

// IsMetadata reports whether a header describes an object's content, and is stored with it.
func IsMetadata(name string) bool {
	return strings.HasPrefix(name, MetaPrefix) || slices.Contains(metadataHeaders, name)
}

// A Sender sends a request for one bucket, and returns the response whatever its status.
type Sender func(context.Context, Request) (*http.Response, error)

var copyRangeForm = regexp.MustCompile(`^bytes=(\d{1,18})-(\d{1,18})$`)

// CopyObject does CopyObject or UploadPartCopy as a read and a write, so a copy works between any stores and kinds of encryption.
// The request has the new object's tags. bucketID is the bucket of to.
func CopyObject(ctx context.Context, r Request, bucketID string, from, to Sender) (*http.Response, error) {
	s, directive := r.Source, cmp.Or(r.Header.Get("X-Amz-Metadata-Directive"), "COPY")
	if directive != "COPY" && directive != "REPLACE" {
		return nil, invalid("The metadata directive must be COPY or REPLACE.")
	}
	if r.Operation == "CopyObject" && s.BucketID == bucketID && s.Key == r.Key && s.Version == "" && directive == "COPY" && r.Encrypt == nil &&
		r.Header.Get("X-Amz-Website-Redirect-Location") == "" {
		return nil, apierr.New("InvalidRequest", "A copy of an object to itself must change its metadata or encryption.")
	}
	source, err := readSource(ctx, r, from)
	if err != nil || source.StatusCode/100 != 2 {
		return source, err
	}
	defer source.Body.Close()

	put := r
	put.Operation, put.Source, put.From, put.Header = "UploadPart", nil, nil, http.Header{}
	if r.Operation == "CopyObject" {
		put.Operation, put.Header = "PutObject", copyHeaders(r.Header, source.Header, directive == "REPLACE")
	}
	body := &SharedBody{From: source.Body}
	put.Body, put.Length = body, source.ContentLength
	written, err := to(ctx, put)
	if failed := body.Detach(); failed != nil || err != nil {
		if err == nil {
			written.Body.Close()
		}
		return nil, cmp.Or(failed, err)
	}
	if written.StatusCode == http.StatusOK {
		asCopyResult(written, r.Operation, source.Header.Get("X-Amz-Version-Id"))
	}
	return written, nil
}

func readSource(ctx context.Context, r Request, from Sender) (*http.Response, error) {
	get := ForVersion("GetObject", http.MethodGet, r.Source.Key, r.Source.Version)
	get.Keys, get.DataKeys = r.Source.Keys, r.DataKeys
	get.Header.Set("X-Amz-Checksum-Mode", "ENABLED")
	for name, values := range r.Header {
		if name, ok := strings.CutPrefix(name, "X-Amz-Copy-Source-"); ok {
			get.Header[name] = values
		}
	}
	var length int64
	if text := get.Header.Get("Range"); text != "" {
		m := copyRangeForm.FindStringSubmatch(text)
		if m == nil || r.Operation != "UploadPartCopy" {
			return nil, invalid("x-amz-copy-source-range must have the form bytes=FIRST-LAST, and is only valid for a part.")
		}
		first, _ := strconv.ParseInt(m[1], 10, 64)
		last, _ := strconv.ParseInt(m[2], 10, 64)
		if length = last - first + 1; length <= 0 {
			return nil, invalid("x-amz-copy-source-range must not end before it begins.")
		}
	}

	resp, err := from(ctx, get)
	switch {
	case err != nil:
		return nil, err
	case resp.StatusCode == http.StatusNotModified:
		err = ErrPrecondition
	case resp.StatusCode == http.StatusMethodNotAllowed:
		err = apierr.New("InvalidRequest", "The source of a copy must not be a delete marker.")
	case resp.StatusCode/100 != 2:
		maps.DeleteFunc(resp.Header, func(name string, _ []string) bool { return name == "X-Amz-Version-Id" || name == "X-Amz-Delete-Marker" })
	case length > 0 && resp.ContentLength != length:
		err = apierr.New("InvalidRange", "x-amz-copy-source-range ends after the source.")
	case resp.ContentLength > MaxRequest || resp.ContentLength < 0:
		err = apierr.New("InvalidRequest", "One request can copy at most 5 GiB. Use a multipart upload.")
	}
	if err != nil {
		resp.Body.Close()
		return nil, err
	}
	return resp, nil
}

// ErrPrecondition is S3's error for a condition that does not hold.
var ErrPrecondition = apierr.WithStatus(http.StatusPreconditionFailed, "PreconditionFailed", "At least one of the preconditions that you specified does not hold.")

// copyHeaders returns the headers of the new object.
func copyHeaders(request, source http.Header, replace bool) http.Header {
	const redirect = "X-Amz-Website-Redirect-Location" // it is never copied
	out := http.Header{}
	for name, values := range request {
		if (replace || !IsMetadata(name) || name == redirect) && !strings.HasPrefix(name, "X-Amz-Copy-") && !strings.HasSuffix(name, "-Directive") &&
			name != "Content-Md5" {
			out[name] = values
		}
	}
	for name, values := range source {
		if a := checksum.OfHeader(name); a != "" && out.Get(checksum.HeaderAlgorithm) == "" {
			out.Set(checksum.HeaderAlgorithm, string(a))
		} else if !replace && IsMetadata(name) && name != redirect {
			out[name] = values
		}
	}
	return out
}

// asCopyResult moves the result of a write from the headers into a document.
func asCopyResult(resp *http.Response, operation, sourceVersion string) {
	element := func(name, text string) string { return fmt.Sprintf("<%s>%s</%[1]s>", name, html.EscapeString(text)) }
	members := element("LastModified", cmp.Or(resp.Header.Get(HeaderModified), FormatTime(time.Now()))) + element("ETag", resp.Header.Get("ETag"))
	for name := range resp.Header {
		if a := checksum.OfHeader(name); a != "" {
			members += element("Checksum"+string(a), resp.Header.Get(name))
			resp.Header.Del(name)
		}
	}
	root := "CopyPartResult"
	if operation == "CopyObject" {
		root = "CopyObjectResult"
		if resp.Header.Get(checksum.HeaderType) != "" {
			members += element("ChecksumType", checksum.FullObject)
		}
	}
	for _, name := range []string{"ETag", "Content-Length", "X-Amz-Object-Size", checksum.HeaderType} {
		resp.Header.Del(name)
	}
	if sourceVersion != "" {
		resp.Header.Set("X-Amz-Copy-Source-Version-Id", sourceVersion)
	}

	resp.Body.Close()
	document := fmt.Sprintf(`<?xml version="1.0" encoding="UTF-8"?>`+"\n<%s xmlns=%q>%s</%[1]s>", root, Namespace, members)
	resp.Body, resp.ContentLength = io.NopCloser(strings.NewReader(document)), int64(len(document))
}

// HeaderModified is in the response to a write. It has the new version's time, as FormatTime returns it.
const HeaderModified = "Mica-Modified"
