package engine

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/sse"
)

// An external store encrypts an object itself, with the bucket's secret as its "customer's key". It does not keep that key.
// Mica could not encrypt the data instead, because the store's listings would then have wrong sizes and ETags.
const (
	// headerEncryption is the metadata in which the store keeps an object's sse.Encryption.
	headerEncryption = objects.MetaPrefix + "Mica-Encryption"
	// encryptedUpload begins the ID that clients get for an encrypted upload, whose parts need the key too.
	encryptedUpload = "mica-sse-"
)

func setStoreKey(h http.Header, key []byte) {
	h.Set(objects.HeaderCustomer+"Algorithm", sse.ModeS3)
	h.Set(objects.HeaderCustomer+"Key", base64.StdEncoding.EncodeToString(key))
	h.Set(objects.HeaderCustomer+"Key-Md5", objects.KeyMD5(key))
}

func hideStoreKey(h http.Header) {
	maps.DeleteFunc(h, func(name string, _ []string) bool {
		return strings.HasPrefix(name, objects.HeaderEncryption) || name == headerEncryption
	})
}

// takeUploadID gives the request the store's ID of its upload, and reports whether the upload is encrypted.
func (c *call) takeUploadID() bool {
	id, encrypted := strings.CutPrefix(c.Query.Get("uploadId"), encryptedUpload)
	if encrypted {
		c.Query = maps.Clone(c.Query)
		c.Query.Set("uploadId", id)
		setStoreKey(c.Header, c.Keys.Bucket)
	}
	return encrypted
}

func markUploadID(document []byte) []byte {
	return bytes.Replace(document, []byte("<UploadId>"), []byte("<UploadId>"+encryptedUpload), 1)
}

func (e *external) read(c *call) (*http.Response, error) {
	resp, err := e.send(c)
	if err == nil && resp.StatusCode == http.StatusBadRequest && c.Keys.Bucket != nil { // the object may be encrypted
		resp.Body.Close()
		setStoreKey(c.Header, c.Keys.Bucket)
		resp, err = e.send(c)
	}
	if err != nil {
		return nil, err
	}
	stored := resp.Header.Get(headerEncryption)
	hideStoreKey(resp.Header)
	if stored == "" {
		return resp, nil
	}

	encryption, err := objects.DecodeEncryption(stored)
	if err == nil {
		_, err = c.checkReadKeys(encryption) // the data key only proves that KMS allows the read
	}
	if err != nil {
		resp.Body.Close()
		return nil, err
	}
	c.showEncryption(resp.Header, encryption)
	if c.Raw && c.Operation == "GetObject" && resp.StatusCode == http.StatusOK {
		layout := (&objects.Layout{Encryption: encryption}).Encode()
		resp.Header.Set(objects.HeaderLayout, "true")
		resp.Body, resp.ContentLength = readCloser{io.MultiReader(bytes.NewReader(layout), resp.Body), resp.Body}, resp.ContentLength+int64(len(layout))
	}
	return resp, nil
}

func (e *external) write(c *call) (resp *http.Response, err error) {
	if c.Header.Get(headerEncryption) != "" {
		return nil, invalid("The metadata mica-encryption is reserved.")
	}
	if c.Header.Get(objects.HeaderLayout) != "" {
		return nil, notImplemented("An external store cannot take an object in the form of a directory.")
	}
	if c.Encrypt != nil {
		if c.Keys.Bucket == nil {
			return nil, errors.New("the ticket lacks the bucket's secret")
		}
		if err := e.encrypts.check(c.ctx, e.probeEncryption); err != nil {
			return nil, err
		}
		c.Header.Set(headerEncryption, objects.EncodeEncryption(c.Encrypt))
		setStoreKey(c.Header, c.Keys.Bucket)
	}

	var body []byte
	switch encrypted := c.takeUploadID(); {
	case c.WantsEncryption && !encrypted:
		err = errPlainUpload
	case c.payload == nil:
		if resp, body, err = e.exchange(c); err == nil && c.Encrypt != nil {
			withBody(resp, markUploadID(body))
		}
	case c.payload.size < 0 || c.payload.size > objects.MaxRequest:
		resp, err = e.writeParts(c)
	case c.payload.size == 0: // a request without a body would not read the payload, and so not check it
		if _, err = io.ReadAll(c.payload); err != nil {
			break
		}
		fallthrough
	default:
		c.Body, c.Length = c.payload, c.payload.size
		resp, _, err = e.exchange(c)
	}
	if err != nil {
		return nil, err
	}
	hideStoreKey(resp.Header)
	c.showEncryption(resp.Header, c.Encrypt)
	return resp, nil
}

// writeParts stores an object that is too large for one request, or whose length is unknown.
func (e *external) writeParts(c *call) (resp *http.Response, err error) {
	const maxParts = 10_000
	create := c.with("CreateMultipartUpload", http.MethodPost, nil)
	for name, values := range c.Header {
		if name != "Content-Md5" && checksum.OfHeader(name) == "" { // the payload checks these
			create.Header[name] = values
		}
	}

	var upload struct {
		ID string `xml:"UploadId"`
	}
	step := func(operation, method string) *call {
		next := c.with(operation, method, url.Values{"uploadId": {upload.ID}})
		if c.Encrypt != nil {
			setStoreKey(next.Header, c.Keys.Bucket)
		}
		return next
	}
	defer func() {
		abort := step("AbortMultipartUpload", http.MethodDelete)
		if err != nil && upload.ID != "" {
			var cancel context.CancelFunc
			abort.ctx, cancel = context.WithTimeout(context.WithoutCancel(c.ctx), time.Minute)
			defer cancel()
			_ = e.fetch(abort, nil) // the first error says more
		}
	}()

	list, partSize := newDocument("CompleteMultipartUpload"), max(minPart, c.payload.size/maxParts+1)
	var data bytes.Buffer
	for number := 1; c.payload.err != io.EOF; number++ {
		data.Reset()
		if _, err := data.ReadFrom(io.LimitReader(c.payload, partSize)); err != nil {
			return nil, err
		}
		if number == 1 && c.payload.err == io.EOF {
			resp, _, err = e.exchange(c.withDocument(data.Bytes()))
			return resp, err
		} else if number == 1 {
			if err := e.fetch(create, &upload); err != nil {
				return nil, err
			}
		}
		part := step("UploadPart", http.MethodPut)
		part.Query.Set("partNumber", strconv.Itoa(number))
		if resp, _, err = e.exchange(part.withDocument(data.Bytes())); err != nil {
			return nil, err
		}
		list.begin("Part").number("PartNumber", int64(number)).add("ETag", resp.Header.Get("ETag")).end()
	}

	resp, body, err := e.exchange(step("CompleteMultipartUpload", http.MethodPost).withDocument(list.finish()))
	if err != nil {
		return nil, err
	}
	var result struct{ ETag string }
	_ = xml.Unmarshal(body, &result) // the object is stored in any case
	resp.Header.Set("ETag", cmp.Or(result.ETag, resp.Header.Get("ETag")))
	resp.Header.Del("Content-Type")
	return withBody(resp, nil), nil
}
