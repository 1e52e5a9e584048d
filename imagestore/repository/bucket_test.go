package repository

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/minio/minio-go/v7"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func init() { minio.DefaultRetryUnit = time.Millisecond } // the client pauses even after its only attempt

// fault handles a request in place of the store, which is next.
type fault func(w http.ResponseWriter, r *http.Request, next http.Handler)

// testStore is an S3 server in memory with a fault that can be changed.
type testStore struct {
	*httptest.Server
	backend *s3mem.Backend
	fault   atomic.Pointer[fault]

	mu     sync.Mutex
	served map[string]int // requests that reached the store, by method
}

func newTestStore(t *testing.T) *testStore {
	t.Helper()
	t.Setenv("AWS_ACCESS_KEY_ID", "someone")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	s := &testStore{backend: s3mem.New(), served: map[string]int{}}
	require.NoError(t, s.backend.CreateBucket("snapshots"))
	store := gofakes3.New(s.backend).Server()
	next := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		s.served[r.Method]++
		s.mu.Unlock()
		store.ServeHTTP(w, r)
	})
	s.set(pass)
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { (*s.fault.Load())(w, r, next) }))
	t.Cleanup(s.Close)
	return s
}

func (s *testStore) set(f fault) { s.fault.Store(&f) }

func (s *testStore) location() string { return "s3://snapshots/mica?region=r&endpoint=" + s.URL }

// count returns the requests of a method that reached the store since the last call.
func (s *testStore) count(method string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer delete(s.served, method)
	return s.served[method]
}

// line returns a line whose retries pause only briefly.
func (s *testStore) line(t *testing.T) (*Lineage, *Bucket) {
	l := small(t, s.location())
	b := l.blobs.(*Bucket)
	b.timing.firstPause, b.timing.longestPause = time.Millisecond, 2*time.Millisecond
	return l, b
}

// fill stores n objects in a folder, and returns their names.
func (s *testStore) fill(t *testing.T, folder string, n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("%s/b/%04x", folder, i))
		_, err := s.backend.PutObject("snapshots", "mica/"+names[i], nil, strings.NewReader("x"), 1, nil)
		require.NoError(t, err)
	}
	return names
}

func pass(w http.ResponseWriter, r *http.Request, next http.Handler) { next.ServeHTTP(w, r) }

func refuse(status int, code string) fault {
	return func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.WriteHeader(status)
		if code != "" {
			_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>refused with %[1]s</Message></Error>", code)
		}
	}
}

func hangUp(http.ResponseWriter, *http.Request, http.Handler) { panic(http.ErrAbortHandler) }

func stall(_ http.ResponseWriter, r *http.Request, _ http.Handler) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

// halfAnswer lets the store act, and sends half of its answer before it goes on with then.
func halfAnswer(then fault) fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		answer := httptest.NewRecorder()
		next.ServeHTTP(answer, r)
		if body := answer.Body.Bytes(); len(body) > 0 {
			maps.Copy(w.Header(), answer.Header())
			w.WriteHeader(answer.Code)
			_, _ = w.Write(body[:len(body)/2])
			_ = http.NewResponseController(w).Flush()
		}
		then(w, r, next)
	}
}

// when applies a fault to the requests that match.
func when(match func(*http.Request) bool, f fault) fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if match(r) {
			f(w, r, next)
		} else {
			next.ServeHTTP(w, r)
		}
	}
}

// firstAttempts matches the first n requests for each method and URL.
func firstAttempts(n int) func(*http.Request) bool {
	var mu sync.Mutex
	seen := map[string]int{}
	return func(r *http.Request) bool {
		mu.Lock()
		defer mu.Unlock()
		seen[r.Method+r.RequestURI]++
		return seen[r.Method+r.RequestURI] <= n
	}
}

func method(m string) func(*http.Request) bool {
	return func(r *http.Request) bool { return r.Method == m }
}

func write(t *testing.T, l *Lineage, n WriteOptions, data []byte, changed ...Extent) {
	t.Helper()
	n.Size = int64(len(data))
	_, err := l.Write(t.Context(), n, disk(data, changed...))
	require.NoError(t, err)
}

