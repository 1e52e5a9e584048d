package main

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestLastFreeBlock(t *testing.T) {
	prefixes := func(list string) (out []netip.Prefix) {
		for _, s := range strings.Fields(list) {
			out = append(out, netip.MustParsePrefix(s))
		}
		return out
	}
	for _, c := range []struct{ blocks, used, want string }{
		{"172.31.0.0/16", "172.31.0.0/20", "172.31.255.0/24"},
		{"172.31.0.0/16", "172.31.255.16/28", "172.31.254.0/24"},
		{"10.0.0.0/24 10.1.0.0/23", "10.0.0.0/25", "10.1.1.0/24"},
		{"10.0.0.0/24", "10.0.0.128/25", "10.0.0.112/28"},
		{"10.0.0.0/28", "10.0.0.0/28", ""},
	} {
		if got, found := lastFreeBlock(prefixes(c.blocks), prefixes(c.used)); found != (c.want != "") || found && got.String() != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestDoctorNamesLANProblems(t *testing.T) {
	checks := checkLANs([]adminapi.LANView{{Name: "home", Hosts: []adminapi.LANHost{
		{Name: "good", Usable: true}, {Name: "laptop", Problem: "it is Wi-Fi"}, {Name: "nas", Usable: true, Warning: "it is the underlay"},
	}}})
	for n, want := range []string{"home on laptop: it is Wi-Fi", "home on nas: it is the underlay"} {
		if c := checks[n]; c.Status != doctor.Warn || c.Detail != want {
			t.Errorf("%s: %s %q, want a warning %q", c.Name, c.Status, c.Detail, want)
		}
	}
}
