package server

import (
	"io"
	"math"
	"mime"
	"mime/multipart"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Form is an upload from an HTML form. The signature of its policy has been checked, but the policy has not been read.
type Form struct {
	// Fields are those before the file, with names in lower case. ${filename} has been replaced in their values.
	Fields map[string]string
	// File returns io.EOF only if the whole file has arrived.
	File io.Reader
}

// maxFormHead is S3's limit of 20 KiB for everything before the file, and the 4 KiB that package multipart reads ahead.
const maxFormHead = 24 << 10

var (
	errFormHead      = apierr.New("MaxPostPreDataLengthExceededError", "The form's fields before its file are larger than 20 KiB.")
	errMalformedForm = apierr.New("MalformedPOSTRequest", "The body of the request is not well-formed multipart/form-data.")
)

func isForm(r *http.Request) bool {
	return r.Method == http.MethodPost && strings.HasPrefix(strings.ToLower(r.Header.Get("Content-Type")), "multipart/form-data")
}

// serveForm answers S3's POST Object. It reads the beginning of the body first, because the signature is there.
func (c *exchange) serveForm() error {
	c.name = "PutObject"
	if err := checkFormHead(c.r); err != nil {
		return err
	}
	form, err := readForm(c.r)
	if err != nil {
		return err
	}
	if w, ok := c.w.(*loggedResponse); ok {
		w.formKey = form.Fields["key"]
	}

	err = c.identifyS3(func(a s3Authenticator) (action.Identity, *auth.S3Signature, error) {
		return a.AuthenticateForm(c.r, form.Fields)
	})
	if err != nil {
		return err
	}
	return c.serveObject(form)
}

// checkFormHead refuses settings outside the fields, because a form's policy cannot restrict them.
func checkFormHead(r *http.Request) error {
	if r.URL.RawQuery != "" {
		return apierr.New("InvalidArgument", "The URL of a form cannot have a query string. Use the form's fields.")
	}
	for name := range r.Header {
		if name == "Authorization" || strings.HasPrefix(name, "If-") || (strings.HasPrefix(name, "X-Amz-") && name != "X-Amz-User-Agent") {
			return apierr.New("InvalidArgument", "A form cannot have the header %s. Use the form's fields.", apierr.Clip(name))
		}
	}
	return nil
}

// readForm reads a form up to the beginning of its file.
func readForm(r *http.Request) (*Form, error) {
	_, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil {
		return nil, errMalformedForm
	}
	head := &io.LimitedReader{R: r.Body, N: maxFormHead}
	parts, fields := multipart.NewReader(head, params["boundary"]), map[string]string{}

	for {
		var value []byte
		part, err := parts.NextRawPart()
		if err == nil && strings.EqualFold(part.FormName(), "file") {
			head.N = math.MaxInt64
			return &Form{Fields: fields, File: part}, expandFileName(fields, part.FileName())
		}
		if err == nil {
			value, err = io.ReadAll(part)
		}
		switch {
		case err != nil && head.N == 0:
			return nil, errFormHead
		case err == io.EOF:
			return nil, apierr.New("InvalidArgument", "The form must have a field named file.")
		case err != nil:
			return nil, errMalformedForm
		}

		name := strings.ToLower(part.FormName())
		if earlier, repeated := fields[name]; !repeated {
			fields[name] = string(value)
		} else if name == "key" || auth.IsSignatureField(name) {
			return nil, apierr.New("InvalidArgument", "The form has the field %s more than once.", name)
		} else {
			fields[name] = earlier + "," + string(value)
		}
	}
}

// expandFileName replaces ${filename} in all fields. Some browsers send a Windows path, of which only the last part counts.
func expandFileName(fields map[string]string, path string) error {
	const variable = "${filename}"
	name, size := path[strings.LastIndexByte(path, '\\')+1:], 0
	for field, value := range fields {
		if size += len(value) + strings.Count(value, variable)*len(name); size > maxFormHead {
			return errFormHead
		}
		fields[field] = strings.ReplaceAll(value, variable, name)
	}
	return nil
}
