package download

import (
	"bytes"
	"context"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func content(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.NewChaCha8([32]byte{7}).Read(b)
	return b
}

func getter(t *testing.T) *Getter {
	g := New(func(s string) { t.Log(s) })
	g.Pause, g.Silence = time.Millisecond, 10*time.Second
	return g
}

func fetch(t *testing.T, g *Getter, source string) ([]byte, error) {
	f, err := g.Open(t.Context(), source)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(f)
}

// cut ends a connection after n bytes of the body.
type cut struct {
	http.ResponseWriter
	n int
}

func (c *cut) Write(b []byte) (int, error) {
	if len(b) < c.n {
		c.n -= len(b)
		return c.ResponseWriter.Write(b)
	}
	_, _ = c.ResponseWriter.Write(b[:c.n])
	c.ResponseWriter.(http.Flusher).Flush()
	panic(http.ErrAbortHandler)
}

// A download completes however often it is interrupted, using range requests if the server supports them.
func TestResume(t *testing.T) {
	file := content(3 << 20)
	for name, c := range map[string]struct {
		head    func(h http.Header, try int64) // validators
		date    time.Time
		ranges  bool
		partial int64 // the number of partial responses
	}{
		"a strong tag":      {head: func(h http.Header, _ int64) { h.Set("ETag", `"a"`) }, ranges: true, partial: 3},
		"a date":            {head: func(http.Header, int64) {}, date: time.Unix(1e9, 0), ranges: true, partial: 3},
		"no validator":      {head: func(http.Header, int64) {}, ranges: true, partial: 3},
		"no ranges":         {head: func(h http.Header, _ int64) { h.Set("ETag", `"a"`) }},
		"mirrors' own tags": {head: func(h http.Header, try int64) { h.Set("ETag", fmt.Sprintf(`"%d"`, try)) }, ranges: true},
	} {
		t.Run(name, func(t *testing.T) {
			var tries, partial atomic.Int64
			web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				try := tries.Add(1)
				c.head(w.Header(), try)
				if r.Header.Get("Range") != "" && !c.ranges {
					r.Header.Del("Range")
				}
				var out http.ResponseWriter = w
				if try < 4 {
					out = &cut{w, int(try) * 700_000}
				}
				defer func() {
					if r.Header.Get("Range") != "" && w.Header().Get("Content-Range") != "" {
						partial.Add(1)
					}
				}()
				http.ServeContent(out, r, "", c.date, bytes.NewReader(file))
			}))
			defer web.Close()
			got, err := fetch(t, getter(t), web.URL)
			if err != nil || !bytes.Equal(got, file) {
				t.Fatalf("%d bytes, %v", len(got), err)
			}
			if (partial.Load() != c.partial && c.partial == 0) || (partial.Load() == 0 && c.partial > 0) {
				t.Errorf("%d answers were parts in %d tries", partial.Load(), tries.Load())
			}
		})
	}
}

func TestWhatIsNotResumed(t *testing.T) {
	file := content(1 << 20)
	for _, c := range []struct {
		name, want string
		answer     func(w http.ResponseWriter, r *http.Request, try int64)
	}{
		{"a file that changed", "changed on the web server", func(w http.ResponseWriter, r *http.Request, try int64) {
			if try == 1 {
				http.ServeContent(&cut{w, 1000}, r, "", time.Time{}, bytes.NewReader(file))
			}
			r.Header.Del("Range")
			http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(file[1:]))
		}},
		{"a missing file", "404 Not Found", func(w http.ResponseWriter, r *http.Request, try int64) {
			if try > 1 {
				t.Error("asked twice")
			}
			http.NotFound(w, r)
		}},
		{"a server that is gone", "3 attempts to resume failed", func(w http.ResponseWriter, r *http.Request, try int64) {
			if try > 1 {
				http.Error(w, "", http.StatusBadGateway)
				return
			}
			http.ServeContent(&cut{w, 1000}, r, "", time.Time{}, bytes.NewReader(file))
		}},
		{"silence", "no data received for 50ms", func(w http.ResponseWriter, r *http.Request, _ int64) { <-r.Context().Done() }},
	} {
		t.Run(c.name, func(t *testing.T) {
			var tries atomic.Int64
			web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { c.answer(w, r, tries.Add(1)) }))
			defer web.Close()
			g := getter(t)
			g.Tries = 3
			if c.name == "silence" {
				g.Silence = 50 * time.Millisecond
			}
			if _, err := fetch(t, g, web.URL); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}

