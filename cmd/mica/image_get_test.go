package main

import (
	"bytes"
	"crypto/sha512"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

// An image is fetched once, verified, and found again; a newer one gets a name beside it.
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
	entry := "replace: true\nimages:\n- {name: debian/12, title: Debian, user: debian, url: '" + web.URL + "/bookworm/latest/debian-12-genericcloud-{arch}.qcow2', checksums: SHA512SUMS, arch: {x86_64: amd64}}\n" +
		"- {name: gone, title: Gone, user: me, url: 'http://127.0.0.1:1/a', checksums: b}\n"
	if err := os.WriteFile(catalog, []byte(entry), 0o600); err != nil {
		t.Fatal(err)
	}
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
			at := slices.IndexFunc(images, func(i *model.Image) bool { return i.Name == in.Name && i.Source == in.Source })
			if at < 0 && !in.Check {
				at = len(images)
				images = append(images, &model.Image{ID: fmt.Sprint("ami-", at), Name: in.Name, Source: in.Source, Digest: in.Digest, State: "available"})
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
	}{{"first", "ami-0", 1}, {"first", "ami-0", 1}, {"second", "ami-1", 2}, {"second", "ami-1", 2}, {"first", "ami-0", 2}} {
		release = c.release
		if out, err := command(t, append(args, "debian/12")...); err != nil || out != c.id || fetched != c.fetched {
			t.Errorf("%s: %q, %v, fetched %d times; want %s and %d", release, out, err, fetched, c.id, c.fetched)
		}
	}
	if len(images) != 2 || images[0].Name != "debian-12" || !strings.HasPrefix(images[1].Name, "debian-12-") || images[1].Digest != "second" {
		t.Errorf("%d images: %+v", len(images), images)
	}
	for want, more := range map[string][]string{
		"mica image build debian": {"gone"}, "no image for arm64": {"debian", "--arch", "arm64"}, "mica image catalog": {"plan9"},
	} {
		if _, err := command(t, append(args, more...)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", more, err, want)
		}
	}
	var out bytes.Buffer
	r := root()
	r.SetOut(&out)
	r.SetArgs([]string{"image", "catalog", "--catalog", catalog})
	if err := r.ExecuteContext(t.Context()); err != nil || !strings.Contains(out.String(), "debian/12") || strings.Contains(out.String(), "fedora") {
		t.Errorf("%v\n%s", err, out.String())
	}
}
