package setup

import (
	"bytes"
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// initHost is a directory with a settings file whose data directory is inside it.
type initHost struct {
	t           *testing.T
	dir, config string
}

func newInitHost(t *testing.T, settings string) *initHost {
	t.Setenv("SSH_CONNECTION", "")
	h := &initHost{t: t, dir: t.TempDir()}
	h.config = h.write("mica.yaml", strings.ReplaceAll(settings, "DIR", h.dir))
	return h
}

func (h *initHost) write(name, text string) string {
	path := filepath.Join(h.dir, name)
	require.NoError(h.t, os.WriteFile(path, []byte(text), 0o700))
	return path
}

func (h *initHost) read(name string) string {
	b, _ := os.ReadFile(filepath.Join(h.dir, name))
	return strings.ReplaceAll(string(b), h.dir, "DIR")
}

func (h *initHost) init(answers string, flags ...string) (string, error) {
	var out bytes.Buffer
	c := local.Attach(cli.Group(&cobra.Command{Use: "mica", SilenceUsage: true, SilenceErrors: true}, initCommand()))
	c.SetIn(strings.NewReader(strings.ReplaceAll(answers, "DIR", h.dir)))
	c.SetOut(&out)
	c.SetArgs(append([]string{"init", "--config", h.config}, flags...))
	err := c.ExecuteContext(h.t.Context())
	return out.String(), err
}

func TestInitKeepsTheRestOfTheFile(t *testing.T) {
	h := newInitHost(t, "# Mine.\r\ndata-dir: DIR/data # the big disk\r\nserver-name:\r\n  - old.example\r\n\r\n"+
		"# Zones.\r\nzones: a,b\r\n# listen: example\r\n")
	h.write("my cert.pem", string(testkit.Certificate(t, "cloud.example.org")))
	out, err := h.init("\ufeffY\r\n cloud.example.org, " +
		"10.0.0.1 \r\nfiles\r\nDIR/my cert.pem\r\n\r\n\r\nDIR/new #1\r\nno\r\n")
	want := "# Mine.\r\ndata-dir: \"DIR/new #1\" # the big disk\r\nserver-name: [cloud.example.org, " +
		"10.0.0.1]\r\n\r\n# Zones.\r\nzones: a,b\r\n" +
		"# listen: example\r\nlisten: 0.0.0.0:8443\r\ntls-cert: \"DIR/my cert.pem\"\r\ntls-key: \"\"\r\n"
	if got := h.read("mica.yaml"); err != nil || got != want || !strings.Contains(out, "mica up --config") {
		t.Fatalf("%v\n%s\ngot  %q\nwant %q", err, out, got, want)
	}
	if out, err := h.init(strings.Repeat("\n", 8)); err != nil || !strings.Contains(out, "is unchanged") {
		t.Errorf("a second run with the defaults: %v\n%s", err, out)
	}
	if out, err := h.init("\n\nacme\nhttps://ca.example/dir\nme@example.org\nyes\n\n\n\n\n"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, line := range []string{
		"listen: 0.0.0.0:443", "acme-name: [cloud.example.org]", "acme-accept-terms: true", `tls-cert: ""`,
	} {
		if got := h.read("mica.yaml"); !strings.Contains(got, line+"\r\n") {
			t.Errorf("no %s in\n%s", line, got)
		}
	}
}

func TestInitWritesNothingAfterABadAnswer(t *testing.T) {
	const settings = "data-dir: DIR/data\n"
	for answers, want := range map[string]string{
		"yes\n":                            "input ended",
		"maybe\n":                          "yes or no",
		"yes\nhttps://a.example\n":         "without https://",
		"yes\na.example\nfiles\nDIR/x\n\n": "no such file",
		"yes\na.example\nacme\n\n\n\n":     "terms of service",
		"yes\n10.0.0.1\nacme\n":            "full DNS name",
		"no\n127.0.0.0/24\n":               "own address",
	} {
		h := newInitHost(t, settings)
		if _, err := h.init(answers); err == nil || !strings.Contains(err.Error(), want) ||
			h.read("mica.yaml") != settings {
			t.Errorf("%q: got %v, want %q; the file is %q", answers, err, want, h.read("mica.yaml"))
		}
	}
}

func TestInitWithFlags(t *testing.T) {
	h := newInitHost(t, "data-dir: DIR/data\n")
	if _, err := h.init("", "--yes", "--public-url", "https://a.example/mica"); err == nil ||
		!strings.Contains(err.Error(), "without a path") {
		t.Errorf("a URL with a path: %v", err)
	}
	_, err := h.init("", "--yes", "--public-url", "https://a.example", "--trusted-proxy", "127.0.0.1,::1")
	if got := h.read("mica.yaml"); err != nil ||
		got != "data-dir: DIR/data\npublic-url: https://a.example\ntrusted-proxy: [127.0.0.1, \"::1\"]\n" {
		t.Errorf("%v\n%s", err, got)
	}
	require.NoError(t, os.MkdirAll(filepath.Join(h.dir, "data", "raft"), 0o700))
	if _, err := h.init("", "--yes", "--data-dir", filepath.Join(h.dir, "other")); err == nil ||
		!strings.Contains(err.Error(), "cannot change") {
		t.Errorf("moving a cloud's data directory: %v", err)
	}
	if _, err := h.init("", "--yes", "--cluster-listen", "127.0.0.1:7443"); err == nil ||
		!strings.Contains(err.Error(), "mica token create") {
		t.Errorf("opening a cloud's cluster port: %v", err)
	}
}

func TestInitAcceptsCarriageReturns(t *testing.T) {
	h := newInitHost(t, "# Mine.\rdata-dir: DIR/data\rlisten: 127.0.0.1:1\r")
	_, err := h.init("", "--yes", "--listen", "127.0.0.1:2")
	if got := h.read("mica.yaml"); err != nil || got != "# Mine.\ndata-dir: DIR/data\nlisten: 127.0.0.1:2\n" {
		t.Errorf("%v: %q", err, got)
	}
}

func TestInitKeepsOwnerAndMode(t *testing.T) {
	testkit.NeedRoot(t)
	h := newInitHost(t, "data-dir: DIR/data\n")
	require.NoError(t, errors.Join(os.Chown(h.config, 1234, 5678), os.Chmod(h.config, 0o640)))
	_, err := h.init("", "--yes", "--listen", "127.0.0.1:2")
	var stat syscall.Stat_t
	if err := errors.Join(err, syscall.Stat(h.config, &stat)); err != nil || stat.Uid != 1234 || stat.Gid != 5678 ||
		stat.Mode&0o777 != 0o640 {
		t.Errorf("%v: owner %d:%d, mode %o", err, stat.Uid, stat.Gid, stat.Mode)
	}
}

func TestInitJoins(t *testing.T) {
	h := newInitHost(t, "data-dir: DIR/data\n")
	h.write("systemctl", "#!/bin/sh\necho \"$@\" >> \""+h.dir+"/calls\"\n")
	t.Setenv("PATH", h.dir)
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	token, flags := pki.NewToken(ca.Digest()).String(),
		[]string{"--start", "--unit-dir", h.dir, "--join", "https://127.0.0.1:7443", "--token"}
	if _, err := h.init("", append(flags, token[:20])...); err == nil || h.read("calls") != "" {
		t.Errorf("a truncated token: %v", err)
	}
	if out, err := h.init("", append(flags, token)...); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for file, want := range map[string]string{
		"mica.yaml": "join: [https://127.0.0.1:7443]\ntoken: \"@DIR/join-token\"\n", "join-token": token,
		"mica.service.d/agent.conf": ` agent --config "DIR/mica.yaml"`,
		"calls":                     "daemon-reload\nenable mica\nrestart mica\n",
	} {
		if got := h.read(file); !strings.Contains(got, want) {
			t.Errorf("%s is %q, want %q in it", file, got, want)
		}
	}
}

func TestInitJoinsAsAServer(t *testing.T) {
	h := newInitHost(t, "data-dir: DIR/data\n")
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	if _, err := h.init("", "--yes", "--witness"); err == nil {
		t.Error("a witness was set up without a cluster to join")
	}

	// The second run corrects the first.
	for _, c := range []struct{ flag, settings, unit string }{
		{"--witness", "witness: true", ` server --config "DIR/mica.yaml"`},
		{"--server", "witness: false\ncluster-listen: \":7443\"", ""},
	} {
		token := pki.NewToken(ca.Digest()).String()
		if out, err := h.init("", c.flag, "--unit-dir", h.dir, "--join", "127.0.0.1", "--token", token); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		settings, unit := h.read("mica.yaml"), h.read("mica.service.d/server.conf")
		if !strings.Contains(settings, c.settings) || !strings.Contains(unit, c.unit) || (c.unit == "" && unit != "") {
			t.Errorf("%s wrote the settings %q and the unit %q", c.flag, settings, unit)
		}
	}
}

func TestLANRange(t *testing.T) {
	own := []daemon.LocalAddress{{Address: netip.MustParseAddr("192.168.1.10"),
		Network: netip.MustParsePrefix("192.168.1.0/24")}}
	for text, ok := range map[string]bool{
		"192.168.1.224/28": true, "192.168.1.0/24": false, "192.168.2.224/28": false, "192.168.1.224": false,
	} {
		if err := CheckLANRange(text, own); (err == nil) != ok {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// TestOnlyAnUnusedServiceIsStarted: mica launch must not start a unit that the operator has changed or enabled.
func TestOnlyAnUnusedServiceIsStarted(t *testing.T) {
	unit, err := os.ReadFile("../../../../deploy/packaging/systemd/mica.service")
	require.NoError(t, err)
	fresh := string(unit) + "ActiveState=inactive\nUnitFileState=disabled\n"
	if !isUnusedService(fresh) {
		t.Error("the package's unit is not recognized")
	}
	for old, changed := range map[string]string{
		"mica up": "mica agent", "=inactive": "=failed", "=disabled": "=enabled",
	} {
		if isUnusedService(strings.ReplaceAll(fresh, old, changed)) {
			t.Errorf("a unit with %q would be started", changed)
		}
	}
}

func TestNoCloudIsStartedOnAClientOrAgent(t *testing.T) {
	fresh, err := os.ReadFile("../../../../deploy/packaging/debian/mica.yaml")
	require.NoError(t, err)
	for settings, want := range map[string]bool{
		string(fresh): true, string(fresh) + "join: [server:8444]\n": false, "data-dir: /srv/mica": false,
	} {
		if settingsStartCloud([]byte(settings), "/var/lib/mica") != want {
			t.Errorf("want %t for the settings %s", want, settings)
		}
	}
	home := t.TempDir()
	for _, name := range []string{
		"SUDO_USER", "AWS_PROFILE", "AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_CONFIG_FILE",
		"AWS_SHARED_CREDENTIALS_FILE",
	} {
		t.Setenv(name, "")
	}
	t.Setenv("HOME", home)
	if hasOtherCloud(new(cobra.Command)) {
		t.Error("a new machine has another cloud")
	}
	t.Setenv("AWS_CONFIG_FILE", filepath.Join(home, "config"))
	const profile = "[profile mica]\nendpoint_url = https://127.0.0.1:1\nca_bundle = missing.pem\n"
	require.NoError(t, os.WriteFile(filepath.Join(home, "config"), []byte(profile), 0o600))
	if !hasOtherCloud(new(cobra.Command)) {
		t.Error("a damaged profile would start a cloud")
	}
}
