package plan_test

import (
	"net/netip"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
)

// TestLapsedRules checks which connections EC2 would track, and therefore keep after their rule is removed.
func TestLapsedRules(t *testing.T) {
	rule := func(protocol, port int, from string) plan.Rule {
		return plan.Rule{ID: "sgr-1", Protocol: protocol, FromPort: port, ToPort: port, ICMPType: -1, ICMPCode: -1, CIDR: prefix(from)}
	}
	everything := plan.Rule{ID: "sgr-2", Protocol: plan.ProtocolAll, CIDR: prefix("0.0.0.0/0")}
	some := plan.Rule{ID: "sgr-3", Protocol: plan.ProtocolTCP, FromPort: 443, ToPort: 443, CIDR: prefix("0.0.0.0/0")}
	const tcp, udp, icmp, gre = plan.ProtocolTCP, plan.ProtocolUDP, plan.ProtocolICMP, 47
	for _, tt := range []struct {
		name             string
		gone, egress     plan.Rule
		protocol, port   int
		allowed, tracked bool
	}{
		{"from a network", rule(tcp, 22, "192.88.99.0/24"), everything, tcp, 22, true, true},
		{"from anywhere, and all may go out", rule(tcp, 22, "0.0.0.0/0"), everything, tcp, 22, true, false},
		{"from anywhere, and not all may go out", rule(tcp, 22, "0.0.0.0/0"), some, tcp, 22, true, true},
		{"UDP from anywhere", rule(udp, 53, "0.0.0.0/0"), everything, udp, 53, true, false},
		{"ICMP from anywhere", rule(icmp, 0, "0.0.0.0/0"), everything, icmp, 0, true, true},
		{"another protocol from anywhere", rule(gre, 0, "0.0.0.0/0"), everything, gre, 0, true, true},
		{"another port", rule(tcp, 22, "192.88.99.0/24"), everything, tcp, 23, false, false},
		{"another network", rule(tcp, 22, "198.51.100.0/24"), everything, tcp, 22, false, false},
	} {
		v := shop().VPCs[0]
		v.Groups[0].Ingress, v.Groups[0].Egress = []plan.Rule{tt.gone}, []plan.Rule{tt.egress}
		now := v
		now.Groups = append([]plan.Group{{ID: v.Groups[0].ID, Egress: v.Groups[0].Egress}}, v.Groups[1:]...)
		lapsed := plan.FindRemovedRules(v, now)
		if len(lapsed) != 1 || lapsed[0].Restored(now) || !lapsed[0].Restored(v) {
			t.Fatalf("%s: lapsed are %v", tt.name, lapsed)
		}
		p := plan.NewRemovedRuleEvaluator(now, lapsed)
		f := plan.Flow{Protocol: tt.protocol, DstPort: tt.port, Src: addr("192.88.99.7"), Dst: addr("172.31.0.10"), NATDst: addr("100.127.0.5"), Tracked: true}
		allowed, tracked := p.Allows(f)
		if allowed != tt.allowed || tracked != tt.tracked {
			t.Errorf("%s: allowed %v and tracked %v, want %v and %v", tt.name, allowed, tracked, tt.allowed, tt.tracked)
		}
		if used := len(p.Used()) > 0; used != tt.tracked {
			t.Errorf("%s: the rule is remembered: %v, want %v", tt.name, used, tt.tracked)
		}
	}
}

// TestLapsedRuleKnowsItsGroup checks that a removed rule remembers the members of its group after nothing refers to
// that group any more.
func TestLapsedRuleKnowsItsGroup(t *testing.T) {
	v := shop().VPCs[0]
	const web, db = 0, 1
	now := v
	now.Groups = []plan.Group{v.Groups[web], {ID: v.Groups[db].ID, Egress: v.Groups[db].Egress}}
	f := plan.Flow{Protocol: plan.ProtocolTCP, DstPort: 5432, Src: v.Interfaces[web].PrivateIP, Dst: v.Interfaces[db].PrivateIP, Tracked: true}
	if _, tracked := plan.NewRemovedRuleEvaluator(now, plan.FindRemovedRules(v, now)).Allows(f); !tracked {
		t.Error("a client of the group does not go on")
	}
	left := now
	left.Interfaces = append([]plan.Interface{}, now.Interfaces...)
	left.Interfaces[web].Groups = []string{v.Groups[db].ID}
	if allowed, _ := plan.NewRemovedRuleEvaluator(left, plan.FindRemovedRules(v, now)).Allows(f); allowed {
		t.Error("a client that left the group goes on")
	}
	apart := now
	apart.Groups = []plan.Group{{ID: v.Groups[db].ID, Egress: v.Groups[db].Egress}}
	apart.Interfaces = []plan.Interface{v.Interfaces[db]}
	apart.Remotes = []plan.Remote{{ID: "eni-0bbbbbbbbbbbbbbb1", PrivateIP: f.Src, Host: netip.MustParseAddr("192.168.7.2")}}
	if _, tracked := plan.NewRemovedRuleEvaluator(apart, plan.FindRemovedRules(v, apart)).Allows(f); !tracked {
		t.Error("a client on another host does not go on")
	}
}
