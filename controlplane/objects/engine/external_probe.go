package engine

import (
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// An ability is something that not every store has, and whose absence a store does not report. The engine tries it in a
// temporary bucket before it relies on it.
type ability struct {
	mu      sync.Mutex
	tried   time.Time
	missing error
}

// retryAbility is how long the engine believes that a store lacks an ability.
const retryAbility = time.Minute

func (a *ability) check(ctx context.Context, probe func(context.Context) error) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.tried.IsZero() || (a.missing != nil && time.Since(a.tried) > retryAbility) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
		defer cancel()
		if a.missing = probe(ctx); a.missing != nil && apierr.From(a.missing).Status != http.StatusNotImplemented {
			a.tried = time.Time{}
			return a.missing
		}
		a.tried = time.Now()
	}
	return a.missing
}

// inProbeBucket runs try with a call for a new bucket, and then deletes the bucket with the objects in it.
func (e *external) inProbeBucket(ctx context.Context, try func(*call) error) error {
	c := &call{ctx: ctx, bucket: e.prefix + "-probe-" + strings.ToLower(rand.Text()[:16])}
	if err := e.fetch(c.with("CreateBucket", http.MethodPut, nil), nil); err != nil {
		return err
	}
	err := try(c)

	keys, _ := e.keysOf(c) // at worst, a small bucket stays behind
	for _, key := range keys {
		_ = e.fetch(c.at(key, "DeleteObject", http.MethodDelete), nil)
	}
	_ = e.fetch(c.with("DeleteBucket", http.MethodDelete, nil), nil)
	return err
}

func (c *call) at(key, operation, method string) *call {
	next := c.with(operation, method, nil)
	next.Key = key
	return next
}

func (e *external) keysOf(c *call) ([]string, error) {
	var page struct {
		Keys []string `xml:"Contents>Key"`
	}
	err := e.fetch(c.with("ListObjects", http.MethodGet, nil), &page)
	return page.Keys, err
}

func isOutage(err error) bool {
	return err != nil && apierr.From(err).Status >= http.StatusInternalServerError && apierr.From(err).Status != http.StatusNotImplemented
}

// probeKeys checks that the store does not treat keys as paths. A key with ".." could otherwise lead into another account's bucket.
func (e *external) probeKeys(ctx context.Context) error {
	return e.inProbeBucket(ctx, func(c *call) error {
		want := []string{"/a", "b/../c", "d/./e", "f//g"}
		for _, key := range want {
			if err := e.fetch(c.at(key, "PutObject", http.MethodPut), nil); isOutage(err) {
				return err
			}
		}
		got, err := e.keysOf(c)
		if err == nil && !slices.Equal(got, want) {
			err = notImplemented(`This bucket's store cannot keep a key that begins with a slash, or has "//", "/./" or "/../".`)
		}
		return err
	})
}

// probeEncryption checks that an object can be read with its key, and only with its key.
func (e *external) probeEncryption(ctx context.Context) error {
	return e.inProbeBucket(ctx, func(c *call) error {
		key, content := sse.Random(sse.SecretSize), rand.Text()
		put, get := c.at("a", "PutObject", http.MethodPut).withDocument([]byte(content)), c.at("a", "GetObject", http.MethodGet)
		setStoreKey(put.Header, key)
		setStoreKey(get.Header, key)

		failed := e.fetch(put, nil)
		var body []byte
		if failed == nil {
			_, body, failed = e.exchange(get)
		}
		withoutKey := e.fetch(c.at("a", "GetObject", http.MethodGet), nil)
		switch {
		case isOutage(failed):
			return failed
		case isOutage(withoutKey):
			return withoutKey
		case string(body) != content || withoutKey == nil || apierr.From(withoutKey).Status != http.StatusBadRequest:
			return notImplemented("This bucket's store cannot encrypt objects. It must support SSE-C, which usually needs an endpoint with https.")
		}
		return nil
	})
}
