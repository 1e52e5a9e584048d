package settings

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

// load runs `mica up`'s configuration with flags, as main would, up to the check.
func load(t *testing.T, args ...string) (*Config, error) {
	t.Helper()
	up := commandFlags("up")
	require.NoError(t, up.Parse(args))
	cfg, err := Load(up)
	if err != nil {
		return nil, err
	}
	return cfg, cfg.Check()
}

// TestConfigSources: flags win over the environment, and the environment wins over the file.
func TestConfigSources(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mica.yaml")
	require.NoError(t, os.WriteFile(file, []byte("account-id: \"111111111111\"\nlisten: 127.0.0.1:1\nlisten-http: 127.0.0.1:1\nregion: [eu-west-1, us-east-1=a+b]\n"), 0o600))
	t.Setenv("MICA_LISTEN", "127.0.0.1:2")
	t.Setenv("MICA_LISTEN_HTTP", "127.0.0.1:2")
	t.Setenv("MICA_ZONES", "a,c")
	cfg, err := load(t, "--config", file, "--listen-http", "127.0.0.1:3", "--quota", "vpcs-per-region=50,elastic-ips-per-region=0", "--guest-resolvers", "192.88.99.53,[2001:db8::53]:5353")
	require.NoError(t, err)
	if cfg.AccountID != "111111111111" || cfg.Listen != "127.0.0.1:2" || cfg.ListenHTTP != "127.0.0.1:3" {
		t.Errorf("account %s, https %s, http %s", cfg.AccountID, cfg.Listen, cfg.ListenHTTP)
	}
	if len(cfg.Regions) != 2 || strings.Join(cfg.Regions[0].Zones, " ") != "eu-west-1a eu-west-1c" || strings.Join(cfg.Regions[1].Zones, " ") != "us-east-1a us-east-1b" {
		t.Errorf("regions %+v", cfg.Regions)
	}
	if len(cfg.Quotas) != 2 || cfg.Quotas["vpcs-per-region"] != 50 {
		t.Errorf("quotas %v", cfg.Quotas)
	}
	if got := strings.Join(cfg.Resolvers, " "); got != "192.88.99.53:53 [2001:db8::53]:5353" {
		t.Errorf("resolvers %s", got)
	}
	if cfg.HostZone != "eu-west-1a" {
		t.Errorf("host in %s", cfg.HostZone)
	}
}

// TestPoolOfAnInstallation: a changed default applies only to new installations.
func TestPoolOfAnInstallation(t *testing.T) {
	for _, c := range []struct {
		name string
		have map[string]string
		args []string
		want string
	}{
		{"new", nil, nil, defaultPool},
		{"of an earlier release", map[string]string{"raft/wal": ""}, nil, firstPool},
		{"joined, or begun by this release", map[string]string{"raft/wal": "", "settings.json": `{"public-pool":"10.9.0.0/16"}`}, nil, "10.9.0.0/16"},
		{"as the operator says", map[string]string{"raft/wal": ""}, []string{"--public-pool", "10.8.0.0/16"}, "10.8.0.0/16"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, text := range c.have {
				path := filepath.Join(dir, name)
				require.NoError(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)))
			}
			args := append([]string{"--data-dir", dir}, c.args...)
			for range 2 { // the pool stays the same after the first start
				cfg, err := load(t, args...)
				require.NoError(t, err)
				if cfg.PublicPool != c.want {
					t.Errorf("%s, want %s", cfg.PublicPool, c.want)
				}
				require.NoError(t, errors.Join(cfg.KeepDefaults(), os.MkdirAll(cfg.RaftDir(), 0o700)))
			}
		})
	}
}

