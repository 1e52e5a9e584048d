package aptrepo

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
}

func TestIsVersion(t *testing.T) {
	for text, want := range map[string]bool{
		"latest": true, "1.0.0": true, "v1.0.0": true, "1.0.0+20270108103500.7.g6be4c6869": true,
		"": false, "1.0.0.deb": false, "mica_1.0.0_amd64.deb": false, "./1.0.0": false, "-o": false,
	} {
		if got := IsVersion(text); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

func TestCompare(t *testing.T) {
	ascending := []string{"", "0.0.20270101000000.7+ga8b884d0", "1.0.0", "1.0.0+20270108103500.7.g6be4c6869", "1.9.0", "1.10.0"}
	for i := range len(ascending) - 1 {
		if Compare(ascending[i], ascending[i+1]) >= 0 {
			t.Errorf("%q is not below %q", ascending[i], ascending[i+1])
		}
	}
}

func TestFindAndDownload(t *testing.T) {
	const newest = "1.10.0+20270108103500.7.g6be4c6869"
	repo := upkeeptest.NewRepository(t)
	for _, arch := range []string{"amd64", "arm64"} {
		repo.Publish(t, upkeeptest.BuildFor(t, arch, "1.9.0", "/bin/true"), upkeeptest.BuildFor(t, arch, newest, "/bin/true"))
	}

	// Neither the hold nor the settings for the machine's other sources may affect the index.
	root := upkeeptest.NewWithApt(t)
	root.AddRepository(t, repo)
	root.Write(t, "etc/apt/sources.list.d/other.list", "deb file:/missing trixie main\n")
	root.Write(t, "etc/apt/apt.conf.d/local", `APT::Default-Release "trixie"; APT::Update::Post-Invoke { "false"; };`)
	require.NoError(t, Hold(true))

	index, err := Open(t.Context())
	require.NoError(t, err)
	defer index.Close()

	for wanted, version := range map[string]string{"1.9.0": "1.9.0", "v1.9.0": "1.9.0", Latest: newest} {
		found, err := index.Find(wanted)
		require.NoError(t, err)

		var got []string
		for _, p := range found {
			path, err := index.Download(t.Context(), p)
			require.NoError(t, err)
			file, err := upkeep.Inspect(t.Context(), path)
			require.NoError(t, err)
			got = append(got, file.Version+" "+file.Arch)
		}
		slices.Sort(got)
		if want := []string{version + " amd64", version + " arm64"}; !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", wanted, got, want)
		}
	}

	_, err = index.Find("1.9")
	wantError(t, err, "no version 1.9; its newest are: "+newest+", 1.9.0")

	if lists, err := os.ReadDir(root.Path("var/lib/apt/lists")); err != nil || len(lists) > 0 {
		t.Errorf("the machine's own lists are %v, %v", lists, err)
	}
}

func TestErrors(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	root := upkeeptest.NewWithApt(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)

	_, err := Open(t.Context())
	wantError(t, err, "this machine has no repository")

	repo.Publish(t)
	root.AddRepository(t, repo)
	_, err = Open(t.Context())
	wantError(t, err, "the repository has no package of Mica")

	repo.Publish(t, upkeeptest.BuildFor(t, "amd64", "1.0.0", "/bin/true"))
	upkeeptest.Corrupt(t, repo.Path("pool/mica_1.0.0_amd64.deb"))
	index, err := Open(t.Context())
	require.NoError(t, err)
	found, err := index.Find(Latest)
	require.NoError(t, err)
	_, err = index.Download(t.Context(), found[0])
	wantError(t, err, "Hash Sum mismatch")
	index.Close()

	upkeeptest.Corrupt(t, repo.Path("dists/stable/InRelease"))
	_, err = Open(t.Context())
	wantError(t, err, "cannot read the repository")

	if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

// wantUpgrade checks whether apt's commands for all packages would replace Mica.
func wantUpgrade(t *testing.T, root upkeeptest.Root, want bool) {
	t.Helper()
	for _, command := range []string{"upgrade", "dist-upgrade"} {
		if out := root.Run(t, "apt-get", "--simulate", command); strings.Contains(out, "Inst mica ") != want {
			t.Errorf("want an upgrade: %v; apt-get %s says:\n%s", want, command, out)
		}
	}
}

func TestHold(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	repo.Publish(t, upkeeptest.Build(t, "1.0.0", "/bin/true"), upkeeptest.Build(t, "1.1.0", "/bin/true"), upkeeptest.Build(t, "2.0.0", "/bin/true"))
	root := upkeeptest.NewWithApt(t)
	root.AddRepository(t, repo)
	root.Run(t, "apt-get", "update")

	install := func(argument, want string) {
		t.Helper()
		root.Run(t, "apt-get", "--yes", "install", argument)
		if got := root.Version(t); got != want+" installed" {
			t.Fatalf("apt-get install %s gives %s, want %s", argument, got, want)
		}
	}

	require.NoError(t, Hold(true))
	install("mica", "2.0.0")
	root.Run(t, "apt-get", "--yes", "purge", "mica")

	// The operator can still name a version or a file, and the hold then applies to that version.
	install("mica=1.0.0", "1.0.0")
	wantUpgrade(t, root, false)
	install("mica=1.1.0", "1.1.0")
	wantUpgrade(t, root, false)
	install(upkeeptest.Build(t, "1.2.0", "/bin/true"), "1.2.0")
	wantUpgrade(t, root, false)

	require.NoError(t, Hold(false))
	require.NoError(t, Hold(false))
	wantUpgrade(t, root, true)
}

// A release from before the repository does not write the hold, so the keyring's package does that.
func TestKeyringHoldsAnOldCluster(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	repo.Publish(t, upkeeptest.Build(t, "1.0.0", "/bin/true"))
	old := upkeeptest.Build(t, "0.0.1", "/bin/true")

	for _, c := range []struct {
		machine, file string
		held          bool
	}{
		{"single", "agent/host-id", false},
		{"server", "servers.json", true},
		{"host", "agent/cluster.json", true},
	} {
		t.Run(c.machine, func(t *testing.T) {
			root := upkeeptest.NewWithApt(t)
			root.Run(t, "apt-get", "--yes", "install", old)
			root.Write(t, "var/lib/mica/"+c.file, "")

			root.AddRepository(t, repo)
			root.Run(t, "apt-get", "update")
			wantUpgrade(t, root, !c.held)
		})
	}
}

// dpkg remembers the version of a removed package. A hold on that version would make `apt install mica` fail.
func TestKeyringDoesNotHoldARemovedPackage(t *testing.T) {
	repo := upkeeptest.NewRepository(t)
	repo.Publish(t, upkeeptest.Build(t, "1.0.0", "/bin/true"))
	root := upkeeptest.NewWithApt(t)
	root.Run(t, "apt-get", "--yes", "install", upkeeptest.Build(t, "0.0.1", "/bin/true"))
	root.Run(t, "apt-get", "--yes", "remove", "mica")
	root.Write(t, "var/lib/mica/servers.json", "")

	root.AddRepository(t, repo)
	root.Run(t, "apt-get", "update")
	root.Run(t, "apt-get", "--yes", "install", "mica")
}
