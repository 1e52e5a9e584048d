package objects

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Transfer is a version on its way to a backup or to another store. It needs no secret: a directory hands out encrypted data
// as it has stored it.
type Transfer struct {
	Identity
	// Header has the headers with which PutObject recreates the version, apart from its tags.
	Header map[string]string
	Tags   string  // as in x-amz-tagging; Export does not set it
	Layout *Layout // nil for a plain object that was uploaded in one request
	Body   io.ReadCloser
	Length int64 // of Body
}

// IsLockHeader reports whether a header belongs to Object Lock. Like tags, these can change after the upload.
func IsLockHeader(name string) bool { return strings.HasPrefix(name, "X-Amz-Object-Lock-") }

func (b Bucket) readRaw(ctx context.Context, operation, method, key, version string) (*http.Response, error) {
	r := ForVersion(operation, method, key, version)
	r.Raw, r.Header = true, http.Header{"X-Amz-Checksum-Mode": {"ENABLED"}, "Accept-Encoding": {"identity"}}
	return b.Open(ctx, r)
}

// Export opens a version. Its Modified has only whole seconds. The caller must close the body.
func (b Bucket) Export(ctx context.Context, key, version string) (t Transfer, err error) {
	resp, err := b.readRaw(ctx, "GetObject", http.MethodGet, key, version)
	if err != nil {
		return t, err
	}
	t = Transfer{Identity: Identity{Version: version, ETag: resp.Header.Get("ETag")}, Header: map[string]string{}, Body: resp.Body, Length: resp.ContentLength}
	t.Modified, _ = http.ParseTime(resp.Header.Get("Last-Modified")) // the listing has the time too
	if t.Length < 0 {
		err = errors.New("the store did not send its length")
	} else if resp.Header.Get(HeaderLayout) != "" {
		var length int64
		t.Layout, length, err = ReadLayout(resp.Body)
		t.Length -= length
	}
	if err != nil {
		resp.Body.Close()
		return t, err
	}

	// PutObject cannot recreate a checksum of parts, and encrypted data does not match its checksum.
	fits := resp.Header.Get(checksum.HeaderType) == checksum.FullObject && !t.Layout.Sealed()
	for name := range resp.Header {
		if IsMetadata(name) || IsLockHeader(name) || (fits && checksum.OfHeader(name) != "") {
			t.Header[name] = resp.Header.Get(name)
		}
	}
	return t, nil
}

// LockHeaders returns the headers of a version's Object Lock.
func (b Bucket) LockHeaders(ctx context.Context, key, version string) (map[string]string, error) {
	resp, err := b.readRaw(ctx, "HeadObject", http.MethodHead, key, version)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	found := map[string]string{}
	for name := range resp.Header {
		if IsLockHeader(name) {
			found[name] = resp.Header.Get(name)
		}
	}
	return found, nil
}

// Import writes what Export returned. external says that b is in an external store, which chooses the version's identity
// itself. condition has further headers, and may be nil. Import does not use the body after it has returned.
func (b Bucket) Import(ctx context.Context, key string, t Transfer, external bool, condition http.Header) error {
	body := &SharedBody{From: t.Body}
	r := ForVersion("PutObject", http.MethodPut, key, "")
	r.Restore, r.Body, r.Length = &t.Identity, body, t.Length
	maps.Copy(r.Header, condition)
	for name, value := range t.Header {
		r.Header.Set(name, value)
	}
	if t.Tags != "" {
		r.Header.Set("X-Amz-Tagging", t.Tags)
	}

	if external {
		until, _ := time.Parse(time.RFC3339, r.Header.Get(HeaderLockUntil))
		maps.DeleteFunc(r.Header, func(name string, _ []string) bool { // many stores lack some algorithms, and refuse a past date
			return checksum.OfHeader(name) != "" || ((name == HeaderLockMode || name == HeaderLockUntil) && until.Before(time.Now()))
		})
	}
	if err := b.applyLayout(&r, t.Layout, external); err != nil {
		return err
	}
	_, err := b.Call(ctx, r, nil)
	return cmp.Or(body.Detach(), err)
}

func (b Bucket) applyLayout(r *Request, l *Layout, external bool) error {
	switch {
	case l == nil || (external && l.Encryption == nil):
		return nil
	case !external && len(l.Parts) > 0:
		prefix := l.Encode()
		r.Body, r.Length = io.MultiReader(bytes.NewReader(prefix), r.Body), r.Length+int64(len(prefix))
		r.Header.Set(HeaderLayout, "true")
		maps.DeleteFunc(r.Header, func(name string, _ []string) bool { return checksum.OfHeader(name) != "" }) // the layout has it
		return nil
	case l.Encryption.Mode == sse.ModeCustomer:
		return apierr.WithStatus(http.StatusNotImplemented, "NotImplemented", "An external store cannot take an object that has a customer's key (SSE-C).")
	}

	// The two kinds of store encrypt differently.
	secret, err := b.KMS.Unwrap(l.Encryption)
	r.Encrypt, r.DataKeys = l.Encryption, [][]byte{secret}
	if err == nil && l.Sealed() {
		stored := r.Body
		r.Length = l.Size()
		r.Body = Decrypt(l.Parts, secret, 0, r.Length, func(_, length int64) io.Reader { return io.LimitReader(stored, length) })
	}
	return err
}

// Explain returns what the store knows about damage to a key, or else cause. A download that finds damage can only break off.
func (b Bucket) Explain(ctx context.Context, key string, cause error) error {
	s, _ := b.Status(ctx) // without it, cause says enough
	for _, text := range s.Damage {
		if rest, ok := strings.CutPrefix(text, fmt.Sprintf("%q", key)); ok {
			return fmt.Errorf("%s; restore it from an earlier backup, or delete it", strings.TrimLeft(rest, ": "))
		}
	}
	return cause
}
