package mutanttest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var firewallMutants = []mutant{
	{"what no rule allows is accepted", "netplane/plan/filter.go",
		`return append(out, "-j DROP")`, `return append(out, "-j ACCEPT")`},
	{"network ACLs are not consulted", "netplane/plan/filter.go",
		"if len(acls) > 0 {", "if false {"},
	{"traffic from outside skips the security groups", "netplane/plan/filter.go",
		`"-i gw -g "+chainIngress`, `"-i gw -j ACCEPT"`},
	{"an outside sender can use an address of the VPC", "netplane/plan/filter.go",
		"member of a group.\n\t\tfor _, c := range n.vpc.CIDRs {", "\n\t\tfor _, c := range n.vpc.CIDRs[:0] {"},
	{"a guest can send from its neighbour's address", "netplane/plan/filter.go",
		"{Name: chainGuest, Rules: guest}", "{Name: chainGuest, Rules: guest[:2]}"},
	{"guests reach the host's other networks", "netplane/plan/root.go",
		`fmt.Sprintf("-i %s -j DROP", ours))`, `fmt.Sprintf("-i %s -j ACCEPT", ours))`},
}

// Real packets must find these. The plan's golden files would notice any change, right or wrong.
func TestMutantsOfTheFirewall(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	testkit.NeedRoot(t)
	buildMutants(t, "netplane/kernel").mustFind(t, firewallMutants,
		"TestRevokedRuleEndsOpenConnections", "TestACLHasNoMemory", "TestOutsideCannotPoseAsInside",
		"TestForgedFramesReachNobody", "TestOtherNetworksOfTheHost", "TestPublicAddresses")
}
