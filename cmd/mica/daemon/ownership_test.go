package daemon

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

func TestWhoOwnsGuestsAndNetworks(t *testing.T) {
	dataDir := func(hostID string, instances ...string) string {
		dir := t.TempDir()
		require.NoError(t, os.Mkdir(filepath.Join(dir, "agent"), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "agent", hostIDFile), []byte(hostID+"\n"), 0o600))
		for _, id := range instances {
			require.NoError(t, os.MkdirAll(filepath.Join(dir, "instances", id), 0o700))
		}
		return dir
	}
	home := dataDir("host-1", "i-1")
	rejoined := dataDir("host-2", "i-1")
	empty := t.TempDir()
	link := filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(home, link))

	owner := hypervisor.Owner{HostID: "host-1", DataDir: home}
	for _, tt := range []struct {
		name            string
		recorded        hypervisor.Owner
		asking          string
		guest, networks bool
	}{
		{"its own directory", owner, home, true, true},
		{"a link to its directory", owner, link, true, true},
		{"an empty directory", owner, empty, false, false},
		{"a missing directory", owner, filepath.Join(empty, "missing"), false, false},
		{"another cloud", owner, dataDir("host-2"), false, false},
		{"a copy of its directory", owner, dataDir("host-1", "i-1"), false, false},
		{"its directory was emptied", hypervisor.Owner{HostID: "host-1", DataDir: empty}, empty, false, false},
		{"the host has a new ID", hypervisor.Owner{HostID: "host-1", DataDir: rejoined}, rejoined, true, false},
		{"an earlier release", hypervisor.Owner{}, home, true, true},
		{"an earlier release and an empty directory", hypervisor.Owner{}, empty, false, false},
		{"an earlier release and another cloud", hypervisor.Owner{}, dataDir("host-2"), false, false},
	} {
		all := holdings{
			guests:        []hypervisor.Guest{{Instance: "i-1", State: hypervisor.Running, Owner: tt.recorded}},
			namespaces:    []string{"mica-vpc-1"},
			networksOwner: tt.recorded,
		}

		own, foreign := all.split(tt.asking)

		if len(own.guests)+len(foreign.guests) != 1 || len(own.namespaces)+len(foreign.namespaces) != 1 {
			t.Errorf("%s: own:\n%s\nforeign:\n%s", tt.name, own, foreign)
		}
		if guest, networks := len(own.guests) == 1, len(own.namespaces) == 1; guest != tt.guest || networks != tt.networks {
			t.Errorf("%s: owns the guest: %v, owns the networks: %v; want %v and %v", tt.name, guest, networks, tt.guest, tt.networks)
		}
	}
}
