package engine

import (
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"strconv"
	"syscall"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func respond(status int) *http.Response {
	return &http.Response{StatusCode: status, Header: http.Header{}, Body: http.NoBody}
}

func withBody(resp *http.Response, body []byte) *http.Response {
	resp.Body, resp.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	return resp
}

func invalid(format string, args ...any) error { return apierr.New("InvalidArgument", format, args...) }

func notFound(code, message string) error {
	return apierr.WithStatus(http.StatusNotFound, code, "%s", message)
}

func notImplemented(format string, args ...any) error {
	return apierr.WithStatus(http.StatusNotImplemented, "NotImplemented", format, args...)
}

var errMalformedXML = apierr.New("MalformedXML", "The XML you provided was not well-formed or did not validate against our published schema")

// withHeader is an error whose response has headers.
type withHeader struct {
	error
	header http.Header
}

func (e withHeader) Unwrap() error { return e.error }

// errorResponse logs an error that is not the client's.
func errorResponse(bucket string, err error) *http.Response {
	e := apierr.From(err)
	switch {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		e = local.ErrFull
	case errors.Is(err, local.ErrDamaged):
		e = apierr.WithStatus(http.StatusInternalServerError, "InternalError",
			"The stored data is damaged. Upload the object again, or ask the operator to restore it from a backup.")
	}
	if (e.Status == http.StatusInternalServerError || e.Cause != "") && !errors.Is(err, context.Canceled) {
		log.Printf("bucket %s: %v", bucket, err)
	}

	const requestID = "engine" // the gateway puts its own in this place
	d := &document{text: []byte(xml.Header)}
	d.begin("Error").add("Code", e.Code).add("Message", e.Message).add("RequestId", requestID)
	resp := d.response()
	resp.StatusCode = e.Status
	resp.Header.Set("X-Amz-Request-Id", requestID)
	if h, ok := errors.AsType[withHeader](err); ok {
		maps.Copy(resp.Header, h.header)
	}
	return resp
}

// document writes XML. Unlike encoding/xml, it keeps the control characters of a key, as S3 does.
type document struct {
	text []byte
	open []string
}

func newDocument(root string) *document {
	return &document{fmt.Appendf([]byte(xml.Header), "<%s xmlns=%q>", root, objects.Namespace), []string{root}}
}

func (d *document) begin(name string) *document {
	d.text, d.open = append(append(append(d.text, '<'), name...), '>'), append(d.open, name)
	return d
}

func (d *document) end() *document {
	last := len(d.open) - 1
	d.text, d.open = append(append(append(d.text, "</"...), d.open[last]...), '>'), d.open[:last]
	return d
}

func (d *document) add(name, value string) *document {
	d.begin(name)
	for i := range len(value) {
		switch c := value[i]; {
		case c == '&':
			d.text = append(d.text, "&amp;"...)
		case c == '<':
			d.text = append(d.text, "&lt;"...)
		case c == '>':
			d.text = append(d.text, "&gt;"...)
		case c < ' ':
			d.text = fmt.Appendf(d.text, "&#x%X;", c)
		default:
			d.text = append(d.text, c)
		}
	}
	return d.end()
}

// optional adds an element unless its value is empty.
func (d *document) optional(name, value string) *document {
	if value == "" {
		return d
	}
	return d.add(name, value)
}

func (d *document) number(name string, n int64) *document {
	return d.add(name, strconv.FormatInt(n, 10))
}

func (d *document) flag(name string, set bool) *document { return d.add(name, strconv.FormatBool(set)) }

func (d *document) checksum(sum checksum.Sum) *document {
	return d.optional("Checksum"+string(sum.Algorithm), sum.Value)
}

func (d *document) account(name, id string) *document {
	return d.begin(name).add("ID", id).add("DisplayName", id).end()
}

// finish ends the open elements.
func (d *document) finish() []byte {
	for len(d.open) > 0 {
		d.end()
	}
	return d.text
}

func (d *document) response() *http.Response {
	resp := withBody(respond(http.StatusOK), d.finish())
	resp.Header.Set("Content-Type", "application/xml")
	return resp
}