// When the caller's context ends, its cause is the reported error.
func TestSmall(t *testing.T) {
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/silent":
			<-r.Context().Done()
		case "/large":
			_, _ = w.Write(make([]byte, 2<<20))
		default:
			_, _ = io.WriteString(w, "sums")
		}
	}))
	defer web.Close()
	g := getter(t)
	if b, err := g.Small(t.Context(), web.URL+"/sums", time.Minute); string(b) != "sums" || err != nil {
		t.Errorf("%q, %v", b, err)
	}
	if _, err := g.Small(t.Context(), web.URL+"/silent", 50*time.Millisecond); err == nil || !strings.Contains(err.Error(), "no response within 50ms") {
		t.Errorf("silent: %v", err)
	}
	if _, err := g.Small(t.Context(), web.URL+"/large", time.Minute); err == nil || !strings.Contains(err.Error(), "larger") {
		t.Errorf("large: %v", err)
	}
	gone, cancel := context.WithCancelCause(t.Context())
	cancel(errors.New("interrupted"))
	if _, err := g.Open(gone, web.URL); err == nil || err.Error() != "interrupted" {
		t.Errorf("interrupted: %v", err)
	}
}

func TestErrorsHideCredentials(t *testing.T) {
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/broken" {
			panic(http.ErrAbortHandler)
		}
		_, _ = w.Write(make([]byte, 2<<20))
	}))
	defer web.Close()
	for _, path := range []string{"/large", "/broken"} {
		source := strings.Replace(web.URL, "://", "://secret:secret@", 1) + path + "?token=secret"
		if _, err := getter(t).Small(t.Context(), source, time.Minute); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", path, err)
		}
	}
}

// Hosts that do not resolve are reached through the proxy that the environment names.
func TestProxyOfTheEnvironment(t *testing.T) {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.URL.String()) }))
	defer proxy.Close()
	t.Setenv("HTTP_PROXY", proxy.URL)
	t.Setenv("NO_PROXY", "")
	t.Setenv("REQUEST_METHOD", "")
	if b, err := fetch(t, getter(t), "http://images.invalid/a"); string(b) != "http://images.invalid/a" {
		t.Errorf("%q, %v", b, err)
	}
}

// A file with the wrong digest returns an error instead of EOF.
func TestVerify(t *testing.T) {
	file := content(200_000)
	sum := sha512.Sum512(file)
	good, err := ParseDigest(strings.ToUpper(hex.EncodeToString(sum[:])))
	require.NoError(t, err)
	if got, err := io.ReadAll(good.Verify(bytes.NewReader(file))); err != nil || !bytes.Equal(got, file) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	file[0]++
	if got, err := io.ReadAll(good.Verify(bytes.NewReader(file))); !errors.Is(err, ErrDigest) || len(got) >= len(file) {
		t.Errorf("a wrong file: %d of %d bytes, %v", len(got), len(file), err)
	}
	if _, err := io.ReadAll(good.Verify(io.MultiReader())); !errors.Is(err, ErrDigest) {
		t.Errorf("an empty file: %v", err)
	}
	for _, bad := range []string{"", "abc", strings.Repeat("g", 64), strings.Repeat("a", 40)} {
		if _, err := ParseDigest(bad); err == nil {
			t.Errorf("%q is a digest", bad)
		}
	}
}