// TestConfigRefuses: an invalid value is refused with an error that names the valid values.
func TestConfigRefuses(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"--region", "Mars"}, "eu-central-1"},
		{[]string{"--zones", "aa"}, "a letter"},
		{[]string{"--account-id", "12"}, "12 digits"},
		{[]string{"--hypervisor", "xen"}, "libvirt or sim"},
		{[]string{"--public-pool", "10.0.0.1/24"}, "IPv4 network"},
		{[]string{"--root-access-key", "A"}, "must be set together"},
		{[]string{"--quota", "vpcs=9"}, "vpcs-per-region"},
		{[]string{"--quota", "vpcs-per-region=many"}, "NAME=NUMBER"},
		{[]string{"--host-zone", "eu-west-1a"}, "not a zone"},
		{[]string{"--name-prefix", "Mica!"}, "lower-case"},
		{[]string{"--accel", "hvf"}, "kvm or tcg"},
		{[]string{"--metadata-tokens", "v2"}, "optional or required"},
		{[]string{"--issuer-reach", "sso.example"}, "issuer-reach: "},
		{[]string{"--guest-reach", "2001:db8::1/64"}, "network"},
		{[]string{"--ipv6-outside", "nat"}, "auto, routed, lan or off"},
		{[]string{"--public-pool-routed", "--public-pool-on-lan"}, "cannot be combined"},
		{[]string{"--bgp-peer", "198.51.100.1"}, "requires bgp-as"},
		{[]string{"--bgp-peer", "router", "--bgp-as", "64512"}, "ADDRESS=AS"},
		{[]string{"--guest-resolvers", "dns.example"}, "203.0.113.53"},
	} {
		if _, err := load(t, c.args...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v: %v", c.args, err)
		}
	}
	file := filepath.Join(t.TempDir(), "mica.yaml")
	require.NoError(t, os.WriteFile(file, []byte("lisen: x\n"), 0o600))
	if _, err := load(t, "--config", file); err == nil || !strings.Contains(err.Error(), `"lisen"`) {
		t.Errorf("a misspelled setting: %v", err)
	}
	for _, line := range []string{"throttle: maybe", "placement: maybe", "zones: [aa]"} {
		require.NoError(t, os.WriteFile(file, []byte(line+"\n"), 0o600))
		if _, err := load(t, "--config", file); err == nil || !strings.HasPrefix(err.Error(), file+": ") {
			t.Errorf("%s in a file: %v", line, err)
		}
	}
	require.NoError(t, os.WriteFile(file, []byte("placement: pack\n"), 0o600))
	if _, err := load(t, "--config", file, "--placement", "maybe"); err == nil || strings.Contains(err.Error(), file) {
		t.Errorf("a flag's value is not the file's fault: %v", err)
	}
}

// TestSecretsByFile: a secret is the flag's text, or the content of a file.
func TestSecretsByFile(t *testing.T) {
	dir := t.TempDir()
	full, empty := filepath.Join(dir, "full"), filepath.Join(dir, "empty")
	require.NoError(t, errors.Join(os.WriteFile(full, []byte("s3cret/+\n"), 0o600), os.WriteFile(empty, []byte("\n"), 0o600)))
	for value, want := range map[string]string{"s3cret/+": "s3cret/+", "@" + full: "s3cret/+", "": ""} {
		c := &Config{Server: Server{RootKey: "AKIA", RootPass: value}}
		if _, got, err := c.RootCredentials(); got != want || err != nil {
			t.Errorf("%q is %q, %v", value, got, err)
		}
	}
	for _, path := range []string{empty, filepath.Join(dir, "none")} {
		c := &Config{Common: Common{Token: "@" + path}}
		if _, _, err := c.ParseJoin(); err == nil || !strings.Contains(err.Error(), "--token: ") || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: %v", path, err)
		}
	}
}

// The exceptions of the outbound dialer can be IPv6 networks, and a server that joins receives them.
func TestJoiningServersReceiveTheReach(t *testing.T) {
	const networks = "10.0.0.5,2001:db8::/64"
	first, err := load(t, "--data-dir", t.TempDir(), "--event-reach", networks, "--image-reach", networks, "--issuer-reach", networks)
	require.NoError(t, err)
	shared, err := first.Shared(pki.RoleServer)
	require.NoError(t, err)
	dir := t.TempDir()
	writeSettings(t, filepath.Join(dir, "settings.json"), string(shared))
	second, err := load(t, "--data-dir", dir)
	require.NoError(t, err)
	for name, got := range map[string][]netip.Prefix{"event": second.EventNetworks, "image": second.ImageNetworks, "issuer": second.IssuerNetworks} {
		if fmt.Sprint(got) != "[10.0.0.5/32 2001:db8::/64]" {
			t.Errorf("%s-reach is %v", name, got)
		}
	}
}
