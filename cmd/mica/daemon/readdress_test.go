package daemon

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMovesOverrideTheSettingsUntilTheyAreEdited(t *testing.T) {
	dir := t.TempDir()
	load := func(text string) *settings.Config {
		file, flags := filepath.Join(dir, "mica.yaml"), pflag.NewFlagSet("up", pflag.ContinueOnError)
		settings.GlobalFlags(flags)
		settings.UpFlags(flags)
		require.NoError(t, errors.Join(os.WriteFile(file, []byte(text), 0o600), flags.Parse([]string{"--config", file, "--data-dir", dir})))
		c, err := settings.Load(flags)
		require.NoError(t, err)
		require.NoError(t, settleAddress(c))
		return c
	}
	const fixed = "cluster-listen: 10.0.0.1:7443\nlisten: 10.0.0.1:443\nunderlay: 10.0.0.11\npublic-url: https://10.0.0.1\nserver-name: [a, 10.0.0.1]"
	const wildcard = `cluster-listen: ":7443"`

	for _, step := range []struct{ settings, from, to, want string }{
		{fixed, "10.0.0.1:7443", "10.0.0.2:7443", "10.0.0.2:7443 10.0.0.2:443 10.0.0.11 https://10.0.0.2 [a 10.0.0.2]"},
		{fixed, "10.0.0.2:7443", "10.0.0.3:7000", "10.0.0.3:7000 10.0.0.3:443 10.0.0.11 https://10.0.0.3 [a 10.0.0.3]"},
		{"cluster-listen: 10.0.0.2:7443", "", "", "10.0.0.2:7443 127.0.0.1:8443 []"},
		{fixed, "", "", "10.0.0.1:7443 10.0.0.1:443 10.0.0.11 https://10.0.0.1 [a 10.0.0.1]"},
		{wildcard, "10.0.0.1:7443", "10.0.0.2:7000", ":7000 10.0.0.2 127.0.0.1:8443 []"},
		{"cluster-listen: 127.0.0.1:7443", "", "", "127.0.0.1:7443 127.0.0.1:8443 []"},
		{"cluster-listen: 127.0.0.1:7443", "127.0.0.1:7443", "10.0.0.2:7443", "10.0.0.2:7443 127.0.0.1:8443 []"},
	} {
		if step.to != "" {
			require.NoError(t, load(step.settings).CompleteMove(settings.AddressMove{From: step.from, To: netip.MustParseAddrPort(step.to)}))
		}
		c := load(step.settings)
		got := strings.Fields(fmt.Sprintln(c.ClusterListen, c.ClusterAdvertise, c.Listen, c.Underlay, c.PublicURL, c.ServerName))
		if strings.Join(got, " ") != step.want {
			t.Errorf("%+v: got %v", step, got)
		}
	}
}

func TestCephDaemonsKeepTheirAddress(t *testing.T) {
	monitor, client, next := netip.MustParseAddr("10.0.0.1"), netip.MustParseAddr("10.0.0.2"), netip.MustParseAddr("10.0.0.3")
	layout, err := json.Marshal(ceph.Layout{Members: []ceph.Member{{Name: "h1", Address: monitor, Monitor: true}, {Name: "h2", Address: client}}})
	require.NoError(t, err)
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.Ceph.Put(tx, &model.Ceph{ID: model.CephID, Layout: layout})
	}))

	require.NoError(t, checkCephAllowsMove(db.Stale(), client, next))
	require.NoError(t, checkCephAllowsMove(db.Stale(), monitor, monitor))
	if checkCephAllowsMove(db.Stale(), monitor, next) == nil {
		t.Error("a monitor may move")
	}
}
