package doctor

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestServerChecks(t *testing.T) {
	a := cluster.Seen{ID: "a", Name: "a", Voter: true, Healthy: true,
		APIAddress: cluster.AddressStatus{Able: true, Held: true}}
	voter := cluster.Seen{Name: "b", Voter: true, Healthy: true, APIAddress: cluster.AddressStatus{Able: true}}
	standby := cluster.Seen{Name: "b", Healthy: true, APIAddress: cluster.AddressStatus{Problem: "no cable"}}
	witness, lost := cluster.Seen{Name: "w", Witness: true, Healthy: true}, cluster.Seen{Name: "w", Witness: true}
	servers := func(all ...cluster.Seen) []doctor.Check { return witnessCheck(all) }
	address := func(all ...cluster.Seen) []doctor.Check {
		return addressCheck(&cluster.Overview{APIAddress: "10.0.0.5:8443", APIHolder: "a", Servers: all})
	}

	for _, c := range []struct {
		got   []doctor.Check
		warns bool
		want  string
	}{
		{servers(a), false, "[]"},
		{servers(a, voter, voter), false, "[]"},
		{servers(standby, a), true, "no witness. If a fails"},
		{servers(a, voter), true, "no witness. If either server fails"},
		{servers(a, voter, witness), false, "is the witness"},
		{servers(a, voter, lost), true, "w is unreachable"},
		{servers(a, witness), true, "add a second server"},
		{address(a, voter), false, "a (a) holds the API address https://10.0.0.5:8443"},
		{address(a, standby), true, "b cannot hold it: no cable; no other server"},
		{address(voter), true, "no server holds"},
	} {
		warns := len(c.got) > 0 && c.got[0].Status == doctor.Warn
		if warns != c.warns || !strings.Contains(fmt.Sprint(c.got), c.want) {
			t.Errorf("got %v, want %q", c.got, c.want)
		}
	}
}
