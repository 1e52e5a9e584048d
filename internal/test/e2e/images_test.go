package e2e

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/internal/test/diskfile"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A guestDisk is a disk to pack into image files, and the text that it prints on its console when it has booted.
type guestDisk struct {
	name, path, up string
	instanceType   string
}

// guestDisks returns the tiny guest, or the guests that MICA_IMAGE_GUESTS names: tiny, Debian releases, or files with a
// Debian disk.
func guestDisks(t *testing.T) (disks []guestDisk) {
	for _, name := range strings.Fields(cmp.Or(os.Getenv("MICA_IMAGE_GUESTS"), "tiny")) {
		path := name
		switch {
		case name == "tiny":
			disks = append(disks, guestDisk{name, guestimg.Tiny(t), "MICA-TINY: ready", "t3.micro"})
			continue
		case !filepath.IsAbs(name):
			path = filepath.Join(t.TempDir(), name+".qcow2")
			require.NoError(t, deploy.BuildImage(t.Context(), deploy.Image{Name: "debian", Suite: name}, path, os.Stderr))
		}
		name = strings.TrimSuffix(filepath.Base(name), ".qcow2")
		disks = append(disks, guestDisk{name, path, `Cloud-init v\. .* finished`, "t3.small"})
	}
	return disks
}

// starts boots one guest of an image with BIOS, and another with UEFI from a second image of the same disk. It returns
// both.
func (m *Mica) starts(ami string, d guestDisk) (guests []string) {
	m.t.Helper()
	var described struct {
		Images []struct {
			BlockDeviceMappings []struct{ Ebs struct{ SnapshotId string } }
		}
	}
	m.MustAWS(&described, "ec2", "describe-images", "--image-ids", ami)
	var uefi struct{ ImageId string }
	m.MustAWS(&uefi, "ec2", "register-image", "--name", ami+"-uefi", "--boot-mode", "uefi", "--root-device-name", "/dev/xvda",
		"--block-device-mappings", "DeviceName=/dev/xvda,Ebs={SnapshotId="+described.Images[0].BlockDeviceMappings[0].Ebs.SnapshotId+"}")
	for _, image := range []string{ami, uefi.ImageId} {
		guests = append(guests, m.Run("--image-id", image, "--instance-type", d.instanceType))
	}
	return guests
}

// TestImageFormats imports a real disk in the common formats, from a file and from a URL whose first download is
// interrupted. Each result is compared with the disk bit for bit, and booted with BIOS and with UEFI. Each format and
// each packing is tried once. MICA_IMAGE_ALL=1 tries all combinations.
//
//testrun:covers cmd/mica/cli/image internal/net/upload internal/test/diskfile
func TestImageFormats(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	testkit.NeedProgram(t, "qemu-img", "xz", "bzip2")
	m, _ := ownLibvirtd(t)
	disks, all := guestDisks(t), os.Getenv("MICA_IMAGE_ALL") != ""
	dir, err := os.MkdirTemp("/var/tmp", "mt-images-") // gigabytes, with Debian
	require.NoError(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	site := &breaking{files: http.Dir(dir), broke: map[string]bool{}}
	web := httptest.NewServer(site)
	defer web.Close()

	for _, d := range disks {
		var guests []string
		same := map[string]bool{} // digests of images that have the disk's content
		for i, f := range diskfile.Formats {
			file, err := f.Make(d.path, "qcow2", dir)
			require.NoError(t, err)
			for j, p := range diskfile.Packings {
				if !all && j != 0 && j != i+1 {
					continue
				}
				packed, err := p.Pack(file)
				require.NoError(t, err)
				name := strings.NewReplacer(",", "", " ", "-").Replace(d.name + "-" + f.Name + string(p))
				byFile := strings.TrimSpace(m.CLI("image", "import", packed, "--name", name))
				byURL := strings.TrimSpace(m.CLI("image", "import", web.URL+"/"+filepath.Base(packed), "--name", name+"-by-url", "--sha256", digestOf(t, packed)))
				a, b := m.image(byFile), m.image(byURL)
				if a.Digest == "" || a.Digest != b.Digest {
					t.Errorf("%s: %s from the file, %s from the URL", name, a.Digest, b.Digest)
				}
				if site.brokeOff() != 1 {
					t.Errorf("%s: the download did not break off", name)
				}
				if !same[a.Digest] {
					m.compare(d.path, a.Digest)
					same[a.Digest] = true
				}
				if guests == nil {
					guests = m.starts(byURL, d)
				}
				t.Logf("%s: %s%s", d.name, f.Name, p)
				if packed != file {
					os.Remove(packed)
				}
			}
			os.Remove(file)
		}
		t.Logf("%s: %d different files, all with the disk's content", d.name, len(same))
		for i, id := range guests {
			m.WaitConsole(id, d.up, 8*patience)
			t.Logf("%s: up by %s", d.name, []string{"a BIOS", "UEFI"}[i])
			m.MustAWS(nil, "ec2", "terminate-instances", "--instance-ids", id)
		}
	}
}

// compare fails unless an image has the content of a disk. Some formats round up to whole cylinders, so the image may
// be longer, but the rest must be empty.
func (m *Mica) compare(disk, digest string) {
	m.t.Helper()
	image := filepath.Join(m.Dir, "data", "images", digest+".qcow2")
	if out, err := exec.Command("qemu-img", "compare", "-f", "qcow2", "-F", "qcow2", disk, image).CombinedOutput(); err != nil {
		m.t.Fatalf("qemu-img compare %s %s: %v: %s", disk, image, err, out)
	}
}

// image returns an image's row.
func (m *Mica) image(id string) model.Image {
	m.t.Helper()
	b, err := m.Admin("/v1/images")
	var all []model.Image
	if err == nil {
		err = json.Unmarshal(b, &all)
	}
	require.NoError(m.t, err)
	for _, i := range all {
		if i.ID == id {
			return i
		}
	}
	return model.Image{}
}

func digestOf(t *testing.T, file string) string {
	t.Helper()
	f, err := os.Open(file)
	require.NoError(t, err)
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}

// breaking is a web server that interrupts each file's first download halfway.
type breaking struct {
	files  http.Dir
	mu     sync.Mutex
	broke  map[string]bool
	lately int // downloads interrupted since brokeOff was called
}

// brokeOff returns how many downloads were interrupted since its last call.
func (s *breaking) brokeOff() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n, s.lately = s.lately, 0
	return n
}

