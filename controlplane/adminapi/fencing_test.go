package adminapi

import (
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestFencingWarnings(t *testing.T) {
	current := []string{model.FeatureGuardRelease}
	for _, c := range []struct {
		reason    string
		servers   int
		host      model.Host // it has a guarded guest
		automatic bool
		want      string
	}{
		{"one server", 1, model.Host{Name: "h", Guardian: true, Features: current}, true, "--failover manual"},
		{"two servers, of which one votes", 2, model.Host{Name: "h", Guardian: true, Features: current}, true, "the server s1 fails"},
		{"three servers", 3, model.Host{Name: "h", Guardian: true, Features: current}, true, ""},
		{"the server's own host", 1, model.Host{Name: "s1", Guardian: true, Features: current}, true, ""},
		{"manual failover", 1, model.Host{Name: "h", Guardian: true, Features: current}, false, ""},
		{"shared storage", 1, model.Host{Name: "h", Storage: "nfs", Features: current}, false, "AutoRecovery=disabled"},
		{"manual failover and an older agent", 3, model.Host{Name: "h", Guardian: true}, false, "h cannot release"},
	} {
		t.Run(c.reason, func(t *testing.T) {
			a := &API{DB: store.NewMemory(), KeepsQuorum: func(without string) bool { return c.servers > 2 || without != "s1" }}
			require.NoError(t, a.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
				for n := range c.servers {
					name := fmt.Sprint("s", n+1)
					err = errors.Join(err, store.Servers.Put(tx, &model.Server{ID: name, Name: name}))
				}

				c.host.ID, c.host.Up = "host", true
				boot := &model.Boot{ID: model.BootID("i", 1), Instance: "i", Epoch: 1, Host: "host", Phase: model.PhaseRunning, Guarded: true}
				instance := &model.Instance{ID: "i", Epoch: 1, Tags: model.Tags{model.TagReplicate: "5m"}}
				return errors.Join(err, store.Hosts.Put(tx, &c.host), store.Instances.Put(tx, instance), store.Boots.Put(tx, boot))
			}))

			answer, err := a.setReplication(httptest.NewRequest("PATCH", PathReplication, nil), ReplicationChange{Automatic: &c.automatic})
			require.NoError(t, err)

			got := answer.(ReplicationView).Warnings
			if (c.want == "" && len(got) > 0) || (c.want != "" && (len(got) != 1 || !strings.Contains(fmt.Sprint(got), c.want))) {
				t.Errorf("the warnings are %q, want %q", got, c.want)
			}
		})
	}
}
