package e2e

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// savedType has one vCPU, because an emulated guest with several can hang (docs/reference/limits.md).
const savedType = "t2.micro"

// savedDebian is a Mica whose Debian guests skip most of their boot. They resume from a fast launch template, which is made once
// for each machine. cloud-init still runs their user data. Use it for tests that need a distribution but are not about its boot.
type savedDebian struct {
	*Mica
	ami   string
	cache string
}

// withSavedDebian is like real, but starts from a copy of the cached data directory that has the template.
func withSavedDebian(t *testing.T, flags ...string) savedDebian {
	t.Helper()
	opt := realOptions(t, flags...)
	saved := cachedDebianCloud(t)
	opt.BeforeUp = func(data string) {
		runProgram(t, "cp", "-a", filepath.Join(saved, "data"), filepath.Join(saved, "data.key"), filepath.Dir(data))

		// An overlay names its image by an absolute path.
		images, _ := filepath.Glob(filepath.Join(data, "images", "*.qcow2"))
		overlays, _ := filepath.Glob(filepath.Join(data, "volumes", "*.qcow2"))
		if len(images) != 1 || len(overlays) != 1 {
			t.Fatalf("%s is damaged; remove it", saved)
		}
		runProgram(t, "qemu-img", "rebase", "-u", "-F", "qcow2", "-b", images[0], overlays[0])
	}

	m := Start(t, opt)
	return savedDebian{m, member(m.must("DescribeFastLaunchImages"), "imageId"), saved}
}

// run launches a guest. If the host cannot use the template, for example on another processor, the next test saves a new one.
func (s savedDebian) run(args ...string) (id string) {
	s.t.Helper()
	id = s.Run(append([]string{"--image-id", s.ami, "--instance-type", savedType}, args...)...)
	if s.WaitConsole(id, "mica-fast-launch: this is|Linux version", patience)[0] == "Linux version" {
		s.t.Logf("the guest has booted, so %s is outdated:\n%s", s.cache, s.CLI("explain", "instance", id))
		runProgram(s.t, "rm", "-rf", s.cache)
	}
	return id
}

// cachedDebianCloud returns a directory with the data and the key file of a stopped Mica that has the Debian image and its template.
func cachedDebianCloud(t *testing.T) string {
	t.Helper()
	image, err := os.Stat(guestimg.Debian(t))
	cache, cacheErr := harness.CacheDir()
	if err = errors.Join(err, cacheErr); err != nil {
		t.Fatal(err)
	}
	inputs := fmt.Sprintln(image.ModTime(), store.Schema, savedType, guestimg.Accel(t), runProgram(t, "qemu-system-x86_64", "--version"))
	saved := filepath.Join(cache, fmt.Sprintf("saved-debian-%.8x", sha256.Sum256([]byte(inputs))))

	if !hasKeyFile(saved) && !t.Run("save a boot", func(t *testing.T) { saveDebianCloud(t, saved) }) {
		t.FailNow()
	}
	return saved
}

func hasKeyFile(saved string) bool {
	_, err := os.Stat(filepath.Join(saved, "data.key"))
	return err == nil
}

func saveDebianCloud(t *testing.T, saved string) {
	m := real(t) // waits while another process uses this prefix to save the same boot
	if hasKeyFile(saved) {
		return
	}
	outdated, _ := filepath.Glob(filepath.Join(filepath.Dir(saved), "saved-debian-*"))
	for _, dir := range outdated {
		require.NoError(t, os.RemoveAll(dir))
	}

	m.must("CreateLaunchTemplate", "LaunchTemplateName", "saved", "LaunchTemplateData.InstanceType", savedType)
	m.must("EnableFastLaunch", "ImageId", m.ImportDebian(), "LaunchTemplate.LaunchTemplateName", "saved", "LaunchTemplate.Version", "1")
	testkit.Wait(t, 2*patience, "the template", func() bool { return !strings.Contains(m.must("DescribeFastLaunchImages"), "<state>enabling<") })
	if out := m.must("DescribeFastLaunchImages"); !strings.Contains(out, "<state>enabled<") {
		t.Fatalf("the template has failed: %s", out)
	}
	m.Stop()

	runProgram(t, "mkdir", saved+".new")
	runProgram(t, "cp", "-a", filepath.Join(m.Dir, "data"), filepath.Join(m.Dir, "data.key"), saved+".new")
	runProgram(t, "sync", "--file-system", saved+".new")
	require.NoError(t, os.Rename(saved+".new", saved))
}

func runProgram(t testing.TB, name string, args ...string) string {
	t.Helper()
	out, err := exec.Command(name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}
