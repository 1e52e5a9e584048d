package gateway

import (
	"encoding/xml"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// headerFields are the fields of a form that become headers, besides those that begin with x-amz-.
var headerFields = []string{
	"cache-control", "content-disposition", "content-encoding", "content-language", "content-md5", "content-type", "expires",
	"if-match", "if-none-match",
}

// serveForm answers an upload from an HTML form. It checks the form's policy, and then runs the form as a PutObject request.
func (x *exchange) serveForm() error {
	post, w, fields := x.Request, x.w, x.Form.Fields
	bucket, _ := protocol.SplitS3Path(post.URL.Path)
	sizes, err := checkForm(fields, bucket)
	if err != nil {
		return err
	}
	header, err := formHeader(fields)
	if err != nil {
		return err
	}
	if post.ContentLength >= 0 {
		sizes.most = min(sizes.most, post.ContentLength)
	}

	file, held := &formFile{from: x.Form.File, sizes: sizes}, &heldSuccess{ResponseWriter: w}
	x.w, x.Request = held, post.WithContext(post.Context())
	x.Request.Method, x.Request.URL = http.MethodPut, &url.URL{Path: "/" + bucket + "/" + fields["key"]}
	x.Request.Header, x.Request.Body, x.Request.ContentLength = header, file, -1
	err = x.serve()
	x.w = w

	switch {
	case file.refusal != nil && x.status == 0:
		x.Request.Body = post.Body
		_, _ = io.CopyN(io.Discard, clientReader{x}, maxDiscard) // a browser reads no response until it has sent the file
		return file.refusal
	case err == nil && held.succeeded:
		x.answerForm()
	}
	return err
}

// checkForm applies a form's policy, and returns the sizes that the file may have. Only an anonymous form has no policy.
func checkForm(fields map[string]string, bucket string) (sizeRange, error) {
	if fields["key"] == "" {
		return sizeRange{}, invalid("The form must have the field key before its file.")
	}
	if named, ok := fields["bucket"]; ok && named != bucket {
		return sizeRange{}, deniedByPolicy("The field bucket differs from the bucket in the URL.")
	}
	if auth.IsAnonymousForm(fields) {
		return sizeRange{most: objects.MaxRequest}, nil
	}

	policy, err := parseFormPolicy(fields["policy"])
	if err != nil {
		return sizeRange{}, err
	}
	fields["bucket"] = bucket
	return policy.sizes, policy.check(fields, time.Now())
}

// formHeader returns the headers of the PutObject request that does the same as a form.
func formHeader(fields map[string]string) (http.Header, error) {
	header := http.Header{}
	for name, value := range fields {
		switch {
		case name == "acl":
			name = "x-amz-acl"
		case name == "tagging" && value != "":
			var doc objects.Tagging
			if bounded.UnmarshalXML([]byte(value), maxTagElements, &doc) != nil {
				return nil, errMalformedXML
			}
			tags := url.Values{}
			for _, t := range doc.Tags {
				tags.Add(t.Key, t.Value)
			}
			name, value = "x-amz-tagging", tags.Encode()
		case auth.IsSignatureField(name), !strings.HasPrefix(name, "x-amz-") && !slices.Contains(headerFields, name):
			continue
		}

		if !httpguts.ValidHeaderFieldName(name) || !httpguts.ValidHeaderFieldValue(value) {
			return nil, invalid("The field %q has a character that a header cannot have.", apierr.Clip(name))
		}
		if header.Values(name) != nil {
			return nil, invalid("The form sets %s with two fields.", name)
		}
		header.Set(name, value)
	}
	return header, nil
}

// takeFile streams a form's file, whose length is known only at its end.
func (x *exchange) takeFile(file *formFile) error {
	x.out.Header.Set("X-Amz-Content-Sha256", x.Signature.Payload)
	x.out.Body, x.out.Length, x.out.MaxLength = clientReader{x}, -1, max(file.sizes.most, 1) // zero would mean that there is no bound
	return nil
}

// formFile fails if a file has a size that is not allowed. The engine stores nothing after a failed read.
type formFile struct {
	from    io.Reader
	sizes   sizeRange
	size    int64
	refusal error
}

func (f *formFile) Read(p []byte) (int, error) {
	n, err := f.from.Read(p)
	switch f.size += int64(n); {
	case f.size > f.sizes.most:
		f.refusal = apierr.New("EntityTooLarge", "The file is larger than the %d bytes that the form allows.", f.sizes.most)
	case err == io.EOF && f.size < f.sizes.least:
		f.refusal = apierr.New("EntityTooSmall", "The file is smaller than the %d bytes that the form requires.", f.sizes.least)
	default:
		return n, err
	}
	return 0, f.refusal
}

func (f *formFile) Close() error { return nil }

// heldSuccess keeps a successful response open, so that answerForm can choose its status and body. Errors pass through.
type heldSuccess struct {
	http.ResponseWriter
	succeeded bool
}

func (h *heldSuccess) WriteHeader(status int) {
	if h.succeeded = status == http.StatusOK; !h.succeeded {
		h.ResponseWriter.WriteHeader(status)
	}
}

func (h *heldSuccess) Write(p []byte) (int, error) {
	if h.succeeded {
		return len(p), nil
	}
	return h.ResponseWriter.Write(p)
}

// Unwrap lets the gateway extend the connection's deadlines.
func (h *heldSuccess) Unwrap() http.ResponseWriter { return h.ResponseWriter }

// answerForm writes the response that the form asks for. As at S3, a redirect or status that is not valid has no effect.
func (x *exchange) answerForm() {
	fields, h := x.Form.Fields, x.w.Header()
	object := url.URL{Scheme: "http", Host: x.Request.Host, Path: x.Request.URL.Path}
	if x.Identity.Secure {
		object.Scheme = "https"
	}
	if x.HostBucket != "" {
		object.Path = "/" + fields["key"]
	}
	//lint:ignore SA1008 copyHeaders keeps S3's spelling
	etag := strings.Join(h["ETag"], "")
	result := struct {
		XMLName                     xml.Name `xml:"PostResponse"`
		Location, Bucket, Key, ETag string
	}{Location: object.String(), Bucket: x.bucket.Name, Key: fields["key"], ETag: etag}
	h.Set("Location", result.Location)
	h.Del("Content-Length")
	x.status = 0

	target, ok := fields["success_action_redirect"]
	if !ok {
		target = fields["redirect"] // the field's older name
	}
	switch to, err := url.Parse(target); {
	case err == nil && to.Host != "" && (to.Scheme == "http" || to.Scheme == "https"):
		added := "bucket=" + result.Bucket + "&key=" + url.QueryEscape(result.Key) + "&etag=" + url.QueryEscape(result.ETag)
		to.RawQuery = strings.TrimPrefix(to.RawQuery+"&"+added, "&")
		h.Set("Location", to.String())
		x.writeXML(http.StatusSeeOther, nil)
	case fields["success_action_status"] == "201":
		document, _ := xml.Marshal(result) // it has only strings
		x.writeXML(http.StatusCreated, append([]byte(xml.Header), document...))
	case fields["success_action_status"] == "200":
		x.writeXML(http.StatusOK, nil)
	default:
		x.writeXML(http.StatusNoContent, nil)
	}
}
