package adminapi

import (
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/store"
)

// listedInstances returns the instances of all accounts, with the details by which `mica ls` filters.
func (a *API) listedInstances(r store.Reader) []operator.ListedInstance {
	out := []operator.ListedInstance{}
	for i := range store.Instances.List(r) {
		row := operator.ListedInstance{InstanceView: a.view(r, i), Type: i.Type, Zone: i.Zone, Launched: i.LaunchTime, Tags: i.Tags}
		if account := store.Accounts.Get(r, i.Account); account != nil {
			row.AccountName = account.Name
		}
		if h := store.Hosts.Get(r, row.Host); h != nil {
			row.HostName = h.Name
		}
		if len(i.Interfaces) > 0 {
			if n := store.Interfaces.Get(r, i.Interfaces[0]); n != nil && len(n.IPv6) > 0 {
				row.IPv6 = n.IPv6[0].IP.String()
			}
		}
		out = append(out, row)
	}
	return out
}
