package catalog

import (
	"context"
	"crypto/sha256"
	"crypto/sha512"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/net/download"
	"github.com/micacloud/mica/internal/test/require"
)

// site publishes files as the distributions do: each host has its own kind of list.
func site(host, file string, content []byte) (list string) {
	s256, s512 := fmt.Sprintf("%x", sha256.Sum256(content)), fmt.Sprintf("%x", sha512.Sum512(content))
	wrong := strings.Repeat("0", 64)
	switch host {
	case "cloud.debian.org":
		return s512 + "  " + file + "\n" + wrong + wrong + "  other.qcow2\n"
	case "cloud-images.ubuntu.com":
		return wrong + " *" + file + ".manifest\n" + s256 + " *" + file + "\n"
	case "dl.fedoraproject.org":
		return "-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n# " + file + ": 582811648 bytes\nSHA256 (" + file + ") = " + s256 + "\n-----BEGIN PGP SIGNATURE-----\n\niQIzBAEBCAAdFiEE\n-----END PGP SIGNATURE-----\n"
	case "dl.rockylinux.org", "cloud.centos.org":
		return "# " + file + ": 645988352 bytes\nSHA256 (" + file + ") = " + s256 + "\nSHA256 (x" + file + ") = " + wrong + "\n"
	case "dl-cdn.alpinelinux.org":
		return s512 + "\n"
	case "stable.release.flatcar-linux.net":
		return "# MD5 HASH\n" + wrong[:32] + "  " + file + "\n# SHA1 HASH\n" + wrong[:40] + "  " + file + "\n# SHA512 HASH\n" + s512 + "  " + file + "\n"
	case "download.freebsd.org":
		return "SHA512 (" + file + ") = " + s512 + "\n"
	}
	return s256 + "  " + file + "\n" // of sha256sum
}

// Every image of the catalogue is found on a test server that mimics the layout of each distribution's site, and each
// download matches its listed digest.
func TestCatalogOnTheSitesLayout(t *testing.T) {
	images := map[string]string{} // the image that a list belongs to
	web := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		at := "https://" + r.Host + r.URL.Path
		if image, is := images[at]; is {
			_, _ = io.WriteString(w, site(r.Host, path.Base(image), []byte(image)))
			return
		}
		_, _ = io.WriteString(w, at)
	}))
	defer web.Close()
	get := download.New(func(s string) { t.Log(s) })
	transport := web.Client().Transport.(*http.Transport).Clone()
	transport.TLSClientConfig.ServerName = "example.com" // that the certificate is for
	transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", web.Listener.Addr().String())
	}
	get.Client = &http.Client{Transport: transport}

	c, err := Load()
	require.NoError(t, err)
	for _, i := range c {
		for _, arch := range []string{"x86_64", "arm64"} {
			s, err := i.For(arch)
			if err != nil {
				if arch == "x86_64" {
					t.Error(err)
				}
				continue
			}
			if strings.ContainsAny(s.URL+s.Checksums, "{}%") || !strings.HasPrefix(s.URL, "https://") || i.Title == "" || i.User == "" {
				t.Errorf("%s: %+v", i.Name, s)
			}
			images[s.Checksums] = s.URL
			list, err := get.Small(t.Context(), s.Checksums, time.Minute)
			require.NoError(t, err)
			digest, err := s.Digest(list)
			if err != nil {
				t.Error(err)
				continue
			}
			f, err := get.Open(t.Context(), s.URL)
			require.NoError(t, err)
			if got, err := io.ReadAll(digest.Verify(f)); err != nil || string(got) != s.URL {
				t.Errorf("%s: %q, %v", i.Name, got, err)
			}
			f.Close()
		}
	}
	for _, name := range strings.Fields("debian/12 debian/13 ubuntu/24.04 fedora rocky alma alpine arch opensuse freebsd flatcar Debian") {
		if _, err := c.Find(name); err != nil {
			t.Error(err)
		}
	}
	if i, _ := c.Find("debian"); i.Name != "debian/13" {
		t.Errorf("debian is %s", i.Name)
	}
}