func listed(t *testing.T, b Blobs, folder string) (names []string) {
	t.Helper()
	for name, err := range b.List(t.Context(), folder) {
		require.NoError(t, err)
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// Every kind of request fails at first, and a snapshot is still written, checked, read and removed.
func TestBucketOutlastsTrouble(t *testing.T) {
	for name, c := range map[string]struct {
		fault    fault
		attempts int
		stored   int // times that the store receives each blob
	}{
		"dropped connections": {hangUp, 6, 1},
		"503":                 {refuse(503, "SlowDown"), 6, 1},
		"500":                 {refuse(500, "InternalError"), 2, 1},
		"502 of a proxy":      {refuse(502, ""), 2, 1},
		"429":                 {refuse(429, "TooManyRequests"), 2, 1},
		"400 RequestTimeout":  {refuse(400, "RequestTimeout"), 2, 1},
		"a body cut short":    {halfAnswer(hangUp), 2, 3},
		"a stall":             {stall, 1, 0},
		"a stall in the body": {halfAnswer(stall), 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			l, b := s.line(t)
			if c.stored == 0 { // on a busy machine a good request may then be repeated too
				b.timing.stallLimit = 30 * time.Millisecond
			}
			s.count("PUT")
			s.set(when(firstAttempts(c.attempts), c.fault))
			data := randomBytes(8 * 4096)
			write(t, l, WriteOptions{Snapshot: "a"}, data)
			if got, blobs := s.count("PUT"), 8+3; c.stored > 0 && got != blobs*c.stored {
				t.Errorf("the store received %d writes for %d blobs", got, blobs)
			}
			_, err := l.Check(t.Context(), CheckOptions{Snapshot: "a", Quick: true})
			require.NoError(t, err)
			wantDisk(t, l, "a", data)
			require.NoError(t, l.Remove(t.Context(), "a"))
			if left, err := l.Snapshots(t.Context()); len(left) != 0 || err != nil {
				t.Errorf("left: %v, %v", left, err)
			}
		})
	}
}

func TestListingResumesAtTheFailedPage(t *testing.T) {
	s := newTestStore(t)
	_, b := s.line(t)
	want := s.fill(t, "a", 25)
	s.set(when(firstAttempts(2), halfAnswer(hangUp)))
	var got []string
	for name, err := range b.list(t.Context(), "a/", "", 10) {
		require.NoError(t, err)
		got = append(got, name)
	}
	if !slices.Equal(got, want) {
		t.Errorf("listed %v", got)
	}
}

// No pause would end before the test does, so each of these errors is returned without a retry.
func TestPermanentErrorsAreNotRetried(t *testing.T) {
	s := newTestStore(t)
	closed := httptest.NewServer(nil)
	closed.Close()
	untrusted := httptest.NewUnstartedServer(nil)
	untrusted.Config.ErrorLog = log.New(io.Discard, "", 0)
	untrusted.StartTLS()
	defer untrusted.Close()
	at := "s3://snapshots?region=r&endpoint="
	for _, c := range []struct {
		location string
		fault    fault
		want     string
	}{
		{s.location(), refuse(403, "SignatureDoesNotMatch"), "SignatureDoesNotMatch"},
		{"s3://snapshots?endpoint=" + s.URL, refuse(403, "InvalidAccessKeyId"), "InvalidAccessKeyId"},
		{"s3://other?region=r&endpoint=" + s.URL, pass, "bucket other does not exist"},
		{"s3://a..b?region=r&endpoint=" + s.URL, pass, "Bucket name"},
		{s.location(), when(method("PUT"), refuse(507, "XMinioStorageFull")), ErrFull.Error()},
		{at + closed.URL, pass, "connection refused"},
		{at + untrusted.URL, pass, "certificate"},
		{at + strings.Replace(s.URL, "http:", "https:", 1), pass, "HTTP response to HTTPS client"},
	} {
		s.set(c.fault)
		b, err := NewBucket(c.location)
		require.NoError(t, err)
		b.timing = retryTiming{time.Hour, time.Hour, time.Hour, time.Hour, time.Hour}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		if _, err := Open(ctx, b, ""); err == nil || !strings.Contains(err.Error(), c.want) || ctx.Err() != nil {
			t.Errorf("%s: got %v, want %q at once", c.location, err, c.want)
		}
		cancel()
	}
}

func TestAnAddressIsRetriedOnlyAfterItHasAnswered(t *testing.T) {
	b := &Bucket{}
	for _, answered := range []bool{false, true} {
		b.answered.Store(answered)
		for _, cause := range []error{syscall.ECONNREFUSED, &net.DNSError{IsNotFound: true}} {
			if got := b.temporary(&url.Error{Err: &net.OpError{Op: "dial", Err: cause}}); got != answered {
				t.Errorf("%v, answered %t: temporary is %t", cause, answered, got)
			}
		}
	}
}

func TestRetriesEndWithTheLastRealError(t *testing.T) {
	s := newTestStore(t)
	l, b := s.line(t)
	data := randomBytes(12 * 4096)
	write(t, l, WriteOptions{Snapshot: "a"}, data)
	for name, do := range map[string]func(context.Context) error{
		"write": func(ctx context.Context) error {
			_, err := l.Write(ctx, WriteOptions{Snapshot: "b", Size: int64(len(data))}, disk(data))
			return err
		},
		"check": func(ctx context.Context) error { _, err := l.Check(ctx, CheckOptions{Snapshot: "a"}); return err },
	} {
		// The context ends when a block has been refused twice.
		ctx, cancel := context.WithCancel(t.Context())
		early := firstAttempts(2)
		s.set(when(func(r *http.Request) bool {
			block := strings.Contains(r.URL.Path, "/b/0000/")
			if block && !early(r) {
				cancel()
			}
			return block
		}, refuse(503, "SlowDown")))
		if err := do(ctx); !errors.Is(err, context.Canceled) || !errors.Is(err, ErrAbsent) || (!strings.Contains(err.Error(), "SlowDown") && !strings.Contains(err.Error(), "503")) {
			t.Errorf("%s: %v", name, err)
		}
		cancel()
	}
	s.set(refuse(503, "SlowDown"))
	b.timing.timeout = 5 * time.Millisecond
	if _, err := l.Check(t.Context(), CheckOptions{Snapshot: "a"}); !errors.Is(err, ErrAbsent) || isErrorType[*DamagedError](err) || !strings.Contains(err.Error(), "SlowDown") {
		t.Errorf("out of patience: %v", err)
	}
	s.set(stall)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if _, err := b.Get(ctx, markerFile); !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "503") {
		t.Errorf("a deadline during the first attempt: %v", err)
	}
}

