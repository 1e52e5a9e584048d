package quota_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const limited, unlimited, region = "111111111111", "222222222222", "eu-central-1"

var (
	vpcs   = quota.Quota{Name: "vpcs", Default: 5, AWS: "vpc/L-1"}
	disks  = quota.Quota{Name: "disks", Default: 1024, AWS: "ebs", Capacity: true, Per: 1024}
	limits = quota.Limits{All: []quota.Quota{vpcs, disks}, Cloud: map[string]int{"vpcs": 7}}
)

// inTx runs a test in a transaction of a state with two accounts.
func inTx(t *testing.T, test func(tx *store.Tx)) {
	t.Helper()
	require.NoError(t, store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		require.NoError(t, errors.Join(store.Accounts.Put(tx, &model.Account{ID: limited, Name: "a", Limited: true}),
			store.Accounts.Put(tx, &model.Account{ID: unlimited, Name: "b"})))
		test(tx)
		return nil
	}))
}

func request(id, name string, wanted int) *model.QuotaRequest {
	return &model.QuotaRequest{ID: id, Owned: model.Owned{Account: limited, Region: region}, Name: name, Wanted: wanted, Status: quota.Pending}
}

func TestWhichLimitApplies(t *testing.T) {
	inTx(t, func(tx *store.Tx) {
		require.NoError(t, errors.Join(quota.Grant(tx, limited, "granted", &vpcs, 0), quota.Grant(tx, unlimited, "granted", &disks, 10),
			quota.Change(tx, limited, "tagged", &vpcs, func(row *model.Quota) { row.Tags = model.Tags{"a": ""} })))
		for _, x := range []struct {
			reason, account, region string
			quota                   *quota.Quota
			want                    int
		}{
			{"the operator's value replaces the default", limited, region, &vpcs, 7},
			{"a grant of zero counts", limited, "granted", &vpcs, 0},
			{"a grant is for one account", unlimited, "granted", &vpcs, 7},
			{"tags grant nothing", limited, "tagged", &vpcs, 7},
			{"a limited account has capacity quotas", limited, region, &disks, 1024},
			{"other accounts do not", unlimited, region, &disks, quota.Unlimited},
			{"unless the operator sets one", unlimited, "granted", &disks, 10},
		} {
			if got := limits.Of(tx, x.account, x.region, x.quota); got != x.want {
				t.Errorf("%s: got %d, want %d", x.reason, got, x.want)
			}
		}
		require.NoError(t, quota.Change(tx, limited, "tagged", &vpcs, func(row *model.Quota) { row.Tags = nil }))
		if row := quota.Row(tx, limited, "tagged", &vpcs); row != nil {
			t.Errorf("an empty row remains: %+v", row)
		}
	})
}

func TestCodesAndUnits(t *testing.T) {
	got := fmt.Sprintln(vpcs.Service(), vpcs.Code(), disks.Service(), disks.Code(), disks.Shown(512), disks.Counted(1.5), disks.Counted(1e300))
	if want := "vpc L-1 ebs disks 0.5 1536 1000000000\n"; got != want {
		t.Errorf("got %swant %s", got, want)
	}
}

func TestAnswer(t *testing.T) {
	inTx(t, func(tx *store.Tx) {
		for _, x := range []struct {
			id     string
			wanted int
			grant  bool
			status string
			limit  int
		}{{"denied", 50, false, quota.Denied, 7}, {"granted", 20, true, quota.Approved, 20}, {"lower", 10, true, quota.Approved, 20}} {
			require.NoError(t, quota.Ask(tx, request(x.id, "vpcs", x.wanted)))
			if open := quota.Open(tx, limited, region, "vpcs"); open == nil || open.ID != x.id {
				t.Errorf("%s: the open request is %+v", x.id, open)
			}
			row, err := limits.Answer(tx, x.id, x.grant)
			require.NoError(t, err)
			if got := limits.Of(tx, limited, region, &vpcs); row.Status != x.status || got != x.limit {
				t.Errorf("%s: %s with a limit of %d, want %s and %d", x.id, row.Status, got, x.status, x.limit)
			}
		}
		require.NoError(t, quota.Ask(tx, request("obsolete", "removed-quota", 1)))
		for id, want := range map[string]string{"missing": "mica quota requests", "denied": quota.Denied, "obsolete": "removed-quota"} {
			if _, err := limits.Answer(tx, id, true); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("granting %s: got %v, want an error with %q", id, err, want)
			}
		}
	})
}

func TestOnlyTheLatestRequestsAreKept(t *testing.T) {
	inTx(t, func(tx *store.Tx) {
		require.NoError(t, quota.Ask(tx, request("other", "disks", 1)))
		for i := range 21 {
			row := request(fmt.Sprint(99-i), "vpcs", 10) // ids are not in the order of time
			row.Created = time.Unix(int64(i), 0)
			require.NoError(t, quota.Ask(tx, row))
		}
		for id, want := range map[string]bool{"99": false, "98": true, "79": true, "other": true} {
			if kept := store.QuotaRequests.Get(tx, id) != nil; kept != want {
				t.Errorf("request %s: kept is %t, want %t", id, kept, want)
			}
		}
	})
}
