package e2e

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// imageSite is a distribution's download site on loopback, with a catalog that lists only its images.
type imageSite struct {
	URL string
	// Flags make a cloud use the catalog, and allow it to reach the site.
	Flags     []string
	catalog   string
	disk      []byte       // served compressed as /disk.raw.gz
	downloads atomic.Int32 // of /disk.raw.gz
}

// newImageSite serves the catalog images "demo/1" and "demo/2", whose login user is "demo". "damaged" has a wrong checksum.
func newImageSite(t *testing.T) *imageSite {
	raw := make([]byte, 1<<20)
	copy(raw[510:], "\x55\xaa")
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(raw)
	_ = z.Close()
	s := &imageSite{disk: packed.Bytes(), catalog: filepath.Join(t.TempDir(), "images.yaml")}
	mux := http.NewServeMux()
	mux.HandleFunc("/disk.raw.gz", func(w http.ResponseWriter, _ *http.Request) {
		s.downloads.Add(1)
		_, _ = w.Write(s.disk)
	})
	mux.HandleFunc("/SHA256SUMS", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, "%s  disk.raw.gz\n", s.checksum()) })
	mux.HandleFunc("/WRONG", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, "%064d  disk.raw.gz\n", 0) })
	mux.HandleFunc("/stalled.raw", func(w http.ResponseWriter, r *http.Request) { // sends half of the file
		w.Header().Set("Content-Length", fmt.Sprint(2*len(raw)))
		_, _ = w.Write(raw)
		<-r.Context().Done()
	})
	web := httptest.NewServer(mux)
	t.Cleanup(web.Close)
	s.URL, s.Flags = web.URL, []string{"--catalog", s.catalog, "--image-reach", "127.0.0.1"}
	text := "replace: true\nimages:\n"
	for _, e := range [][3]string{{"demo/1", "Demo Linux 1", "SHA256SUMS"}, {"demo/2", "Demo Linux 2", "SHA256SUMS"}, {"damaged", "Damaged", "WRONG"}} {
		text += fmt.Sprintf("- {name: %s, title: %s, user: demo, url: '%s/disk.raw.gz', checksums: %s}\n", e[0], e[1], s.URL, e[2])
	}
	require.NoError(t, os.WriteFile(s.catalog, []byte(text), 0o600))
	return s
}

func (s *imageSite) checksum() string { return fmt.Sprintf("%x", sha256.Sum256(s.disk)) }

// importedImage is the part of DescribeImages' response that the tests of imports check.
type importedImage struct {
	ID     string `xml:"imageId"`
	Public bool   `xml:"isPublic"`
	GiB    int    `xml:"blockDeviceMapping>item>ebs>volumeSize"`
	User   string `xml:"tagSet>item>value"`
}

// awaitImage waits until an available image has a name.
func (m *Mica) awaitImage(name string) importedImage {
	m.t.Helper()
	var out struct {
		Images []importedImage `xml:"imagesSet>item"`
	}
	testkit.Wait(m.t, patience, "the image "+name, func() bool {
		b, err := m.Call("DescribeImages", "Filter.1.Name", "name", "Filter.1.Value.1", name, "Filter.2.Name", "state", "Filter.2.Value.1", "available")
		return err == nil && xml.Unmarshal(b, &out) == nil && len(out.Images) > 0
	})
	return out.Images[0]
}

// getImage gets an image in each of the three ways, in an empty cloud that was started with the site's Flags. It leaves only
// the image "tiny", whose login user is root.
func (o *owner) getImage(site *imageSite) {
	o.open("Home")
	o.Sees("no image yet")
	o.Inspect("empty home")
	o.Click("Get an image")
	o.Sees("No images yet")
	o.Inspect("empty images")

	o.Click("Get from catalog…")
	o.Submit("System", "Demo Linux 1")
	if i := o.m.awaitImage("demo-1"); !i.Public || i.User != "demo" || i.GiB != 8 {
		o.t.Errorf("from the catalog: %+v", i)
	}
	o.Click("Get from catalog…")
	o.Submit("System", "Demo Linux 1")
	o.Sees("nothing was downloaded")
	o.Inspect("image already available")
	o.Click("Done")
	if n := site.downloads.Load(); n != 1 {
		o.t.Errorf("the catalog image was downloaded %d times", n)
	}

	o.Click("Import from URL…")
	o.Submit("URL", site.URL+"/disk.raw.gz", "Checksum", site.checksum()+"  disk.raw.gz", "Login user", "admin")
	if i := o.m.awaitImage("disk"); i.Public || i.User != "admin" {
		o.t.Errorf("from a URL: %+v", i)
	}

	o.Click("Upload file…")
	o.Submit("Disk file", guestimg.Tiny(o.t), "Name", "tiny", "Login user", "root", "Share with all accounts", "on")
	tiny := o.m.awaitImage("tiny")
	if !tiny.Public || tiny.User != "root" {
		o.t.Errorf("from a file: %+v", tiny)
	}
	o.Sees("root")
	o.until("three images", `() => [...document.querySelectorAll("#page td")].filter((c) => c.textContent === "available").length === 3`)
	o.Inspect("images")

	for _, name := range []string{"demo-1", "disk"} {
		o.ClickInRow(name, "Delete")
		o.Sees("and its snapshots will be deleted")
		o.Submit()
	}
	if b, err := o.m.Call("DescribeSnapshots", "Owner.1", "self"); err != nil || bytes.Count(b, []byte("<snapshotId>")) != 1 {
		o.t.Errorf("only the snapshot of tiny should remain: %v\n%s", err, b)
	}
}

// An import that fails shows its reason, also after a reload, and leaves nothing behind.
//
//testrun:covers internal/net/upload
func TestConsoleShowsFailedImports(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "qemu-img")
	site := newImageSite(t)
	m := Start(t, Options{Sim: true, Flags: site.Flags})
	o := newOwner(t, m)
	o.open("AMIs")
	o.Click("Get from catalog…")
	o.Submit("System", "Damaged")
	o.Sees("does not match the published checksum")

	iso := filepath.Join(t.TempDir(), "Installér <b>.iso")
	require.NoError(t, os.WriteFile(iso, []byte(strings.Repeat("<p>Not found</p>", 100)), 0o600))
	o.Click("Upload file…")
	o.Refused("A login user has", "Disk file", iso, "Login user", "me; reboot")
	o.Click("Upload file…")
	o.Set("Disk file", iso)
	o.Sees("An ISO becomes an image")
	o.Submit()
	o.Sees("file is not a disk image")

	o.Click("Import from URL…")
	o.Submit("URL", site.URL+"/stalled.raw", "Checksum", site.checksum())
	o.Sees("Downloading, 20%")
	o.Do(chromedp.Reload())
	o.Sees("file is not a disk image")
	o.Inspect("images with imports")
	o.ClickInRow("stalled", "Stop import")
	o.Submit()
	o.ClickInRow("damaged", "Dismiss")
	o.until("only the ISO to be listed", `() => document.querySelectorAll(".imports li").length === 1`)
	testkit.Wait(t, patience, "the uploaded file to be removed", func() bool {
		left, err := os.ReadDir(filepath.Join(m.Dir, "data", "uploads"))
		return err == nil && len(left) == 0
	})
	o.Sees("No images yet")
}
