package adminapi

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Limits are quota values by quota name. A name that ends in "*" stands for all quotas with that prefix: "gib-*" limits
// every volume type. An exact name takes precedence.
type Limits map[string]int

// AccountQuotas changes several quotas of an account in one region. An empty region is the first region.
type AccountQuotas struct {
	Region string `json:"region,omitempty"`
	Quotas Limits `json:"quotas"`
}

// AccountUsage is an account's use of its main quotas in one region.
type AccountUsage struct {
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	Created time.Time `json:"created"`
	AccountStatus
	// Instances counts all instances that are not terminated.
	Instances int `json:"instances"`
	// VCPUs and Storage are the quotas of the instance class and the volume type that are closest to their limits.
	VCPUs     QuotaView `json:"vcpus"`
	Storage   QuotaView `json:"storage"`
	Snapshots QuotaView `json:"snapshots"`
	// Memory, Volumes and SnapshotSize are totals in GiB.
	Memory       QuotaView `json:"memory"`
	Volumes      QuotaView `json:"volumes"`
	SnapshotSize QuotaView `json:"snapshot_size"`
	Devices      QuotaView `json:"devices"`
	RunLimits
}

// matchingQuotas returns the quotas that a key of Limits stands for.
func (a *API) matchingQuotas(name string) (out []*quota.Quota) {
	prefix, several := strings.CutSuffix(name, "*")
	for i := range a.Quotas.All {
		if q := &a.Quotas.All[i]; q.Name == name || (several && strings.HasPrefix(q.Name, prefix)) {
			out = append(out, q)
		}
	}
	return out
}

// grant sets quotas of an account in a region.
func (a *API) grant(tx *store.Tx, account, region string, limits Limits) error {
	for _, name := range slices.Sorted(maps.Keys(limits)) { // "*" sorts before letters and digits, so exact names come last
		all, limit := a.matchingQuotas(name), limits[name]
		if len(all) == 0 {
			return apierr.New("InvalidParameterValue", "quota %q does not exist; `mica quota list` shows the names", name)
		}
		if limit < 0 || limit > quota.Unlimited {
			return apierr.New("InvalidParameterValue", "invalid limit %d: expected 0 to %d", limit, quota.Unlimited)
		}
		for _, q := range all {
			if err := quota.Grant(tx, account, region, q, limit); err != nil {
				return err
			}
		}
	}
	return nil
}

// setQuotas changes all of the requested quotas, or none.
func (a *API) setQuotas(r *http.Request, in AccountQuotas) (any, error) {
	return in, a.DB.Update(r.Context(), store.Meta{Action: "GrantQuota", Actor: "operator"}, func(tx *store.Tx) error {
		account, region, err := a.quotaPlace(tx, r.PathValue("account"), in.Region)
		if err != nil {
			return err
		}
		return a.grant(tx, account, region, in.Quotas)
	})
}

// fullest returns the quota of a group that is closest to its limit, or the usual quota if no other is fuller.
func (a *API) fullest(r store.Reader, account, region, group, usual string) (out QuotaView) {
	highest := -1.0
	for _, q := range a.matchingQuotas(group) {
		view := a.quotaView(r, account, region, q)
		if view.Used == nil || (*view.Used == 0 && q.Name != usual) {
			continue
		}
		if share := float64(*view.Used) / float64(max(view.Limit, 1)); share > highest {
			out, highest = view, share
		}
	}
	return out
}

func (a *API) accountUsage(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	instances := map[model.Owned]int{}
	for i := range store.Instances.List(v) {
		if lifecycle.State(v, i) != model.StateTerminated {
			instances[i.Owned]++
		}
	}
	out := []AccountUsage{}
	for row := range store.Accounts.List(v) {
		_, region, err := a.quotaPlace(v, row.ID, r.FormValue("region"))
		if err != nil {
			return nil, err
		}
		named := func(name string) QuotaView { return a.fullest(v, row.ID, region, name, name) }
		out = append(out, AccountUsage{
			AccountStatus: accountStatus(v, row),
			ID:            row.ID, Name: row.Name, Created: row.Created, Instances: instances[model.Owned{Account: row.ID, Region: region}],
			VCPUs:     a.fullest(v, row.ID, region, "vcpus-*", "vcpus-standard"),
			Storage:   a.fullest(v, row.ID, region, "gib-*", "gib-gp3"),
			Snapshots: named("snapshots-per-region"), SnapshotSize: named("snapshot-gib"), Volumes: named("volume-gib"),
			Memory: named("memory-gib"), Devices: named("devices-per-region"), RunLimits: runLimitsOf(v, row.ID),
		})
	}
	slices.SortFunc(out, func(x, y AccountUsage) int { return cmp.Or(compareNames(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return out, nil
}
