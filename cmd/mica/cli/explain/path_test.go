package explain

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func TestPrintPathNamesRoutersAndObstacles(t *testing.T) {
	h := model.Header{Source: netip.MustParseAddr("10.0.0.5"), Destination: netip.MustParseAddr("10.0.1.7"), Protocol: "icmp"}
	router := model.Hop{Kind: model.HopInterface, ID: "eni-r", Header: h}
	p := &adminapi.Path{
		Result: model.Reachability{
			Forward: []model.Hop{router, router},
			Obstacles: []model.Obstacle{
				{Hop: model.Hop{Kind: model.HopInterface, VPC: "vpc-1", Header: h}},
				{Hop: model.Hop{Kind: model.HopGroup, VPC: "vpc-1", Egress: true, Header: h}, Groups: []string{"sg-1", "sg-2"}},
			},
		},
		Live: &adminapi.Live{Header: h, Verdict: adminapi.VerdictReached, Router: "eni-r"},
	}

	var out strings.Builder
	printPath(&out, p, "")
	require.NoError(t, printLive(&out, p, ""))

	for _, want := range []string{
		"1 network interface eni-r, 10.0.0.5 > 10.0.1.7",
		"2 the instance forwards the packet through eni-r",
		"no network interface in vpc-1 has the address 10.0.1.7",
		"security groups sg-1, sg-2 egress, 10.0.0.5 > 10.0.1.7",
		"The model says not reachable for an unchanged packet; the instance at eni-r may have translated it",
	} {
		if !strings.Contains(out.String(), want+"\n") {
			t.Errorf("no line ends with %q in\n%s", want, out.String())
		}
	}
}
