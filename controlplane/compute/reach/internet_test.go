package reach_test

import (
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// scatteredDenials fills both directions of b's ACL with single addresses, which cut IPv6 into thousands of blocks.
func scatteredDenials(acl *model.NetworkACL) {
	acl.Entries = slices.Clone(acl.Entries)
	for i := range 38 {
		address := cidr(fmt.Sprintf("%x::1/128", 0x2100+i*0xc0))
		acl.Entries = append(acl.Entries, model.ACLEntry{Number: i + 1, Egress: i%2 == 0, Protocol: "-1", IPv6CIDR: address})
	}
}

func TestOpenToInternetDoesNotCopyTheClientsForEachRule(t *testing.T) {
	inNetwork(t, dualStack, func(n network) {
		remove(store.SecurityRules, "in-b")(n)
		remove(store.SecurityRules, "ipv6-b-false")(n)
		edit(store.NetworkACLs, "acl-b", scatteredDenials)(n)
		for i := range 60 {
			put(n, store.SecurityRules, model.SecurityRule{
				ID: fmt.Sprintf("nested-%02d", i), Group: "sg-b", Protocol: "tcp", FromPort: 1000 + i, ToPort: 2000 - i, IPv6CIDR: anywhereIPv6,
			})
		}

		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		open := reach.OpenToInternet(n, store.Interfaces.Get(n, "eni-b"))
		runtime.ReadMemStats(&after)

		if len(open) != 1 || open[0].From != 1000 || open[0].To != 2000 || open[0].Rule.ID != "nested-00" {
			t.Errorf("got the openings %+v, want the ports of the first rule", open)
		}
		if mib := (after.TotalAlloc - before.TotalAlloc) >> 20; mib > 200 {
			t.Errorf("the analysis allocated %d MiB", mib)
		}
	})
}
