package e2e

import (
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// imageSites are two clouds, and a laptop whose link to the second can fail.
type imageSites struct {
	t            *testing.T
	home, office *Mica
	laptop       string // its home directory

	blocks atomic.Int64 // that have reached the office
	// fault may answer a block instead of the office. It gets the block's index.
	fault atomic.Pointer[func(w http.ResponseWriter, index int) (answered bool)]
}

func newImageSites(t *testing.T) *imageSites {
	s := &imageSites{t: t, home: real(t), office: real(t), laptop: t.TempDir()}
	office := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.office.HTTP})
	office.ErrorLog = log.New(io.Discard, "", 0) // the command cancels requests after a failure
	link := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var index int
		if _, block, isBlock := strings.Cut(r.URL.Path, "/blocks/"); isBlock {
			_, _ = fmt.Sscan(block, &index)
			if fault := s.fault.Load(); fault != nil && (*fault)(w, index) {
				return
			}
			s.blocks.Add(1)
		}
		office.ServeHTTP(w, r)
	}))
	t.Cleanup(link.Close)

	require.NoError(t, os.Mkdir(filepath.Join(s.laptop, ".aws"), 0o700))
	writePrivateFile(t, filepath.Join(s.laptop, ".aws", "config"),
		fmt.Appendf(nil, "[profile office]\nendpoint_url = %s\nregion = %s\n", link.URL, Region))
	writePrivateFile(t, filepath.Join(s.laptop, ".aws", "credentials"),
		fmt.Appendf(nil, "[office]\naws_access_key_id = %s\naws_secret_access_key = %s\n", AccessKey, SecretKey))
	return s
}

