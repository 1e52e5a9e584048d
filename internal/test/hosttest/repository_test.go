package hosttest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// unnumberedCommit is the last release without a version number.
const unnumberedCommit = "a8b884d0"

// The versions in the repository. Both are built from the current source.
const (
	firstRelease  = "1.0.0"
	secondRelease = "1.1.0"
)

// TestRepository follows a host from a package without a version number through two releases in an apt repository.
//
//testrun:takes 12m
//testrun:covers deploy/packaging internal/upkeep/aptrepo
func TestRepository(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "host")
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install_old", h.installUnnumbered},
		{"start", h.startService},
		{"launch", h.launch},
		{"publish", h.publishReleases},
		{"changed_package", h.refuseChangedPackage},
		{"apt_upgrade", h.upgradeWithApt},
		{"hold", h.holdInCluster},
		{"cluster_upgrade", h.upgradeToVersion},
		{"reinstall", h.reinstallFromRepository},
		{"fresh_install", h.installFromRepository},
	})
}

// installUnnumbered installs the package that the old commit's own scripts build.
func (h *host) installUnnumbered(t *testing.T) {
	program, err := harness.Released(t.Context(), unnumberedCommit)
	check(t, err)

	pack := exec.Command("sh", "-ec", `git clone -q --shared --no-checkout ../../.. "$SOURCE"
		cd "$SOURCE"
		git checkout -q "$COMMIT"
		go mod download # for the licences, because the program may come from the cache
		deploy/build-deb.sh "$PROGRAM" dist "$(deploy/version.sh)"
		mv dist/*.deb "$PACKAGE"`)
	pack.Env = append(os.Environ(), "MICA_DEB_COMPRESSION=none", "SOURCE="+t.TempDir(), "COMMIT="+unnumberedCommit,
		"PROGRAM="+program, "PACKAGE="+h.path(sharedDir, "old.deb"))
	local(t, pack)

	// Mica's measurement would reject the emulated KVM as too slow.
	h.run(t, `%s; dpkg -i /mnt/old.deb
		printf '%%s\n' 'accel: kvm' 'region: [%s]' 'zones: [a]' 'root-access-key: %s' 'root-secret-key: %s' \
			'instance-types: /srv/types.yaml' >> /etc/mica/mica.yaml
		echo '%s' > /srv/types.yaml`, mountShared, region, accessKey, secretKey, instanceTypes)
	t.Log(h.run(t, "dpkg-query -W mica"))
}

// publishReleases saves the repository as it is after each release, so that later steps need no key.
func (h *host) publishReleases(t *testing.T) {
	upkeeptest.UseOwnGPG(t)
	repo := upkeeptest.Repository{Dir: t.TempDir(), URL: "file:/mnt/repository", Key: upkeeptest.NewKey(t, "test key")}
	t.Setenv("MICA_DEB_COMPRESSION", "none")

	for _, version := range []string{firstRelease, secondRelease} {
		dir := t.TempDir()
		program := filepath.Join(dir, "mica")
		check(t, harness.BuildVersion(t.Context(), program, version))
		local(t, exec.Command("../../../deploy/packaging/build-deb.sh", program, dir, version))

		// No machine needs the package for arm64, so the upgrade must work without it.
		repo.Publish(t, filepath.Join(dir, "mica_"+version+"_amd64.deb"), upkeeptest.BuildFor(t, "arm64", version, "/bin/true"))
		local(t, exec.Command("cp", "-aT", repo.Dir, h.path("repository-"+version)))
	}
}

// serveRelease shows the host the repository as it was after a release.
func (h *host) serveRelease(t *testing.T, version string) {
	t.Helper()
	local(t, exec.Command("cp", "-RT", h.path("repository-"+version), h.path(sharedDir, "repository")))
}

func (h *host) refuseChangedPackage(t *testing.T) {
	h.serveRelease(t, firstRelease)
	t.Log(h.run(t, "dpkg -i /mnt/repository/mica-archive-keyring.deb; apt-get update --error-on=any"))
	before := h.run(t, "dpkg-query -W mica")

	upkeeptest.Corrupt(t, h.path(sharedDir, "repository/pool/mica_"+firstRelease+"_amd64.deb"))
	out, err := h.try("apt-get --yes upgrade")
	if err == nil || !strings.Contains(out, "Hash Sum mismatch") {
		t.Fatalf("apt did not refuse a changed package: %v\n%s", err, out)
	}
	expect(t, "the package", h.run(t, "dpkg-query -W mica"), before)
}

// upgradeWithApt upgrades a single machine, which has no hold.
func (h *host) upgradeWithApt(t *testing.T) {
	h.serveRelease(t, firstRelease)
	h.upgradeBesideGuest(t, firstRelease, "apt-get --yes -o Dpkg::Options::=--force-confold upgrade")
	h.run(t, "test ! -e /etc/apt/preferences.d/mica-cluster")
}

func (h *host) holdInCluster(t *testing.T) {
	h.serveRelease(t, secondRelease)
	h.run(t, "mica token create --role agent --cluster-listen 10.0.2.15")

	t.Log(h.run(t, "apt-get update --error-on=any; apt-get --yes upgrade; apt-get --yes dist-upgrade"))
	if policy := h.run(t, "apt-cache policy mica"); !strings.Contains(policy, secondRelease) {
		t.Errorf("apt does not know the next release:\n%s", policy)
	}
	h.expectRelease(t, firstRelease)
}

func (h *host) upgradeToVersion(t *testing.T) {
	h.upgradeBesideGuest(t, secondRelease, "mica cluster upgrade --to "+secondRelease)

	if out := h.run(t, "mica cluster upgrade --to latest"); !strings.Contains(out, "There is nothing to install.") {
		t.Errorf("a second upgrade says:\n%s", out)
	}
	h.run(t, "test -e /etc/apt/preferences.d/mica-cluster")
}

// upgradeBesideGuest checks that a command brings the service to a release, and that the guest keeps running.
func (h *host) upgradeBesideGuest(t *testing.T, version, command string) {
	t.Helper()
	qemu, boots := h.qemuPID(t), h.bootCount(t)
	t.Log(h.run(t, "%s", command))

	h.expectRelease(t, version)
	h.awaitGuest(t)
	expect(t, "QEMU's process", h.qemuPID(t), qemu)
	expect(t, "the guest's boots", h.bootCount(t), boots)
}

// expectRelease checks the versions of the package and of the program that the service runs.
func (h *host) expectRelease(t *testing.T, version string) {
	t.Helper()
	expect(t, "the package", h.run(t, "dpkg-query -W -f '${Version} ${Status}' mica"), version+" install ok installed")
	expect(t, "the service's program", h.run(t, "/proc/%s/exe version", h.unitProperty(t, "MainPID")), "mica version "+version)
}

// reinstallFromRepository checks that the hold ends with the package.
func (h *host) reinstallFromRepository(t *testing.T) {
	h.terminate(t)
	h.run(t, "apt-get --yes remove mica; test ! -e /etc/apt/preferences.d/mica-cluster; apt-get --yes install mica")
}

func (h *host) installFromRepository(t *testing.T) {
	h.removeMica(t)

	t.Log(h.run(t, "apt-get --yes install mica"))
	expect(t, "the program", h.run(t, "mica version"), "mica version "+secondRelease)
	expect(t, "the service after a fresh install", h.unitProperty(t, "ActiveState"), "inactive")
}
