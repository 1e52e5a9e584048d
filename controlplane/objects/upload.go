package objects

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"io"
	"net/http"
	"strconv"
	"time"
)

const (
	// PartSize is a good part size for Upload. A directory copies the parts once more, so most objects should be one part.
	PartSize = 4 << 30
	// abortTimeout limits the cleanup after a failed upload.
	abortTimeout = time.Minute
)

type uploadedPart struct {
	PartNumber int
	ETag       string
}

// Upload streams size bytes into an object, in at most 10,000 parts of partSize. If it fails, it aborts the multipart
// upload. It does not use body after it has returned.
func (b Bucket) Upload(ctx context.Context, key string, body io.Reader, size, partSize int64) (err error) {
	shared := &SharedBody{From: body}
	if size <= partSize {
		err = b.Put(ctx, key, nil, io.LimitReader(shared, size), size)
	} else {
		err = b.uploadParts(ctx, key, shared, size, partSize)
	}
	return cmp.Or(shared.Detach(), err)
}

func (b Bucket) uploadParts(ctx context.Context, key string, body io.Reader, size, partSize int64) (err error) {
	var upload struct {
		ID string `xml:"UploadId"`
	}
	create := ForVersion("CreateMultipartUpload", http.MethodPost, key, "")
	create.Query.Set("uploads", "")
	if _, err := b.Call(ctx, create, &upload); err != nil {
		return err
	}
	request := func(operation, method string, body io.Reader, length int64) Request {
		r := ForVersion(operation, method, key, "")
		r.Query.Set("uploadId", upload.ID)
		r.Body, r.Length = io.LimitReader(body, length), length
		return r
	}
	defer func() {
		if err != nil {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), abortTimeout)
			defer cancel()
			_, _ = b.Call(ctx, request("AbortMultipartUpload", http.MethodDelete, nil, 0), nil) // the first error says more
		}
	}()
	var list struct {
		XMLName xml.Name       `xml:"CompleteMultipartUpload"`
		Parts   []uploadedPart `xml:"Part"`
	}
	for number := 1; size > 0; number, size = number+1, size-partSize {
		part := request("UploadPart", http.MethodPut, body, min(size, partSize))
		part.Query.Set("partNumber", strconv.Itoa(number))
		header, err := b.Call(ctx, part, nil)
		if err != nil {
			return err
		}
		list.Parts = append(list.Parts, uploadedPart{number, header.Get("ETag")})
	}
	document, err := xml.Marshal(list)
	if err != nil {
		return err
	}
	_, err = b.Call(ctx, request("CompleteMultipartUpload", http.MethodPost, bytes.NewReader(document), int64(len(document))), nil)
	return err
}
