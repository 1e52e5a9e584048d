package repository

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"
)

var errStalled = errors.New("the connection stalled")

// stallLimitKey is the context key that withStallLimit sets.
type stallLimitKey struct{}

// withStallLimit makes the transport abandon a request during which no byte moves for the given time.
func withStallLimit(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, stallLimitKey{}, limit)
}

// transport sends a bucket's HTTP requests. It cancels requests that stall, and records facts about responses that the
// S3 client does not expose.
type transport struct {
	http.RoundTripper
	versioned atomic.Bool           // a response showed that the bucket keeps old versions of its objects
	failure   atomic.Pointer[error] // why the latest request failed, or nil
}

func (t *transport) lastFailure() error {
	if err := t.failure.Load(); err != nil {
		return *err
	}
	return nil
}

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(req *http.Request) (*http.Response, error) {
	limit, ok := req.Context().Value(stallLimitKey{}).(time.Duration)
	if !ok {
		return t.RoundTripper.RoundTrip(req)
	}

	w := newWatchdog(req.Context(), limit)
	watched := req.WithContext(w.ctx)
	if req.Body != nil && req.Body != http.NoBody {
		watched.Body = &watchedBody{ReadCloser: req.Body, watchdog: w}
	}

	resp, err := t.RoundTripper.RoundTrip(watched)
	if err != nil {
		err = w.explain(err)
		w.stop()
		if req.Context().Err() == nil {
			t.failure.Store(&err)
		}
		return nil, err
	}

	t.recordResponse(resp)
	w.timer.Reset(limit)
	resp.Body = &watchedBody{ReadCloser: resp.Body, watchdog: w, isResponse: true}
	return resp, nil
}

// recordResponse updates failure and versioned from a response.
func (t *transport) recordResponse(resp *http.Response) {
	if temporaryStatus(resp.StatusCode) {
		t.failure.Store(new(fmt.Errorf("the object store returned %s", resp.Status)))
	} else {
		t.failure.Store(nil)
	}
	version := resp.Header.Get("X-Amz-Version-Id")
	if (version != "" && version != "null") || resp.Header.Get("X-Amz-Delete-Marker") == "true" {
		t.versioned.Store(true)
	}
}

// watchdog cancels a request unless its timer is reset in time.
type watchdog struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	timer  *time.Timer
	limit  time.Duration // the time that each reset allows
}

func newWatchdog(ctx context.Context, limit time.Duration) *watchdog {
	w := &watchdog{limit: limit}
	w.ctx, w.cancel = context.WithCancelCause(ctx)
	w.timer = time.AfterFunc(limit, func() { w.cancel(fmt.Errorf("%w: no data for %v", errStalled, limit)) })
	return w
}

func (w *watchdog) stop() {
	w.timer.Stop()
	w.cancel(nil)
}

// explain returns the stall error if the watchdog canceled the request, and err otherwise.
func (w *watchdog) explain(err error) error {
	if cause := context.Cause(w.ctx); errors.Is(cause, errStalled) {
		return cause
	}
	return err
}

// watchedBody reports the progress of a request's or a response's body to a watchdog.
type watchedBody struct {
	io.ReadCloser
	watchdog   *watchdog
	isResponse bool // this is the response's body, so closing it stops the watchdog
}

// Read implements io.Reader.
func (b *watchedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if n > 0 {
		b.watchdog.timer.Reset(b.watchdog.limit)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = b.watchdog.explain(err)
	}
	return n, err
}

// Close implements io.Closer.
func (b *watchedBody) Close() error {
	if b.isResponse {
		defer b.watchdog.stop()
	}
	return b.ReadCloser.Close()
}

// boundTransport attaches ctx to every request. It makes those methods of the S3 client cancelable that take no
// context.
type boundTransport struct {
	ctx context.Context
	http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (t boundTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	return t.RoundTripper.RoundTrip(req.WithContext(t.ctx))
}
