// Package download reads large files from slow or unreliable web servers, and resumes interrupted transfers. It can
// verify a digest before it returns the end of a file.
package download

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/http/httpproxy"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/net/redirect"
)

// A Getter says how files are fetched.
type Getter struct {
	Client  *http.Client
	Silence time.Duration // idle timeout of a connection
	Pause   time.Duration // before the first retry; doubles for each further retry
	Tries   int           // limit of consecutive attempts without progress
	Say     func(string)  // called when a transfer is interrupted
}

// New returns a Getter with the default timeouts and retries. It uses the proxy from the environment (HTTPS_PROXY,
// HTTP_PROXY, NO_PROXY). It refuses a redirect from HTTPS to HTTP.
func New(say func(string)) *Getter {
	t := http.DefaultTransport.(*http.Transport).Clone()
	proxy := httpproxy.FromEnvironment().ProxyFunc()
	t.Proxy = func(r *http.Request) (*url.URL, error) { return proxy(r.URL) }
	t.DialContext = (&net.Dialer{Timeout: 10 * time.Second}).DialContext
	client := &http.Client{Transport: t, CheckRedirect: redirect.KeepHTTPS}
	return &Getter{Client: client, Silence: time.Minute, Pause: time.Second, Tries: 6, Say: say}
}

// AllowHTTPMirrors returns a copy of the Getter that also follows redirects from HTTPS to HTTP, as the mirror networks
// of distributions send them. Use it only for a file that is verified against a digest from a trusted source.
func (g *Getter) AllowHTTPMirrors() *Getter {
	copied, client := *g, *g.Client
	client.CheckRedirect, copied.Client = nil, &client
	return &copied
}

// Small returns a file of up to a megabyte, such as a list of checksums, or gives up after
// the limit.
func (g *Getter) Small(ctx context.Context, source string, limit time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, limit, fmt.Errorf("%s: no response within %v", withoutCredentials(source), limit))
	defer cancel()
	f, err := g.Open(ctx, source)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b, err := io.ReadAll(io.LimitReader(f, 1<<20+1))
	if err == nil && len(b) > 1<<20 {
		err = fmt.Errorf("%s is larger than a megabyte", withoutCredentials(source))
	}
	return b, err
}

// A File reads the content of a URL from start to end, and resumes after interruptions.
type File struct {
	Size int64 // in bytes; -1 if the server does not say

	get       *Getter
	ctx       context.Context
	source    string // the requested URL
	mirror    string // the URL after redirects
	validator string // detects whether the file has changed
	at        int64  // bytes that were read
	skip      int64  // bytes to discard because they were already read
	failures  int    // in a row
	body      io.ReadCloser
	conn      context.Context // of the present connection
	cancel    context.CancelCauseFunc
	err       error // from the last read, which also returned data
}

// errFinal is an error that retrying cannot fix.
type errFinal struct{ error }

func (e errFinal) Unwrap() error { return e.error }

// Open starts a download. The first request is not retried.
func (g *Getter) Open(ctx context.Context, source string) (*File, error) {
	f := &File{get: g, ctx: ctx, source: source, mirror: source, Size: -1}
	if err := f.connect(source); err != nil {
		return nil, f.explain(err)
	}
	return f, nil
}

// Close ends the download.
func (f *File) Close() error {
	f.cancel(nil)
	return f.body.Close()
}

// Read implements io.Reader.
func (f *File) Read(p []byte) (int, error) {
	for {
		n, err := 0, f.err
		if err == nil {
			n, err = f.readOnce(p)
		}
		f.err = err
		if n > 0 {
			f.failures = 0
			return n, nil
		}
		if errors.Is(err, io.EOF) && (f.Size < 0 || f.at == f.Size) {
			return 0, io.EOF
		}
		if err != nil {
			if err := f.resume(err); err != nil {
				return 0, f.explain(err)
			}
		}
	}
}

// readOnce reads from the current connection, and skips bytes that were already read.
func (f *File) readOnce(p []byte) (int, error) {
	if f.skip > 0 {
		p = p[:min(int64(len(p)), f.skip)]
	}
	timer := f.patience()
	n, err := f.body.Read(p)
	timer.Stop()
	if cause := context.Cause(f.conn); err != nil && cause != nil {
		err = cause
	}
	if f.skip > 0 {
		f.skip -= int64(n)
		return 0, err
	}
	f.at += int64(n)
	return n, err
}

// patience returns a timer that closes the current connection when it stays idle.
func (f *File) patience() *time.Timer {
	return time.AfterFunc(f.get.Silence, func() { f.cancel(fmt.Errorf("no data received for %v", f.get.Silence)) })
}

