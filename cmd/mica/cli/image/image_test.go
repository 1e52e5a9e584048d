package image

import (
	"bytes"
	"crypto/sha512"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

const digest = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

// admin answers on a run directory's admin socket as a server does.
func admin(t *testing.T, h http.HandlerFunc) (runDir string) {
	t.Helper()
	runDir = t.TempDir()
	l, err := net.Listen("unix", (&settings.Common{RunDir: runDir}).AdminSocket())
	require.NoError(t, err)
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

// An image can be gigabytes, so all other errors are reported before the download starts.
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
		if (c.want == "" && (err != nil || out != "ami-1")) ||
			(c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want))) {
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
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil || !in.Check || in.Name != "debian-sid" ||
			in.Format != "qcow2" || in.SHA256 == "" {
			t.Errorf("%v, %+v", err, in)
		}
		http.Error(w, "InvalidAMIName.Duplicate", http.StatusBadRequest)
	})
	t.Setenv("PATH", "") // nothing can be built
	if _, err := command(t, "image", "build", "debian", "--suite", "sid", "--run-dir", run); err == nil ||
		!strings.Contains(err.Error(), "InvalidAMIName") {
		t.Errorf("got %v", err)
	}
}

// The server says that there is no room before the file is sent to it.
func TestImportStopsWhenTheServerRefuses(t *testing.T) {
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", "1099511627776")
		w.WriteHeader(http.StatusOK)
		w.(http.Flusher).Flush()
		<-r.Context().Done() // a server that waits for the body would block forever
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
	if _, err := command(t, "image", "import", web.URL+"/a", "--sha256", digest, "--name", "name", "--run-dir",
		run); err == nil || !strings.Contains(err.Error(), "no space left") {
		t.Errorf("got %v", err)
	}
}

// An interrupted download resumes without resending what the server already has. A file with a wrong checksum never
// reaches the server completely.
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
	if out, err := command(t, append(args, hex.EncodeToString(sum[:]))...); err != nil || out != "ami-1" ||
		parts.Load() != 1 {
		t.Errorf("%q, %v; %d parts", out, err, parts.Load())
	}
	if got := <-puts; !bytes.Equal(got.b, file) || got.err != nil {
		t.Errorf("the server got %d of %d bytes, %v", len(got.b), len(file), got.err)
	}
	if _, err := command(t, append(args, digest+digest)...); err == nil ||
		!strings.Contains(err.Error(), "does not match the published checksum") {
		t.Errorf("a wrong file: %v", err)
	}
	if got := <-puts; got.err == nil {
		t.Error("the server got a wrong file whole")
	}
}

// An image is fetched once, verified, and reused. A newer image gets a different name.
func TestImageGet(t *testing.T) {
	release, fetched := "first", 0
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/SHA512SUMS") {
			fmt.Fprintf(w, "%x  debian-12-genericcloud-amd64.qcow2\n", sha512.Sum512([]byte(release)))
			return
		}
		fetched++
		_, _ = io.WriteString(w, release)
	}))
	defer web.Close()
	catalog := filepath.Join(t.TempDir(), "images.yaml")
	entry := "replace: true\nimages:\n- {name: debian/12, title: Debian, user: debian, url: '" + web.URL +
		"/bookworm/latest/debian-12-genericcloud-{arch}.qcow2', checksums: SHA512SUMS, arch: {x86_64: amd64}}\n" +
		"- {name: gone, title: Gone, user: me, url: 'http://127.0.0.1:1/a', checksums: b}\n"
	require.NoError(t, os.WriteFile(catalog, []byte(entry), 0o600))
	var images []*model.Image
	run := admin(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.Method {
		case http.MethodGet:
			_ = json.NewEncoder(w).Encode(images)
		case http.MethodPut:
			b, err := io.ReadAll(r.Body)
			if err != nil {
				t.Error(err)
			}
			fmt.Fprintf(w, `{"digest":"%s"}`, b)
		case http.MethodPost:
			var in adminapi.Image
			if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
				t.Error(err)
			}
			at := slices.IndexFunc(images, func(i *model.Image) bool {
				return i.Name == in.Name && i.Source == in.Source
			})
			if at < 0 && !in.Check {
				at = len(images)
				images = append(images, &model.Image{ID: fmt.Sprint("ami-", at), Name: in.Name, Source: in.Source,
					Digest: in.Digest, State: "available"})
			}
			if at < 0 {
				_, _ = io.WriteString(w, "{}")
				return
			}
			fmt.Fprintf(w, `{"image_id":"ami-%d"}`, at)
		}
	})
	args := []string{"image", "get", "--catalog", catalog, "--run-dir", run, "--arch", "x86_64"}
	for _, c := range []struct {
		release, id string
		fetched     int
	}{{"first", "ami-0", 1}, {"first", "ami-0", 1}, {"second", "ami-1", 2}, {"second", "ami-1", 2},
		{"first", "ami-0", 2}} {
		release = c.release
		if out, err := command(t, append(args, "debian/12")...); err != nil || out != c.id || fetched != c.fetched {
			t.Errorf("%s: %q, %v, fetched %d times; want %s and %d", release, out, err, fetched, c.id, c.fetched)
		}
	}
	if len(images) != 2 || images[0].Name != "debian-12" || !strings.HasPrefix(images[1].Name, "debian-12-") ||
		images[1].Digest != "second" {
		t.Errorf("%d images: %+v", len(images), images)
	}
	for want, more := range map[string][]string{
		"mica image build debian": {"gone"}, "no image for arm64": {"debian", "--arch", "arm64"},
		"mica image catalog": {"plan9"},
	} {
		if _, err := command(t, append(args, more...)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", more, err, want)
		}
	}
	var out bytes.Buffer
	r := root()
	r.SetOut(&out)
	r.SetArgs([]string{"image", "catalog", "--catalog", catalog})
	if err := r.ExecuteContext(t.Context()); err != nil || !strings.Contains(out.String(), "debian/12") ||
		strings.Contains(out.String(), "fedora") {
		t.Errorf("%v\n%s", err, out.String())
	}
}

// An import whose image every account can launch says so, beside the id that scripts read.
func TestImportSaysThatItIsPublic(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.raw")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	for _, public := range []bool{true, false} {
		run := admin(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				fmt.Fprintf(w, `[{"ID":"ami-2","Public":true},{"ID":"ami-1","Public":%v}]`, public)
				return
			}
			fmt.Fprint(w, `{"image_id":"ami-1"}`)
		})
		var out, said bytes.Buffer
		r := root()
		r.SetOut(&out)
		r.SetErr(&said)
		r.SetArgs([]string{"image", "import", file, "--run-dir", run})
		if err := r.ExecuteContext(t.Context()); err != nil || out.String() != "ami-1\n" {
			t.Errorf("%q, %v", out.String(), err)
		}
		if strings.Contains(said.String(), "ami-1 is public") != public {
			t.Errorf("public %v: it said %q", public, said.String())
		}
	}
}

func root() *cobra.Command {
	return local.Attach(cli.Group(&cobra.Command{Use: "mica", SilenceUsage: true, SilenceErrors: true}, cli.Group(Command(), LocalCommands()...)))
}
