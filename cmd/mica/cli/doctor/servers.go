package doctor

import (
	"fmt"
	"slices"

	clustercli "github.com/micacloud/mica/cmd/mica/cli/cluster"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// serverChecks reports on a cluster's servers.
func serverChecks(o cluster.Overview) []doctor.Check {
	return slices.Concat(clockCheck(o), witnessCheck(o.Servers), addressCheck(&o))
}

// witnessCheck names the witness, and warns about a cluster of two servers, which tolerates no more failures than a
// single server.
func witnessCheck(servers []cluster.Seen) []doctor.Check {
	const name = "witness"
	witness := slices.IndexFunc(servers, func(s cluster.Seen) bool { return s.Witness })
	voter := slices.IndexFunc(servers, func(s cluster.Seen) bool { return s.Voter && !s.Witness })

	switch {
	case witness >= 0 && !servers[witness].Healthy:
		return []doctor.Check{warning(name, servers[witness].Name+" is unreachable, so its vote is missing",
			"start Mica on the witness, or repair its network")}
	case witness >= 0 && len(servers) == 2:
		return []doctor.Check{warning(name, servers[witness].Name+" cannot help a single server", "add a second server")}
	case witness >= 0:
		return verdict(name, fmt.Sprintf("%s (%s) is the witness", servers[witness].Name, servers[witness].ID), nil, "")
	case len(servers) != 2 || voter < 0:
		return nil
	}

	lost, survivor := servers[voter].Name, servers[1-voter].Name
	if servers[1-voter].Voter { // a third voter was removed
		lost, survivor = "either server", "the other server"
	}
	return []doctor.Check{warning(name, fmt.Sprintf("this cluster has two servers and no witness. If %s fails, instances on other "+
		"machines keep running, but the API and the web console stop until it returns or you recover the cluster on %s, "+
		"which can lose the latest changes", lost, survivor), "add a witness on a third small machine; see docs/how-to/two-hosts.md")}
}

// addressCheck reports nothing if the cluster has no API address.
func addressCheck(o *cluster.Overview) []doctor.Check {
	const name = "API address"
	if o.APIAddress == "" {
		return nil
	}

	text, held := clustercli.DescribeAddress(o)
	spare := slices.ContainsFunc(o.Servers, func(s cluster.Seen) bool { return s.ID != o.APIHolder && s.APIAddress.Able })
	switch {
	case !held:
		return []doctor.Check{warning(name, text, "fix the reported problem, or choose another address")}
	case !spare && len(o.Servers) > 1:
		return []doctor.Check{warning(name, text+"; no other server can take it over", "connect another server to that network")}
	}
	return verdict(name, text, nil, "")
}
