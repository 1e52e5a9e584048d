package objects

import (
	"cmp"
	"context"
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Encryption returns how a version is encrypted, or nil.
func (t Transfer) Encryption() *sse.Encryption {
	if t.Layout == nil {
		return nil
	}
	return t.Layout.Encryption
}

// Replicate is Import for a version of another bucket. Both buckets must be in directories. Unlike a restored version, a
// replica gets b's default retention and b's own encryption. kmsKey is for a version that has SSE-KMS.
func (b Bucket) Replicate(ctx context.Context, from Bucket, key string, t Transfer, kmsKey string) error {
	r := ForVersion("PutObject", http.MethodPut, key, "")
	for name, value := range t.Header {
		r.Header.Set(name, value)
	}
	b.addDefaultRetention(&r)
	for name := range r.Header {
		t.Header[name] = r.Header.Get(name)
	}

	old, wanted := t.Encryption(), ForVersion("PutObject", http.MethodPut, key, "")
	switch {
	case old == nil:
	case old.Mode == sse.ModeCustomer && b.Encryption.BlockCustomerKeys:
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The destination's encryption settings block customers' keys (SSE-C).")
	case old.Mode == sse.ModeCustomer: // only the customer can decrypt it
		return b.Import(ctx, key, t, false, nil)
	case old.Mode == sse.ModeKMS:
		wanted.Header.Set(HeaderEncryption, sse.ModeKMS)
		wanted.Header.Set(HeaderKMSKey, kmsKey)
	case b.Encryption.Algorithm == "":
		wanted.Header.Set(HeaderEncryption, sse.ModeS3)
	}
	if err := b.takeEncryption(&wanted); err != nil { // Send does not choose an encryption for Restore
		return err
	}
	if wanted.Encrypt == nil {
		return b.Import(ctx, key, t, false, nil)
	}

	stored := &SharedBody{From: t.Body}
	r.Restore, r.Encrypt, r.DataKeys, r.Body, r.Length = &t.Identity, wanted.Encrypt, wanted.DataKeys, stored, t.Length
	if t.Layout.Sealed() {
		secret, err := from.KMS.unlock(old)
		if err != nil {
			return err
		}
		r.Length = t.Layout.Size()
		r.Body = Decrypt(t.Layout.Parts, secret, 0, r.Length, func(_, length int64) io.Reader { return io.LimitReader(stored, length) })
	}
	r.Header.Set("X-Amz-Tagging", t.Tags)
	_, err := b.Call(ctx, r, nil)
	return cmp.Or(stored.Detach(), err)
}

// HasVersion reports whether a version or a delete marker exists. It needs no secret.
func (b Bucket) HasVersion(ctx context.Context, key, version string) (bool, error) {
	resp, err := b.readRaw(ctx, "HeadObject", http.MethodHead, key, version)
	if err == nil {
		return true, resp.Body.Close()
	}
	switch apierr.From(err).Status {
	case http.StatusMethodNotAllowed: // a delete marker
		return true, nil
	case http.StatusNotFound:
		return false, nil
	}
	return false, err
}
