package flowlog

import (
	"testing"
	"time"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

func TestTrafficToServicesIsLeftOut(t *testing.T) {
	r := NewRecorder()
	r.Set([]Log{{
		ID: "fl-1", Folder: "a", Traffic: "ALL", Format: "${dstaddr} ${dstport}", Interval: time.Minute,
		Interfaces: []Interface{nic("eni-1", "10.0.0.5", "2001:db8::5")},
	}}, in(0))
	r.Observe(nil, in(0))

	dhcp := flow(1, "10.0.0.5:68", "10.0.0.1:67", 300, 300)
	dhcp.Protocol = plan.ProtocolUDP
	r.Observe([]conntrack.Flow{
		dhcp,
		flow(2, "10.0.0.5:1000", "169.254.169.254:80", 100, 100),
		flow(3, "10.0.0.5:1000", "169.254.169.253:53", 100, 100),
		flow(4, "10.0.0.5:1000", "169.254.169.123:123", 100, 100),
		flow(5, "10.0.0.5:1000", "10.0.0.2:53", 100, 100),
		flow(6, "[2001:db8::5]:1000", "[fd00:ec2::254]:80", 100, 100),
		flow(7, "10.0.0.5:1000", "10.0.0.53:53", 100, 0), // a guest's own resolver
	}, in(10))

	want(t, r.Flush(in(60), false), "a/eni-1: 10.0.0.53 53")
}