func (s *breaking) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f, err := s.files.Open(r.URL.Path)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	defer f.Close()
	stat, err := f.Stat()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	key := r.URL.Path + stat.ModTime().String()
	s.mu.Lock()
	first := !s.broke[key]
	s.broke[key] = true
	if first {
		s.lately++
	}
	s.mu.Unlock()
	if first {
		w.Header().Set("Content-Length", fmt.Sprint(stat.Size()))
		w.Header().Set("Last-Modified", stat.ModTime().UTC().Format(http.TimeFormat))
		_, _ = io.CopyN(w, f, stat.Size()/2)
		panic(http.ErrAbortHandler)
	}
	http.ServeContent(w, r, "", stat.ModTime(), f)
}

// TestImageGet downloads an image from a site with the layout of a distribution's site.
//
//testrun:covers cmd/mica/cli/ami cmd/mica/cli/image internal/guest/catalog internal/net/download
//testrun:covers internal/net/redirect
func TestImageGet(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m, _ := ownLibvirtd(t)
	dir := t.TempDir()
	const file = "debian-12-genericcloud-amd64.qcow2"
	if out, err := exec.Command("cp", guestimg.Tiny(t), filepath.Join(dir, file)).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	out, err := exec.Command("sh", "-c", `cd "$0" && sha512sum * > SHA512SUMS`, dir).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	web := httptest.NewServer(&breaking{files: http.Dir(dir), broke: map[string]bool{"/SHA512SUMS" + modTime(t, filepath.Join(dir, "SHA512SUMS")).String(): true}})
	defer web.Close()
	catalog := filepath.Join(t.TempDir(), "images.yaml")
	entry := "images:\n- {name: debian/12, title: Debian, user: debian, url: '" + web.URL + "/" + file + "', checksums: SHA512SUMS}\n"
	require.NoError(t, os.WriteFile(catalog, []byte(entry), 0o600))
	ami := strings.TrimSpace(m.CLI("image", "get", "debian/12", "--catalog", catalog))
	if again := strings.TrimSpace(m.CLI("image", "get", "debian/12", "--catalog", catalog)); again != ami || m.image(ami).Name != "debian-12" {
		t.Errorf("got %s, then %s: %+v", ami, again, m.image(ami))
	}
	id := m.Run("--image-id", ami, "--instance-type", "t3.nano")
	m.WaitConsole(id, "MICA-TINY: ready", patience)
}

func modTime(t *testing.T, file string) time.Time {
	t.Helper()
	stat, err := os.Stat(file)
	require.NoError(t, err)
	return stat.ModTime()
}
