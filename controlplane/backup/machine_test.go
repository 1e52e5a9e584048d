package backup

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestTheMachineOfTheBackups(t *testing.T) {
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(
			store.Hosts.Put(tx, &model.Host{ID: "h1", Name: "one", Underlay: netip.MustParseAddr("10.0.0.1")}),
			store.Hosts.Put(tx, &model.Host{ID: "h2", Name: "two", Addresses: []netip.Addr{netip.MustParseAddr("10.1.0.2")}}),
			store.RemovedHosts.Put(tx, &model.RemovedHost{ID: "gone"}),
			store.Servers.Put(tx, &model.Server{ID: "s1", Name: "one", Address: "10.0.0.1:7443"}),
			store.Servers.Put(tx, &model.Server{ID: "s3", Name: "witness", Address: "10.0.0.3:7443"}),
		)
	}))

	type answers = map[string]*agentpb.FolderDisk
	local := &agentpb.FolderDisk{Local: true}
	from := func(address string) *agentpb.FolderDisk { return &agentpb.FolderDisk{ServerAddress: address} }
	for name, c := range map[string]struct {
		plan    model.BackupPlan
		answers answers
		want    string
	}{
		"a NAS":                       {answers: answers{"h1": from("10.0.0.9"), "h2": from("10.0.0.9")}},
		"a host shares its disk":      {answers: answers{"h1": local, "h2": {}}, want: "h1"},
		"the sharing host is down":    {answers: answers{"h1": from("10.1.0.2")}, want: "h2"},
		"the witness shares its disk": {answers: answers{"h1": from("10.0.0.3")}, want: "s3"},
		"local to all hosts":          {answers: answers{"h1": local, "h2": local}},
		"in a host's data directory":  {answers: answers{"h1": local, "h2": {Local: true, InDataDir: true}}, want: "h2"},
		"one answer is missing":       {answers: answers{"h1": local}},
		"a new leader has no answers": {plan: model.BackupPlan{Machine: "h2"}, want: "h2"},
		"it has moved to a NAS":       {plan: model.BackupPlan{Machine: "h2"}, answers: answers{"h1": {}, "h2": {}}},
		"its host was lost":           {plan: model.BackupPlan{Machine: "gone"}, answers: answers{"h1": {}, "h2": {}}, want: "gone"},
		"a bucket on a host":          {plan: model.BackupPlan{Place: "s3://b/p?endpoint=http://10.0.0.1:9000"}, want: "h1"},
		"a bucket on a named host":    {plan: model.BackupPlan{Place: "s3://b/p?endpoint=https://two"}, want: "h2"},
		"a bucket elsewhere":          {plan: model.BackupPlan{Place: "s3://b/p?endpoint=https://s3.example.org"}},
	} {
		if got := deriveMachine(db.Stale(), &c.plan, c.answers); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
