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
		"link-local source.\n\t\tfor _, c := range n.vpc.CIDRs {", "\n\t\tfor _, c := range n.vpc.CIDRs[:0] {"},
	{"a guest can send from its neighbour's address", "netplane/plan/filter.go",
		"{Name: chainGuest, Rules: guest}", "{Name: chainGuest, Rules: guest[:2]}"},
	{"a refusal does not pass a router", "netplane/plan/tracking.go",
		`matchReset+" "+matchReply+" -j "+chainResets`, `matchReset+" "+matchOriginal+" -j "+chainResets`},
	{"guests reach the host's other networks", "netplane/plan/root.go",
		`fmt.Sprintf("-i %s -j DROP", ours))`, `fmt.Sprintf("-i %s -j ACCEPT", ours))`},
}

// Real packets must find these. The plan's golden files would notice any change, right or wrong.
//
//testrun:covers netplane internal/test/ruleconformance
func TestMutantsOfTheFirewall(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	testkit.NeedRoot(t)
	buildMutants(t, "netplane/kernel").mustFind(t, firewallMutants,
		"TestRevokedRuleEndsOpenConnections", "TestACLHasNoMemory", "TestOutsideCannotPoseAsInside",
		"TestForgedFramesReachNobody", "TestOtherNetworksOfTheHost", "TestPublicAddresses", "TestRefusalPassesARouter")
}

// All but the last two were faults of a release.
var routingMutants = []mutant{
	{"a frame for a neighbour's foreign address cannot enter a tunnel", "netplane/plan/filter.go",
		`matchToTunnel+" -j ACCEPT",`, `matchToTunnel+" -j RETURN",`},
	{"a router gets no tunnelled packets for other hosts", "netplane/plan/filter.go",
		`matchFromTunnel+" -g "+chainIngress)`, `matchFromTunnel+" -m set ! --match-set "+n.family.setName(setRemote)+" dst -g "+chainIngress)`},
	{"a packet cannot return to its first host", "netplane/plan/filter.go",
		"if !n.vpc.hasMiddleboxes() {", "if true {"},
	{"a segment without an entry gets no reset", "netplane/plan/tracking.go",
		`matchReset + " " + matchReply + " " + matchLabel(labelSourceMidstream) + " -j ACCEPT"`, `matchReset + " " + matchReply + " -j DROP"`},
	{"a segment without an entry is not taken up", "netplane/plan/namespace.go",
		`tcp_loose", Value: "1"`, `tcp_loose", Value: "0"`},
	{"a route back through a router hides the next hop", "netplane/plan/filter.go",
		`"-m realm --realm %#x/0xffff"`, `"-m realm --realm %#x"`},
	{"the analysis wants the reply on the request's route", "controlplane/compute/reach/reply.go",
		"if router == nil || slices.Contains(senders", "if true || slices.Contains(senders"},
	{"a router lets the replies of any connection pass", "netplane/plan/router.go",
		`matchReply+" "+matchLabel(labels.sent)+" -j ACCEPT"`, `matchReply+" -j ACCEPT"`},
	{"a router's connections stay behind in a migration", "netplane/plan/state.go",
		"if i.isRouter() && owns(i.PrivateIP) {", "if false {"},
}

//testrun:covers netplane internal/test/vpctest
func TestMutantsOfRouting(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	testkit.NeedRoot(t)
	buildMutants(t, "internal/test/vpctest").mustFind(t, routingMutants, "TestSeedsWithRouters")
}