func TestCreateWithAndWithoutConditions(t *testing.T) {
	s := newTestStore(t)
	s.set(when(func(r *http.Request) bool { return r.Header.Get("If-None-Match") != "" }, refuse(501, "NotImplemented")))
	l, b := s.line(t)
	if again := open(t, s.location(), ""); again.ID != l.ID {
		t.Errorf("opened %s, then %s", l.ID, again.ID)
	}
	// Another writer comes between the read and the write.
	s.set(when(method("GET"), refuse(404, "NoSuchKey")))
	require.NoError(t, b.Create(t.Context(), markerFile, []byte("second")))
	s.set(pass)
	require.NoError(t, l.Reach(t.Context()))
}

func TestRemoveDeletesInBatches(t *testing.T) {
	s := newTestStore(t)
	l, b := s.line(t)
	s.fill(t, "a", 2100)
	kept := s.fill(t, "ab", 1)
	require.NoError(t, l.Remove(t.Context(), "a"))
	if batches, singles := s.count("POST"), s.count("DELETE"); batches != 3 || singles != 1 {
		t.Errorf("%d batches and %d single deletes", batches, singles)
	}
	if left := append(listed(t, b, "a"), listed(t, b, "ab")...); !slices.Equal(left, kept) {
		t.Errorf("%d objects are left", len(left))
	}
}

func TestRemoveWithoutBatches(t *testing.T) {
	oneKeyFails := func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		_, _ = io.WriteString(w, "<DeleteResult><Error><Key>mica/a/b/0001</Key><Code>InternalError</Code></Error></DeleteResult>")
	}
	s := newTestStore(t)
	l, b := s.line(t)
	for name, f := range map[string]fault{"501": refuse(501, "NotImplemented"), "405": refuse(405, ""), "a hang-up": hangUp, "a key fails": oneKeyFails} {
		s.fill(t, "a", 5)
		s.set(when(method("POST"), f))
		if err := l.Remove(t.Context(), "a"); err != nil || len(listed(t, b, "a")) > 0 {
			t.Errorf("%s: %v, left %v", name, err, listed(t, b, "a"))
		}
	}
	s.fill(t, "a", 5)
	s.set(when(func(r *http.Request) bool { return r.Method == "POST" || strings.Contains(r.URL.Path, "/b/") }, refuse(403, "AccessDenied")))
	if err := l.Remove(t.Context(), "a"); err == nil || !strings.Contains(err.Error(), "AccessDenied") {
		t.Errorf("without the permission: %v", err)
	}
}