// copy runs the command. The environment names the home, and must not redirect the requests for the office.
func (s *imageSites) copy(args ...string) (string, error) {
	cmd := s.home.command(s.t.Context(), "image", append([]string{"copy", "--to-profile", "office"}, args...)...)
	cmd.Env = append(s.home.Env(), "HOME="+s.laptop, "AWS_CONFIG_FILE=", "AWS_SHARED_CREDENTIALS_FILE=")
	s.blocks.Store(0)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// mustCopy returns the ID of the copy, and all that the command has printed.
func (s *imageSites) mustCopy(args ...string) (id, out string) {
	s.t.Helper()
	out, err := s.copy(args...)
	if err != nil {
		s.t.Fatalf("mica image copy %v: %v\n%s", args, err, out)
	}
	words := strings.Fields(out)
	return words[len(words)-1], out
}

func (s *imageSites) mustFail(says string, args ...string) {
	s.t.Helper()
	if out, err := s.copy(args...); err == nil || !strings.Contains(out, says) {
		s.t.Fatalf("mica image copy %v should fail with %q: %v\n%s", args, says, err, out)
	}
}

// wantNoLeftovers checks that all snapshots at the office belong to images, and that the home has nothing temporary.
func (s *imageSites) wantNoLeftovers() {
	s.t.Helper()
	used := s.office.made("Images[].BlockDeviceMappings[].Ebs.SnapshotId", "describe-images", "--owners", "self")
	for _, id := range strings.Fields(s.office.made("Snapshots[].SnapshotId", "describe-snapshots", "--owner-ids", "self")) {
		if !strings.Contains(used, id) {
			s.t.Errorf("the office has the stray snapshot %s", id)
		}
	}

	if left := s.office.made("Tags[].Key", "describe-tags", "--filters", "Name=key,Values=mica:copy-*"); left != "" {
		s.t.Errorf("the office has the tags %s", left)
	}
	testkit.Wait(s.t, patience, "the home's temporary resources to go", func() bool {
		return s.home.made("Tags[].ResourceId", "describe-tags", "--filters", "Name=key,Values=mica:read-for") == ""
	})
}

// wantSameSettings compares all of two images' descriptions that does not name a resource.
func (s *imageSites) wantSameSettings(original, copied string) {
	s.t.Helper()
	const query = "Images[0].[Architecture, BootMode, TpmSupport, ImdsSupport, Platform, Description, RootDeviceName, " +
		"Tags[?Key=='team'].Value | [0], BlockDeviceMappings[].[DeviceName, Ebs.VolumeSize, Ebs.VolumeType, Ebs.Throughput, Ebs.Encrypted, Ebs.DeleteOnTermination]]"
	describe := func(m *Mica, id string) string {
		return m.made(query, "describe-images", "--image-ids", id) +
			m.made("UefiData.Value", "describe-image-attribute", "--attribute", "uefiData", "--image-id", id)
	}
	if want, got := describe(s.home, original), describe(s.office, copied); got != want {
		s.t.Errorf("the copy is\n%s\nand the original is\n%s", got, want)
	}
}

// dropFrom breaks the connection of each block from an index on.
func (s *imageSites) dropFrom(first int) {
	s.fault.Store(new(func(_ http.ResponseWriter, index int) bool {
		if index >= first {
			panic(http.ErrAbortHandler)
		}
		return false
	}))
}

// TestImageCopyBetweenClouds boots a guest in the second cloud from an image that has crossed a failing link.
//
//testrun:takes 4m
//testrun:covers cmd/mica/cli/image controlplane/services/ebsdirect
func TestImageCopyBetweenClouds(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	s := newImageSites(t)
	home, office := s.home, s.office

	// The data disk gets 120 blocks with data, and 10 of zeros. A checkpoint follows the first 100.
	base := strings.TrimSpace(home.CLI("image", "import", guestimg.Tiny(t), "--name", "base", "--root-size", "1", "--boot-mode", "uefi", "--tpm", "v2.0"))
	id := home.Run("--image-id", base, "--instance-type", "t3.nano",
		"--block-device-mappings", "DeviceName=/dev/sdf,Ebs={VolumeSize=1,VolumeType=gp2,Encrypted=true}")
	checksums := func(m *Mica, id, before string) string {
		m.WaitConsole(id, "MICA-TINY: ready", patience)
		mark := rand.Text()
		m.console(t, id, before+"echo "+mark+" $(md5sum /disk/f; head -c 70000000 /dev/vdb | md5sum; sync) end$?\n")
		return m.WaitConsole(id, mark+` ([^$]*?)end\d`, patience)[1]
	}
	want := checksums(home, id, "head -c 700000 /dev/urandom > /disk/f; "+
		"(for n in $(seq 90); do cat /disk/f; done | head -c 62914560; head -c 5242880 /dev/zero) > /dev/vdb; ")

	image := home.made("ImageId", "create-image", "--instance-id", id, "--name", "web", "--description", "Our server", "--no-reboot",
		"--tag-specifications", "ResourceType=image,Tags=[{Key=team,Value=a}]", "ResourceType=snapshot,Tags=[{Key=team,Value=b}]")
	testkit.Wait(t, patience, "the image", func() bool {
		return home.made("Images[0].State", "describe-images", "--image-ids", image) == "available"
	})

	// A refusal leaves nothing.
	s.fault.Store(new(func(w http.ResponseWriter, index int) bool {
		if index == 110 {
			http.Error(w, "the proxy forbids it", http.StatusForbidden)
		}
		return index == 110
	}))
	s.mustFail("the proxy forbids it", "web")
	s.wantNoLeftovers()

	// A link that stays down leaves a copy that --abort deletes.
	s.dropFrom(110)
	s.mustFail("run the same command again", "web", "--patience", "0s")
	s.mustCopy("web", "--abort")
	s.wantNoLeftovers()

	// The destination notices if the blocks do not add up.
	s.mustFail("run the same command again", "web", "--patience", "0s")
	s.skipBlock()
	s.fault.Store(nil)
	s.mustFail("has failed", "web")
	s.wantNoLeftovers()

	// The last run continues at the checkpoint, and outlasts three more broken connections.
	s.dropFrom(110)
	s.mustFail("run the same command again", "web", "--patience", "0s")
	var broken atomic.Int64
	s.fault.Store(new(func(_ http.ResponseWriter, index int) bool {
		if index == 115 && broken.Add(1) <= 3 {
			panic(http.ErrAbortHandler)
		}
		return false
	}))
	copied, out := s.mustCopy("web")
	if sent := s.blocks.Load(); sent != 20 || !strings.Contains(out, "answers again") {
		t.Errorf("the last run has sent %d blocks instead of 20:\n%s", sent, out)
	}
	if again, _ := s.mustCopy("web"); again != copied || s.blocks.Load() != 0 {
		t.Errorf("another run has created %s with %d blocks", again, s.blocks.Load())
	}
	s.wantNoLeftovers()
	s.wantSameSettings(image, copied)
	if tags := office.made("Snapshots[].Tags[].Value", "describe-snapshots", "--owner-ids", "self"); tags != "b\tb" {
		t.Errorf("the snapshots have the tags %q", tags)
	}

	home.Kill()
	if got := checksums(office, office.Run("--image-id", copied, "--instance-type", "t3.nano"), ""); got != want {
		t.Errorf("the guest at the office has %q, want %q", got, want)
	}
	home.Up()

	s.copyImportedFiles()
}

// skipBlock moves the checkpoint of the unfinished snapshot past a block whose digest it lacks.
func (s *imageSites) skipBlock() {
	id := s.office.made("Snapshots[0].SnapshotId", "describe-snapshots", "--filters", "Name=status,Values=pending")
	at := s.office.made("Tags[0].Value", "describe-tags", "--filters", "Name=resource-id,Values="+id, "Name=key,Values=mica:copy-sent")
	s.office.MustAWS(nil, "ec2", "create-tags", "--resources", id, "--tags", "Key=mica:copy-sent,Value="+strings.Replace(at, "100 100", "101 101", 1))
}

// copyImportedFiles copies the operator's images, which are files and not snapshots, with the settings that EC2 has no member for.
func (s *imageSites) copyImportedFiles() {
	t, home := s.t, s.home
	key := s.office.MustAWS(nil, "kms", "create-key", "--query", "KeyMetadata.Arn", "--output", "text")
	key = strings.TrimSpace(key)

	home.CLI("image", "import", guestimg.Tiny(t), "--name", "secure", "--boot-mode", "uefi", "--secure-boot", "--platform", "windows")
	s.mustFail("already has an image named", "secure", "--name", "web")
	secure, _ := s.mustCopy("secure", "--kms-key", key)
	shown := s.office.CLI("image", "show", secure, "--json")
	if !strings.Contains(shown, `"platform": "windows"`) || !strings.Contains(s.office.CLI("image", "list", "--json"), `"SecureBoot": true`) {
		t.Errorf("the copy lacks its platform or Secure Boot:\n%s", shown)
	}
	snapshot := s.office.made("Images[0].BlockDeviceMappings[0].Ebs.SnapshotId", "describe-images", "--image-ids", secure)
	if got := s.office.made("Snapshots[0].KmsKeyId", "describe-snapshots", "--snapshot-ids", snapshot); got != key {
		t.Errorf("the copy has the key %q", got)
	}

	iso := strings.TrimSpace(home.CLI("image", "import", guestimg.InstallerISO(t), "--name", "installer"))
	copied, _ := s.mustCopy("installer")
	s.wantSameSettings(iso, copied)

	home.ImportTiny()
	tiny, _ := s.mustCopy("tiny")
	s.office.WaitConsole(s.office.Run("--image-id", tiny, "--instance-type", "t3.nano"), "MICA-TINY: ready", patience)
	s.wantNoLeftovers()
}
