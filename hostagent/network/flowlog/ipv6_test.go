package flowlog

import (
	"net/netip"
	"testing"
	"time"
)

func TestIPv6Records(t *testing.T) {
	i := nic("eni-1", "10.0.0.5", "2001:db8::5")
	i.Prefixes = []netip.Prefix{netip.MustParsePrefix("2001:db8:0:0:1::/80")}
	r := NewRecorder()
	const format = "${type} ${srcaddr} ${dstaddr} ${flow-direction} ${action}"
	r.Set([]Log{{ID: "fl-1", Folder: "a", Traffic: "ALL", Format: format, Interval: time.Minute, Interfaces: []Interface{i}}}, in(0))
	r.Observe(nil, in(0))
	r.Ended(flow(1, "[2001:db8::5]:1000", "[2001:db8:9::1]:80", 100, 0), in(1))
	r.Rejected(reject("[2001:db8:9::1]:1000", "[2001:db8:0:0:1::7]:22"), in(2))
	r.Rejected(reject("[2001:db8:9::1]:1000", "[2001:db8:0:0:2::7]:22"), in(2))
	want(t, r.Flush(in(60), false),
		"a/eni-1: IPv6 2001:db8:9::1 2001:db8::1:0:0:7 ingress REJECT",
		"a/eni-1: IPv6 2001:db8::5 2001:db8:9::1 egress ACCEPT")
}
