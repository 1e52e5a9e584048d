package console

import (
	"net/http"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	// mostEnds limits the groups of instances that are compared pairwise.
	mostEnds = 40
	// mostNamed is how many instances of a group are named.
	mostNamed = 20
)

// ReachEnd is a source or destination: a group of equivalent instances, or the internet, which has no instances.
type ReachEnd struct {
	VPC       string   `json:"vpc,omitempty"`
	Subnet    string   `json:"subnet,omitempty"`
	Groups    []string `json:"groups,omitempty"` // names
	Instances []string `json:"instances,omitempty"`
	Count     int      `json:"count"`

	ids []string
}

// Reaches is the reachability matrix of a network.
type Reaches struct {
	Ends []ReachEnd `json:"ends"`
	Left int        `json:"left"` // instances that are in none of Ends
	// Ways has a row for each of Ends as the source. A cell is empty if a packet arrives, "-" if the pair does not
	// apply, and otherwise EC2's explanation code.
	Ways [][]string `json:"ways"`
}

// whoReaches analyzes all pairs in an account's network in a region, with the analysis that EC2's API offers for one
// pair.
func (c *Console) whoReaches(w http.ResponseWriter, r *http.Request) {
	region, q := r.PathValue("region"), r.URL.Query()
	port, err := strconv.Atoi(q.Get("port"))
	protocol := q.Get("protocol")
	if protocol == "icmp" {
		port, err = 8, nil // an echo request
	}
	if !slices.Contains([]string{"tcp", "udp", "icmp"}, protocol) || err != nil || port < 1 || port > 65535 {
		http.Error(w, "specify a protocol and a port from 1 to 65535", http.StatusBadRequest)
		return
	}
	missing, analyses := "", &gen.DescribeNetworkInsightsAnalysesRequest{MaxResults: new(int64(5))}
	if !c.listsInstances(r, region) {
		missing = "DescribeInstances"
	} else if client.Call(r.Context(), c.asUser(r, region), analyses) != nil {
		missing = "DescribeNetworkInsightsAnalyses"
	}
	if missing != "" {
		http.Error(w, "the reachability view requires permission to call "+missing, http.StatusForbidden)
		return
	}
	answer(w, reachesIn(c.cfg.DB.Stale(), of(r).Account, region, model.Header{Protocol: protocol, ToPort: port}))
}

func reachesIn(v store.Reader, account, region string, h model.Header) Reaches {
	out := Reaches{Ends: []ReachEnd{}, Ways: [][]string{}}
	alike := reach.AlikeIn(v, account, region)
	for _, a := range alike[min(mostEnds, len(alike)):] {
		out.Left += len(a.Instances)
	}
	for _, a := range alike[:min(mostEnds, len(alike))] {
		e := ReachEnd{VPC: a.VPC, Subnet: a.Subnet, Instances: a.Instances[:min(mostNamed, len(a.Instances))], Count: len(a.Instances), ids: a.Instances}
		for _, id := range a.Groups {
			if g := store.SecurityGroups.Get(v, id); g != nil {
				e.Groups = append(e.Groups, g.Name)
			}
		}
		out.Ends = append(out.Ends, e)
	}
	slices.SortStableFunc(out.Ends, func(x, y ReachEnd) int { // neighbours stand together
		return slices.Compare([]string{x.VPC, x.Subnet}, []string{y.VPC, y.Subnet})
	})
	gateways := map[string]string{} // by VPC
	for g := range store.InternetGatewaysByAccount.All(v, account) {
		gateways[g.VPC] = g.ID
	}
	if len(out.Ends) > 0 {
		out.Ends = slices.Insert(out.Ends, 0, ReachEnd{})
	}
	for _, from := range out.Ends {
		row := make([]string, 0, len(out.Ends))
		for _, to := range out.Ends {
			row = append(row, wayOf(v, from, to, gateways, h))
		}
		out.Ways = append(out.Ways, row)
	}
	return out
}

func wayOf(v store.Reader, from, to ReachEnd, gateways map[string]string, h model.Header) string {
	source, target := gateways[to.VPC], gateways[from.VPC]
	if from.Count > 0 {
		source = from.ids[0]
	}
	if to.Count > 0 {
		target = to.ids[len(to.ids)-1] // among instances that are alike, another one
	}
	switch {
	case from.Count+to.Count == 0 || source == target:
		return "-"
	case source == "" || target == "":
		return "NO_ROUTE_TO_DESTINATION"
	}
	return reach.Code(reach.Walk(v, reach.Query{Source: source, Destination: target, Header: h}))
}