// together holds the requests that match until n of them are in flight.
func together(t *testing.T, n int64, match func(*http.Request) bool) fault {
	var arrived atomic.Int64
	all := make(chan struct{})
	return when(match, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if arrived.Add(1) == n {
			close(all)
		}
		select {
		case <-all:
		case <-time.After(10 * time.Second):
			t.Errorf("%s %s: only %d of %d requests were in flight", r.Method, r.URL.Path, arrived.Load(), n)
		}
		next.ServeHTTP(w, r)
	})
}

func TestRequestsAreParallel(t *testing.T) {
	s := newTestStore(t)
	l, b := s.line(t)
	l.span = 64
	blocks := func(r *http.Request) bool { return strings.Contains(r.URL.Path, "/b/0000/") }
	data := randomBytes(int(l.span) * 4096)
	s.set(together(t, defaultRequests+1, blocks))
	write(t, l, WriteOptions{Snapshot: "a"}, data)

	r, err := Open(t.Context(), ReadOnly(b), l.ID)
	require.NoError(t, err)
	viewer, err := r.Lineage(make([]byte, 32))
	require.NoError(t, err)
	s.set(together(t, defaultRequests+1, blocks))
	_, err = viewer.Check(t.Context(), CheckOptions{Snapshot: "a"})
	require.NoError(t, err)

	s.set(together(t, defaultRequests+1, blocks))
	require.NoError(t, r.CopyTo(t.Context(), small(t, t.TempDir()).Repository))

	singles := together(t, bucketRequests/parallelDeleteBatches, blocks)
	s.set(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		when(method("POST"), refuse(501, ""))(w, r, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { singles(w, r, next) }))
	})
	require.NoError(t, l.Remove(t.Context(), "a"))
}

// A store completes a write that it has received, so a canceled Write waits for it. Remove would miss it otherwise.
func TestCanceledWriteWaitsForItsRequests(t *testing.T) {
	s := newTestStore(t)
	l, _ := s.line(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var abandoned atomic.Bool
	var handlers sync.WaitGroup
	handlers.Add(1)
	s.set(when(method("PUT"), func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		defer handlers.Done()
		next.ServeHTTP(httptest.NewRecorder(), r)
		cancel()
		select {
		case <-r.Context().Done():
			abandoned.Store(true)
		case <-time.After(50 * time.Millisecond):
		}
	}))
	_, err := l.Write(ctx, WriteOptions{Snapshot: "a", Size: 4096}, disk(randomBytes(4096)))
	handlers.Wait()
	if !errors.Is(err, context.Canceled) || abandoned.Load() {
		t.Errorf("%v; the request was abandoned: %t", err, abandoned.Load())
	}
}

func TestWindowFollowsTheSpeedOfRequests(t *testing.T) {
	w := newWindow(bucketRequests)
	finish := func(n int, took time.Duration) {
		for range n {
			_, err := w.acquire(t.Context())
			require.NoError(t, err)
			w.release(took)
		}
	}
	finish(200, time.Millisecond)
	if w.limit != bucketRequests {
		t.Errorf("after quick requests the limit is %d", w.limit)
	}
	finish(200, time.Minute)
	if w.limit != minRequests {
		t.Errorf("after slow requests the limit is %d", w.limit)
	}
	for range minRequests {
		_, err := w.acquire(t.Context())
		require.NoError(t, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	refused := make(chan error)
	go func() { _, err := w.acquire(ctx); refused <- err }()
	testkit.Wait(t, time.Minute, "a waiter", func() bool { w.mu.Lock(); defer w.mu.Unlock(); return len(w.waiters) == 1 })
	cancel()
	if err := <-refused; !errors.Is(err, context.Canceled) || w.used != minRequests || len(w.waiters) != 0 {
		t.Errorf("%v with %d slots used and %d waiters", err, w.used, len(w.waiters))
	}
}
