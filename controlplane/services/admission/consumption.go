package admission

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// consumer returns the account for which a change starts or enlarges something that costs money or takes part of a host.
// It returns "" for all other changes.
func consumer(c store.Change) string {
	if c.After == nil {
		return ""
	}
	if owner, after := amountOf(c.Table, c.After); after > 0 {
		if _, before := amountOf(c.Table, c.Before); after > before {
			return owner
		}
	}
	return ""
}

// amountOf returns how much a row consumes or is about to consume. The unit depends on the type of the row.
func amountOf(table string, row any) (account string, amount int) {
	one := map[bool]int{true: 1}
	switch x := row.(type) {
	case *model.Instance:
		return x.Account, one[x.Effective() == model.WantRunning]
	case *model.Volume:
		return x.Account, x.SizeGiB
	case *model.Snapshot:
		return x.Account, one[x.Backup == ""]
	case *model.CapacityReservation:
		return x.Account, x.Total
	case *model.NetworkNode: // the nodes of other resources have the same type
		return x.Account, one[table == store.NATGateways.Name()]
	case *model.VPCEndpoint:
		return x.Account, one[!x.Gateway]
	case *model.Job: // its steps would be refused
		return x.Account, one[x.Kind == "clone" || x.Kind == "rollback"]
	case *model.ElasticIP:
		return x.Account, 1
	case *model.LoadBalancer:
		return x.Account, 1
	case *model.DedicatedHost:
		return x.Account, 1
	case *model.FastLaunch:
		return x.Account, 1
	case *model.SpotRequest:
		return x.Account, 1
	case *model.ImageTask:
		return x.Account, 1
	case *model.Commitment:
		return x.Account, 1
	}
	return "", 0
}
