package upkeeptest

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// UseOwnGPG gives gpg an empty home directory for the rest of the test.
func UseOwnGPG(t testing.TB) {
	t.Helper()
	testkit.NeedProgram(t, "gpg", "gpgv", "gpgconf", "gpg-agent")

	// The path of t.TempDir can be too long for the agent's socket.
	home, err := os.MkdirTemp("", "gpg-")
	require.NoError(t, err)
	t.Setenv("GNUPGHOME", home)
	t.Cleanup(func() {
		require.NoError(t, exec.Command("gpgconf", "--homedir", home, "--kill", "all").Run())
		_ = os.RemoveAll(home) // the agent may be deleting its sockets
	})
}

// NewKey generates a signing key and returns its fingerprint. Call UseOwnGPG first.
func NewKey(t testing.TB, name string) string {
	t.Helper()
	out, err := exec.Command("gpg", "--batch", "--status-fd=1", "--passphrase=", "--quick-generate-key", name, "ed25519", "sign", "never").Output()
	require.NoError(t, err)
	return string(regexp.MustCompile(`KEY_CREATED P (\w+)`).FindSubmatch(out)[1])
}

// A Repository is an apt repository, as `make repo` writes it.
type Repository struct {
	Dir, URL     string
	Key, NextKey string
}

// NewRepository returns an empty repository with a new key, and serves it on loopback.
func NewRepository(t testing.TB) *Repository {
	t.Helper()
	UseOwnGPG(t)
	r := &Repository{Dir: t.TempDir(), Key: NewKey(t, "test key")}

	files := http.FileServer(http.Dir(r.Dir))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, in *http.Request) {
		in.Header.Del("If-Modified-Since") // a test changes a file several times in a second
		files.ServeHTTP(w, in)
	}))
	t.Cleanup(server.Close)
	r.URL = server.URL
	return r
}

// Path returns the path of one of its files.
func (r *Repository) Path(name string) string { return filepath.Join(r.Dir, name) }

// TryPublish adds packages, and returns the script's output.
func (r *Repository) TryPublish(t testing.TB, packages ...string) (string, error) {
	t.Helper()
	testkit.NeedProgram(t, "apt-ftparchive", "dpkg-deb")
	script, err := testkit.RepositoryFile("deploy/packaging/build-repo.sh")
	require.NoError(t, err)

	c := exec.Command(script, append([]string{r.Dir, r.Key, r.URL}, packages...)...)
	c.Env = append(os.Environ(), "MICA_NEXT_KEY="+r.NextKey)
	out, err := c.CombinedOutput()
	return string(out), err
}

// Publish is like TryPublish, but ends the test if the script fails.
func (r *Repository) Publish(t testing.TB, packages ...string) {
	t.Helper()
	if out, err := r.TryPublish(t, packages...); err != nil {
		t.Fatalf("build-repo.sh: %v\n%s", err, out)
	}
}

// NewWithApt returns a root without packages. For the rest of the test, apt and dpkg work only on that root.
func NewWithApt(t testing.TB) Root {
	t.Helper()
	testkit.NeedProgram(t, "apt-get")
	needDpkgRoot(t)

	r := Root(t.TempDir())
	r.Write(t, "tools/systemctl", systemctl)
	r.Write(t, "var/lib/dpkg/status", "")
	for _, dir := range []string{"etc/apt/apt.conf.d", "etc/apt/preferences.d", "var/cache/apt/archives", "var/lib/apt/lists", "var/log/apt"} {
		require.NoError(t, os.MkdirAll(r.Path(dir), 0o755))
	}

	// apt reads this file first, so it then finds no file of this machine. The user _apt cannot enter the test's directories.
	r.Write(t, "apt.conf", strings.ReplaceAll(`Dir "ROOT";
		Dir::State::Status "ROOT/var/lib/dpkg/status";
		DPkg::Options { "--root=ROOT"; "--log=ROOT/var/log/dpkg.log"; };
		DPkg::Path "ROOT/tools:/usr/sbin:/usr/bin:/sbin:/bin";
		APT::Sandbox::User "root";
		Acquire::http::Proxy "DIRECT";
		Acquire::Retries "0";
	`, "ROOT", string(r)))
	for _, variable := range append(r.Env(), "APT_CONFIG="+r.Path("apt.conf"), "LC_ALL=C") {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
	return r
}

// AddRepository installs a repository's keyring package.
func (r Root) AddRepository(t testing.TB, from *Repository) {
	t.Helper()
	r.Run(t, "dpkg", "--root", string(r), "--log", r.Path("var/log/dpkg.log"), "--install", from.Path("mica-archive-keyring.deb"))

	// apt does not look for the keys below its root.
	const sources = "etc/apt/sources.list.d/mica.sources"
	r.Write(t, sources, strings.Replace(r.Read(sources), "Signed-By: /usr", "Signed-By: "+r.Path("usr"), 1))
}

// Corrupt changes one byte in the middle of a file, so that its size stays the same. A second call restores the file.
func Corrupt(t testing.TB, path string) {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	content[len(content)/2] ^= 1
	require.NoError(t, os.WriteFile(path, content, 0o644))
}
