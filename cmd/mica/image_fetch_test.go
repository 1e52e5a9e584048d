package main

import (
	"bytes"
	"crypto/sha512"
	"encoding/hex"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/daemon"
)

const digest = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

// admin answers on a run directory's admin socket as a server does.
func admin(t *testing.T, h http.HandlerFunc) (runDir string) {
	t.Helper()
	runDir = t.TempDir()
	l, err := net.Listen("unix", (&daemon.Config{RunDir: runDir}).AdminSocket())
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/", h)
	// Image commands take their default architecture from the hosts.
	mux.HandleFunc("GET /v1/hosts", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "[]") })
	s := &httptest.Server{Listener: l, Config: &http.Server{Handler: mux}}
	s.Start()
	t.Cleanup(s.Close)
	return runDir
}

func command(t *testing.T, args ...string) (out string, err error) {
	t.Helper()
	r, said := root(), &bytes.Buffer{}
	r.SetOut(said)
	r.SetErr(io.Discard)
	r.SetArgs(args)
	err = r.ExecuteContext(t.Context())
	return strings.TrimSpace(said.String()), err
}

// An image may be gigabytes: whatever is wrong without it is said before a byte is asked for.
func TestImportChecksBeforeItFetches(t *testing.T) {
	fetched := 0
	web := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { fetched++ }))
	defer web.Close()
	refusing := admin(t, func(w http.ResponseWriter, r *http.Request) {
		var in adminapi.Image
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil || !in.Check || in.Name != "ü" {
			t.Errorf("%v, %+v", err, in)
		}
		http.Error(w, "InvalidAMIName.Malformed", http.StatusBadRequest)
	})
	has := admin(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"image_id":"ami-1"}`) })
	source := web.URL + "/%C3%BC.qcow2?download=1"
	for _, c := range []struct {
		want string
		args []string
	}{
		{"requires --sha256", []string{source}},
		{"is not a SHA-256", []string{source, "--sha256", "abc"}},
		{"is not a SHA-256", []string{source, "--sha256", digest[1:] + "g"}},
		{"--sha512 requires 128", []string{source, "--sha512", digest}},
		{"not both", []string{source, "--sha512", digest, "--sha256", digest}},
		{"invalid --format", []string{source, "--sha256", digest, "--format", "cow"}},
		{"unsupported URL scheme ftp", []string{"ftp://localhost/a.qcow2", "--sha256", digest}},
		{"cannot reach mica", []string{source, "--sha256", digest, "--run-dir", filepath.Join(t.TempDir(), "none")}},
		{"InvalidAMIName", []string{source, "--sha256", digest, "--run-dir", refusing}},
		{"", []string{source, "--sha256", digest, "--run-dir", has}},
	} {
		out, err := command(t, append([]string{"image", "import"}, c.args...)...)
		if c.want == "" && (err != nil || out != "ami-1") || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%v: got %q, %v, want %q", c.args, out, err, c.want)
		}
	}
	if fetched > 0 {
		t.Errorf("fetched %d times", fetched)
	}
}

// A build takes minutes, too.
func TestBuildChecksBeforeItBuilds(t *testing.T) {
	run := admin(t, func(w http.ResponseWriter, r *http.Request) {
		var in adminapi.Image
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil || !in.Check || in.Name != "debian-sid" || in.Format != "qcow2" || in.SHA256 == "" {
			t.Errorf("%v, %+v", err, in)
		}
		http.Error(w, "InvalidAMIName.Duplicate", http.StatusBadRequest)
	})
	t.Setenv("PATH", "") // nothing can be built
	if _, err := command(t, "image", "build", "debian", "--suite", "sid", "--run-dir", run); err == nil || !strings.Contains(err.Error(), "InvalidAMIName") {
		t.Errorf("got %v", err)
	}
}

// The server says that there is no room before the file is sent to it.
func TestImportStopsWhenTheServerRefuses(t *testing.T) {
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", "1099511627776")
		w.WriteHeader(http.StatusOK)
		w.(http.Flusher).Flush()
		<-r.Context().Done() // who waits for the body waits for ever
	}))
	defer web.Close()
	run := admin(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			_, _ = io.WriteString(w, "{}")
			return
		}
		if r.ContentLength != 1<<40 || r.URL.Query().Get("sha256") != digest {
			t.Errorf("%d bytes, %s", r.ContentLength, r.URL)
		}
		http.Error(w, "no space left", http.StatusInternalServerError)
	})
	if _, err := command(t, "image", "import", web.URL+"/a", "--sha256", digest, "--name", "name", "--run-dir", run); err == nil || !strings.Contains(err.Error(), "no space left") {
		t.Errorf("got %v", err)
	}
}

// What a broken download has already is in the server's hands, and the rest follows. A wrong
// file never gets there whole, whatever it was published with.
func TestImportResumesAndVerifies(t *testing.T) {
	file := bytes.Repeat([]byte("image"), 200_000)
	var parts atomic.Int64
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Range") == "" {
			w.Header().Set("Content-Length", strconv.Itoa(len(file)))
			w.Header().Set("ETag", `"1"`)
			_, _ = w.Write(file[:300_000])
			w.(http.Flusher).Flush()
			panic(http.ErrAbortHandler)
		}
		parts.Add(1)
		w.Header().Set("ETag", `"1"`)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(file))
	}))
	defer web.Close()
	type put struct {
		b   []byte
		err error
	}
	puts := make(chan put, 1)
	run := admin(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.Method {
		case http.MethodPut:
			b, err := io.ReadAll(r.Body)
			puts <- put{b, err}
			if err == nil {
				_, _ = io.WriteString(w, `{"digest":"d"}`)
			}
		case http.MethodPost:
			var in adminapi.Image
			if err := json.NewDecoder(r.Body).Decode(&in); err != nil || !strings.HasPrefix(in.Source, "sha512:") {
				t.Errorf("%v, %+v", err, in)
			}
			if in.Digest == "d" {
				_, _ = io.WriteString(w, `{"image_id":"ami-1"}`)
				return
			}
			fallthrough
		default:
			_, _ = io.WriteString(w, "{}")
		}
	})
	sum := sha512.Sum512(file)
	args := []string{"image", "import", web.URL + "/a.img", "--run-dir", run, "--sha512"}
	if out, err := command(t, append(args, hex.EncodeToString(sum[:]))...); err != nil || out != "ami-1" || parts.Load() != 1 {
		t.Errorf("%q, %v; %d parts", out, err, parts.Load())
	}
	if got := <-puts; !bytes.Equal(got.b, file) || got.err != nil {
		t.Errorf("the server got %d of %d bytes, %v", len(got.b), len(file), got.err)
	}
	if _, err := command(t, append(args, digest+digest)...); err == nil || !strings.Contains(err.Error(), "does not match the published checksum") {
		t.Errorf("a wrong file: %v", err)
	}
	if got := <-puts; got.err == nil {
		t.Error("the server got a wrong file whole")
	}
}