func TestListsWithoutTheFile(t *testing.T) {
	s := Source{URL: "https://a.example/disk.img", Checksums: "https://a.example/SHA256SUMS"}
	sum := strings.Repeat("ab", 32)
	for name, list := range map[string]string{
		"a page": "<html>moved</html>", "another file": sum + "  disk.img.xz", "a digest without a name": sum, "MD5": sum[:32] + "  disk.img", "nothing": "",
	} {
		if d, err := s.Digest([]byte(list)); err == nil {
			t.Errorf("%s: got %s", name, d)
		}
	}
}

func TestOwnFiles(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		file := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		return file
	}
	const entry = "- {name: debian/12, title: ours, user: me, url: 'http://mirror.example/{arch}/d.qcow2', checksums: '{file}.sums'}\n"
	c, err := Load(write("more", "images:\n"+entry))
	require.NoError(t, err)
	i, err := c.Find("debian/12")
	s, _ := i.For("arm64")
	if err != nil || i.Title != "ours" || s.Checksums != "http://mirror.example/aarch64/d.qcow2.sums" || len(c) < 10 {
		t.Errorf("%+v, %+v, %v, %d entries", i, s, err, len(c))
	}
	if c, err = Load(write("other", "replace: true\nimages:\n"+entry)); err != nil || len(c) != 1 {
		t.Errorf("replaced: %d entries, %v", len(c), err)
	}
	if _, err := c.Find("debian/14"); err == nil || !strings.Contains(err.Error(), "only debian/12") {
		t.Errorf("a missing release: %v", err)
	}
	if _, err := c.Find("plan9"); err == nil || !strings.Contains(err.Error(), "mica image catalog") {
		t.Errorf("a missing system: %v", err)
	}
	for want, text := range map[string]string{
		`line 2: Mica does not support the field "urls"`: "images:\n- {name: a, urls: b}\n",
		"SYSTEM/RELEASE": "images:\n- {name: 'A B', url: 'https://a.example/b', checksums: c}\n",
		"https or http":  "images:\n- {name: a, url: 'file:///etc/passwd', checksums: c}\n",
		"checksums":      "images:\n- {name: a, url: 'https://a.example/b'}\n",
	} {
		if _, err := Load(write("bad", text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestEmptyFileIsExplained(t *testing.T) {
	file := filepath.Join(t.TempDir(), "images.yaml")
	for _, content := range []string{"", "\r\n", "# only a comment\n"} {
		require.NoError(t, os.WriteFile(file, []byte(content), 0o600))
		if _, err := Open(file); err == nil || !strings.Contains(err.Error(), file+" is empty: list images") {
			t.Errorf("%q: %v", content, err)
		}
	}
}

func TestEveryImageHasAllRequirements(t *testing.T) {
	c, err := Load()
	require.NoError(t, err)
	for _, i := range c {
		needs := requirements.Merge(i.Requirements)
		if needs.CPULevel == 0 || needs.MemoryMiB == 0 || needs.DiskGiB == 0 || needs.USB == "" || needs.GPU == "" {
			t.Errorf("%s has only %q", i.Name, needs)
		}
		if strings.Contains(i.URL, "debian") && strings.Contains(i.URL, "genericcloud") {
			t.Errorf("%s has Debian's cloud kernel, which cannot use USB devices or GPUs", i.Name)
		}
	}
	for name, want := range map[string]int{"rocky/10": 3, "alma/10": 3, "centos/10": 3, "rocky/9": 2, "debian": 1} {
		if i, _ := c.Find(name); requirements.Merge(i.Requirements).CPULevel != want {
			t.Errorf("%s needs %q, want x86-64-v%d", name, i.Requirements, want)
		}
	}
}
