package deploy

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// refused checks that a command fails with a message.
func refused(t *testing.T, want, name string, args ...string) {
	t.Helper()
	if out, err := exec.Command(name, args...).CombinedOutput(); err == nil || !strings.Contains(string(out), want) {
		t.Errorf("%s %s: want an error with %q, got %v:\n%s", name, strings.Join(args, " "), want, err, out)
	}
}

func refusedToPublish(t *testing.T, want string, repo upkeeptest.Repository, packages ...string) {
	t.Helper()
	if out, err := repo.TryPublish(t, packages...); err == nil || !strings.Contains(out, want) {
		t.Errorf("want an error with %q, got %v:\n%s", want, err, out)
	}
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func TestRepositoryKeepsAllVersions(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	publish := func(version string) {
		repo.Publish(t, upkeeptest.BuildFor(t, "amd64", version, "/bin/true"), upkeeptest.BuildFor(t, "arm64", version, "/bin/true"))
	}

	publish("1.0.0")
	root := upkeeptest.NewWithApt(t)
	root.AddRepository(t, repo)
	root.Write(t, "etc/apt/apt.conf.d/architectures", `APT::Architectures { "amd64"; "arm64"; };`)
	run(t, "apt-get", "update", "--error-on=any")
	run(t, "apt-get", "--yes", "install", "mica")
	keyring, firstIndex := readFile(t, repo.Path("mica-archive-keyring.deb")), readFile(t, repo.Path("dists/stable/InRelease"))

	publish("1.1.0")
	if readFile(t, repo.Path("mica-archive-keyring.deb")) != keyring {
		t.Error("the keyring package has changed, although the key and the address are the same")
	}
	run(t, "apt-get", "update", "--error-on=any")
	run(t, "apt-get", "--yes", "upgrade")
	if got := root.Version(t); got != "1.1.0 installed" {
		t.Errorf("after the upgrade, the package is %s", got)
	}
	for _, arch := range []string{"amd64", "arm64"} {
		if listed := run(t, "apt-cache", "madison", "mica:"+arch); !strings.Contains(listed, " 1.0.0 ") || !strings.Contains(listed, " 1.1.0 ") {
			t.Errorf("the versions for %s are:\n%s", arch, listed)
		}
	}

	// These are the manual's commands, for a user who has only the public key.
	upkeeptest.UseOwnGPG(t)
	run(t, "sh", "-ec", `cd "$0"
		gpg --import mica-archive-key.asc
		gpg --verify SHA256SUMS.asc SHA256SUMS
		sha256sum --check SHA256SUMS`, repo.Dir)

	// A machine or a cache can have the previous InRelease while the indexes are already new.
	require.NoError(t, os.WriteFile(repo.Path("dists/stable/InRelease"), []byte(firstIndex), 0o644))
	upkeeptest.NewWithApt(t).AddRepository(t, repo)
	run(t, "apt-get", "update", "--error-on=any")
}

func TestAptRefusesAChangedRepository(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	repo.Publish(t, upkeeptest.Build(t, "1.0.0", "/bin/true"))
	upkeeptest.NewWithApt(t).AddRepository(t, repo)

	index := repo.Path("dists/stable/InRelease")
	signed := readFile(t, index)
	require.NoError(t, os.WriteFile(index, []byte(strings.Replace(signed, "Label: Mica", "Label: Other", 1)), 0o644))
	refused(t, "is not signed", "apt-get", "update")
	require.NoError(t, os.WriteFile(index, []byte(signed), 0o644))

	// The list of packages exists in several forms, and apt may try all of them.
	corruptLists := func() {
		require.NoError(t, filepath.WalkDir(repo.Path("dists/stable/main"), func(path string, d fs.DirEntry, err error) error {
			if err == nil && d.Type().IsRegular() {
				upkeeptest.Corrupt(t, path)
			}
			return err
		}))
	}
	corruptLists()
	refused(t, "Hash Sum mismatch", "apt-get", "update")
	corruptLists()

	run(t, "apt-get", "update", "--error-on=any")
	upkeeptest.Corrupt(t, repo.Path("pool/mica_1.0.0_"+runtime.GOARCH+".deb"))
	refused(t, "Hash Sum mismatch", "apt-get", "--yes", "install", "mica")
}

func TestRefusedPublicationChangesNothing(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	first, second := upkeeptest.Build(t, "1.0.0", "/bin/true"), upkeeptest.Build(t, "1.1.0", "/bin/true")
	repo.Publish(t, first)
	repo.Publish(t, first) // the same file is no change
	contents := func() string { return run(t, "sh", "-c", `find "$0" -type f -exec sha256sum {} + | sort`, repo.Dir) }
	before := contents()

	refusedToPublish(t, "needs a new version", *repo, second, upkeeptest.Build(t, "1.0.0", "/bin/false"))
	refusedToPublish(t, "needs a new version", *repo, second, upkeeptest.Build(t, "1.1.0", "/bin/false"))
	refusedToPublish(t, "run make release first", *repo, second, "missing.deb")

	upkeeptest.NewKey(t, "second test key")
	for want, wrong := range map[string]upkeeptest.Repository{
		"usage:":                {URL: repo.URL},
		"URL must begin":        {Key: repo.Key, URL: "localhost/mica"},
		`"missing" names 0`:     {Key: "missing", URL: repo.URL},
		`"test key" names 2`:    {Key: "test key", URL: repo.URL},
		"machines do not trust": {Key: "second", URL: repo.URL},
		`"unknown" names 0`:     {Key: repo.Key, URL: repo.URL, NextKey: "unknown"},
		`"test" names 2`:        {Key: repo.Key, URL: repo.URL, NextKey: "test"},
	} {
		wrong.Dir = repo.Dir
		refusedToPublish(t, want, wrong, second)
	}

	if after := contents(); after != before {
		t.Errorf("the repository was:\n%s\nand is:\n%s", before, after)
	}
}

func TestKeyRotation(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	oldKey, newKey := repo.Key, upkeeptest.NewKey(t, "next key")
	repo.Publish(t, upkeeptest.Build(t, "1.0.0", "/bin/true"))

	late := upkeeptest.NewWithApt(t)
	late.AddRepository(t, repo)
	root := upkeeptest.NewWithApt(t)
	root.AddRepository(t, repo)
	upgrade := func() {
		t.Helper()
		run(t, "apt-get", "update", "--error-on=any")
		run(t, "apt-get", "--yes", "upgrade")
	}

	repo.NextKey = newKey
	repo.Publish(t)
	upgrade()

	repo.Key, repo.NextKey = newKey, ""
	repo.Publish(t)
	upgrade()
	keys := run(t, "gpg", "--show-keys", "--with-colons", root.Path("usr/share/keyrings/mica-archive-keyring.gpg"))
	if strings.Contains(keys, oldKey) || !strings.Contains(keys, newKey) {
		t.Errorf("the machine must trust only %s, but has:\n%s", newKey, keys)
	}

	// A machine that has missed the announcement needs the keyring package again.
	t.Setenv("APT_CONFIG", late.Path("apt.conf"))
	refused(t, "is not signed", "apt-get", "update")
	late.AddRepository(t, repo)
	run(t, "apt-get", "update", "--error-on=any")

	// A lost key cannot announce its successor.
	require.NoError(t, os.Remove(repo.Path("mica-archive-keyring.deb")))
	repo.Key = upkeeptest.NewKey(t, "third key")
	repo.Publish(t)
	refused(t, "signature verification", "apt-get", "update", "--error-on=any")
	late.AddRepository(t, repo)
	run(t, "apt-get", "update", "--error-on=any")
}