// resume reconnects after an error. It alternates between the mirror and the original URL, because links to mirrors
// expire.
func (f *File) resume(err error) error {
	f.Close()
	for attempts := 1; ; attempts++ {
		pause := backoff.Between(f.get.Pause, time.Hour).After(attempts)
		final, isFinal := errors.AsType[errFinal](err)
		f.failures++
		switch {
		case f.ctx.Err() != nil:
			return err
		case isFinal:
			return final.error
		case f.failures > f.get.Tries:
			return fmt.Errorf("%w; received %d MiB, and %d attempts to resume failed", f.reason(err), f.at>>20, f.get.Tries)
		}
		f.get.Say(fmt.Sprintf("%v after %d MiB; resuming in %v", f.reason(err), f.at>>20, pause))
		if !backoff.Sleep(f.ctx, pause) {
			return f.ctx.Err()
		}
		source := f.mirror
		if f.failures%2 == 0 {
			source = f.source
		}
		if err = f.connect(source); err == nil {
			f.err = nil
			return nil
		}
	}
}

// connect requests the rest of the file.
func (f *File) connect(source string) error {
	ctx, cancel := context.WithCancelCause(f.ctx)
	f.conn, f.cancel, f.body = ctx, cancel, http.NoBody
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, source, nil)
	if err != nil {
		return errFinal{err}
	}
	r.Header.Set("Accept-Encoding", "identity") // offsets are those of the file itself
	r.Header.Set("User-Agent", "mica")
	if f.at > 0 {
		r.Header.Set("Range", fmt.Sprintf("bytes=%d-", f.at))
		if f.validator != "" {
			r.Header.Set("If-Range", f.validator)
		}
	}
	timer := f.patience()
	answer, err := f.get.Client.Do(r)
	timer.Stop()
	if err != nil {
		if cause := context.Cause(ctx); cause != nil {
			err = cause
		}
		if errors.Is(err, redirect.ErrDowngrade) {
			return errors.Unwrap(err) // without the target's URL, which may contain a signature
		}
		return err
	}
	if err := f.accept(answer); err != nil {
		answer.Body.Close()
		return err
	}
	f.body, f.mirror = answer.Body, answer.Request.URL.String()
	return nil
}

// accept checks a response's headers. A server sends the whole file if it does not support ranges or has a different
// validator, as mirrors do. The digest then shows whether it was the same file.
func (f *File) accept(a *http.Response) error {
	size := a.ContentLength
	switch {
	case a.StatusCode == http.StatusPartialContent && f.at > 0:
		from, total := contentRange(a.Header.Get("Content-Range"))
		if from != f.at {
			return errors.New("the web server sent a different range of the file than requested")
		}
		size, f.skip = total, 0
	case a.StatusCode == http.StatusOK:
		f.skip = f.at
	case a.StatusCode >= 500, a.StatusCode == http.StatusTooManyRequests, f.at > 0 && a.StatusCode != http.StatusRequestedRangeNotSatisfiable:
		return fmt.Errorf("the web server returned %s", a.Status)
	default:
		return errFinal{fmt.Errorf("the web server returned %s", a.Status)}
	}
	if f.at > 0 && f.Size >= 0 && size >= 0 && size != f.Size {
		return errFinal{errors.New("the file changed on the web server during the download: try again")}
	}
	if f.at == 0 {
		f.Size = size
		f.validator = a.Header.Get("Last-Modified")
		if tag := a.Header.Get("ETag"); tag != "" && !strings.HasPrefix(tag, "W/") {
			f.validator = tag
		}
	}
	return nil
}

// contentRange reads "bytes 100-199/200". total is -1 if it is not known.
func contentRange(s string) (from, total int64) {
	s, _ = strings.CutPrefix(s, "bytes ")
	part, all, _ := strings.Cut(s, "/")
	first, _, _ := strings.Cut(part, "-")
	from, err := strconv.ParseInt(first, 10, 64)
	if err != nil {
		from = -1
	}
	if total, err = strconv.ParseInt(all, 10, 64); err != nil {
		total = -1
	}
	return from, total
}

// reason describes why a connection broke.
func (f *File) reason(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the connection was interrupted")
	}
	return err
}

// explain returns the cause of the caller's cancellation, if any, instead of err.
func (f *File) explain(err error) error {
	if cause := context.Cause(f.ctx); cause != nil {
		return cause
	}
	if final, ok := errors.AsType[errFinal](err); ok {
		return final.error
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		failed.URL = withoutCredentials(failed.URL)
	}
	return err
}

// withoutCredentials returns a URL for error messages. Accounts see the errors of downloads from the operator's catalog,
// whose URLs can have a password or a token.
func withoutCredentials(source string) string {
	u, err := url.Parse(source)
	if err != nil {
		return "the URL"
	}
	u.User, u.RawQuery = nil, ""
	return u.String()
}
