package engine

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var errPlainUpload = invalid("The upload is not encrypted. Ask for encryption when you begin it.")

// secretOf returns the secret of an object or upload from the ticket, or nil if e is nil. If the secret is one that KMS has, the
// error asks the server for it.
func (c *call) secretOf(e *sse.Encryption) ([]byte, error) {
	ofCustomer := e != nil && e.Mode == sse.ModeCustomer
	switch {
	case !ofCustomer && c.Keys.Customer != nil:
		return nil, apierr.New("InvalidRequest", "The object is not encrypted with a customer's key, so the request must not have one.")
	case e == nil && c.WantsEncryption:
		return nil, errPlainUpload
	case e == nil:
		return nil, nil
	case ofCustomer && c.Keys.Customer == nil:
		return nil, apierr.New("InvalidRequest", "The object is encrypted with a customer's key (SSE-C), so the request needs that key.")
	case ofCustomer && e.Opens(c.Keys.Customer):
		return c.Keys.Customer, nil
	case ofCustomer && c.Method == http.MethodPut:
		return nil, apierr.New("InvalidRequest", "The customer's key is not the one with which the upload began.")
	case ofCustomer:
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The customer's key is not the one with which the object is encrypted.")
	case e.Mode == sse.ModeS3 && e.Opens(c.Keys.Bucket):
		return c.Keys.Bucket, nil
	}

	for _, secret := range c.DataKeys {
		if e.Opens(secret) {
			return secret, nil
		}
	}
	locked := apierr.WithStatus(http.StatusPreconditionRequired, "KeyNeeded", "The object is encrypted, and the server did not send its key.")
	return nil, withHeader{locked, http.Header{objects.HeaderLocked: {objects.EncodeEncryption(e)}}}
}

// showEncryption sets the headers that tell a client how an object is encrypted.
func (c *call) showEncryption(h http.Header, e *sse.Encryption) {
	switch {
	case e == nil:
	case e.Mode == sse.ModeCustomer:
		h.Set(objects.HeaderCustomer+"Algorithm", sse.ModeS3)
		if c.Keys.Customer != nil {
			h.Set(objects.HeaderCustomer+"Key-Md5", objects.KeyMD5(c.Keys.Customer))
		}
	case e.Mode == sse.ModeKMS:
		h.Set(objects.HeaderKMSKey, e.KeyARN)
		if e.BucketKey {
			h.Set(objects.HeaderBucketKey, "true")
		}
		fallthrough
	default:
		h.Set(objects.HeaderEncryption, e.Mode)
	}
}

// checkReadKeys returns the secret that a read needs. A request for metadata needs only a customer's key, and a raw read none.
func (c *call) checkReadKeys(e *sse.Encryption) ([]byte, error) {
	if c.Raw || (c.Operation != "GetObject" && c.Keys.Customer == nil && e != nil && e.Mode != sse.ModeCustomer) {
		return nil, nil
	}
	return c.secretOf(e)
}
