package inspector

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/store"
)

// riskyPorts has the services that should not be open to everybody. Logins without encryption and data stores are rated high.
var riskyPorts = map[int]string{
	21: "HIGH", 23: "HIGH", 445: "HIGH", 2049: "HIGH", 2375: "HIGH", 3306: "HIGH", 5432: "HIGH", 5900: "HIGH", 6379: "HIGH", 9200: "HIGH",
	11211: "HIGH", 27017: "HIGH", 22: "MEDIUM", 3389: "MEDIUM", 5985: "MEDIUM",
}

// openPorts returns a finding for each range of ports that is open to the internet.
func openPorts(c *action.Call, x *subject) []*finding {
	found := map[string]*finding{}
	for n := range store.InterfacesByInstance.All(c, x.ID) {
		for _, opening := range reach.OpenToInternet(c, n) {
			f := portFinding(opening, n.ID)
			f.on, found[f.title] = x, f
		}
	}
	return slices.Collect(maps.Values(found))
}

// severityOf returns the severity of the riskiest port in a range.
func severityOf(o reach.Opening) string {
	worst := "INFORMATIONAL"
	for port, severity := range riskyPorts {
		if o.From <= port && port <= o.To && rank(severity) < rank(worst) {
			worst = severity
		}
	}
	return worst
}

func portFinding(o reach.Opening, eni string) *finding {
	protocol, what := strings.ToUpper(o.Protocol), fmt.Sprint("Port ", o.From)
	if o.To != o.From {
		what = fmt.Sprintf("Port range %d to %d", o.From, o.To)
	}
	step := func(kind, id string) *api.Step {
		return &api.Step{ComponentType: new("AWS::EC2::" + kind), ComponentId: &id}
	}

	return &finding{
		kind: inNetwork, severity: severityOf(o), title: what + " is open to the internet - " + protocol, rule: o.Rule,
		ports: &api.NetworkReachabilityDetails{
			OpenPortRange: &api.PortRange{Begin: new(int64(o.From)), End: new(int64(o.To))}, Protocol: &protocol,
			NetworkPath: &api.NetworkPath{Steps: []*api.Step{
				step("InternetGateway", o.Gateway), step("SecurityGroup", o.Rule.Group), step("NetworkInterface", eni),
			}},
		},
	}
}
