package deploy

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// checkout is a git repository with the packaging scripts and a version file.
type checkout string

func newCheckout(t *testing.T, release string) checkout {
	c := checkout(t.TempDir())
	for _, dir := range []string{"cmd/mica", "deploy"} {
		require.NoError(t, os.MkdirAll(c.path(dir), 0o755))
	}

	// The scripts find the repository from their own place.
	run(t, "cp", "-R", "packaging", c.path("deploy"))
	c.setRelease(t, release)
	run(t, "git", "init", "-q", string(c))
	return c
}

func (c checkout) path(name string) string { return filepath.Join(string(c), name) }

func (c checkout) setRelease(t *testing.T, release string) {
	require.NoError(t, os.WriteFile(c.path("cmd/mica/VERSION"), []byte(release+"\n"), 0o644))
}

func (c checkout) commit(t *testing.T, date string) {
	t.Setenv("GIT_COMMITTER_DATE", date+" +0000")
	run(t, "git", "-C", string(c), "add", ".")
	run(t, "git", "-C", string(c), "-c", "user.name=t", "-c", "user.email=t@localhost", "commit", "-q", "--allow-empty", "-m", "commit")
}

func (c checkout) clone(t *testing.T, flags ...string) checkout {
	dir := t.TempDir()
	run(t, "git", append([]string{"clone", "-q", "file://" + string(c), dir}, flags...)...)
	return checkout(dir)
}

func (c checkout) version(t *testing.T) string {
	return strings.TrimSpace(run(t, c.path("deploy/packaging/version.sh")))
}

// apt upgrades to a later commit only if its version is higher.
func TestVersionsGrow(t *testing.T) {
	testkit.NeedProgram(t, "dpkg")
	source := newCheckout(t, "1.9.0")

	last := "0.0.20270101000000.7+ga8b884d0" // the format before 1.0.0
	grows := func(pattern string) {
		t.Helper()
		version := source.version(t)
		if !regexp.MustCompile("^" + pattern + "$").MatchString(version) {
			t.Errorf("the version is %s, want %s", version, pattern)
		}
		if err := exec.Command("dpkg", "--compare-versions", version, "gt", last).Run(); err != nil {
			t.Errorf("%s is not above %s: %v", version, last, err)
		}
		if packaged := strings.TrimSpace(run(t, "./packaging/deb-version.sh", version)); packaged != version {
			t.Errorf("the program has the version %s, but its package has %s", version, packaged)
		}
		last = version
	}
	const later = `1\.9\.0\+\d{14}\.\d+\.g[0-9a-f]{9}`

	source.commit(t, "2026-01-01 00:00:00")
	grows(`1\.9\.0`)

	// Several commits in a second, and one whose clock is behind.
	for _, date := range []string{"2026-01-01 10:00:00", "2026-01-01 10:00:00", "2025-12-31 09:00:00", "2026-01-01 10:00:00"} {
		source.commit(t, date)
		grows(later)
	}

	// A shallow clone cannot tell whether its commit is a release.
	source.commit(t, "2026-01-02 00:00:00")
	full := source
	source = full.clone(t, "--depth=1")
	grows(later)
	source = full

	require.NoError(t, os.Remove(source.path("deploy/packaging/sign.sh")))
	grows(later + `\.dirty`)

	source.setRelease(t, "1.10.0")
	source.commit(t, "2026-01-02 00:00:00")
	grows(`1\.10\.0`)
}

func TestVersionWithoutHistory(t *testing.T) {
	source := newCheckout(t, "1.2.3")
	require.NoError(t, os.RemoveAll(source.path(".git")))
	if got := source.version(t); got != "1.2.3" {
		t.Errorf("a source archive has the version %s", got)
	}

	source.setRelease(t, "v1.2")
	refused(t, "must contain a version such as 1.2.3", source.path("deploy/packaging/version.sh"))
}

func TestManualNamesTheVersion(t *testing.T) {
	line := "The last numbered release is " + strings.TrimSpace(readFile(t, "../cmd/mica/VERSION")) + ".\n"
	if !strings.Contains(readFile(t, "../docs/reference/releases.md"), line) {
		t.Errorf("docs/reference/releases.md must have the line %q", line)
	}
}

// A release must be a commit that others can build again.
func TestReleaseNeedsACleanCheckout(t *testing.T) {
	const script = "deploy/packaging/build-release.sh"
	upkeeptest.UseOwnGPG(t)
	source := newCheckout(t, "1.0.0")
	source.commit(t, "2026-01-01 00:00:00")

	refused(t, "is not empty", source.path(script), string(source))
	refused(t, "must name one secret key", source.path(script), t.TempDir(), "missing")
	refused(t, "git fetch --unshallow", source.clone(t, "--depth=1").path(script), t.TempDir())

	require.NoError(t, os.WriteFile(source.path("cmd/mica/extra.go"), nil, 0o644))
	refused(t, "the checkout has changes", source.path(script), t.TempDir())
}

// TestReleaseIsReproducible builds the last commit twice. The second build has another path, an empty build cache, and the
// settings of another developer.
//
//testrun:takes 15m
//testrun:covers deploy/packaging
func TestReleaseIsReproducible(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	testkit.NeedProgram(t, "dpkg-deb")
	top := checkout(strings.TrimSpace(run(t, "git", "rev-parse", "--show-toplevel")))

	build := func(umask string, env ...string) string {
		out := t.TempDir()
		cmd := exec.Command("sh", "-c", `umask "$0"
			git clone -q --shared "$1" "$2" && "$2/deploy/packaging/build-release.sh" "$3"`, umask, string(top), t.TempDir(), out)
		cmd.Env = append(append(os.Environ(), "MICA_PLATFORMS=linux/amd64", "GOGC=400"), env...)
		if said, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, said)
		}
		return readFile(t, filepath.Join(out, "SHA256SUMS"))
	}

	first := build("022")
	second := build("077", "GOCACHE="+t.TempDir(), "TZ=Asia/Tokyo", "GOAMD64=v3", "GOFLAGS=-tags=other", "CGO_ENABLED=1",
		"SOURCE_DATE_EPOCH=1", "MICA_DEB_COMPRESSION=none")
	t.Log(first)
	if first != second {
		t.Errorf("the second build differs:\n%s", second)
	}
	for _, file := range []string{" mica-linux-amd64\n", "_amd64.deb\n", " mica.cdx.json\n"} {
		if !strings.Contains(first, file) {
			t.Errorf("the checksums lack %q", file)
		}
	}
}
