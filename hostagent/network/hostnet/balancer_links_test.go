package hostnet

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// Every host of a VPC is told its forwarders, even one whose kernel lacks TEE.
func TestForwardersNeedTheKernel(t *testing.T) {
	for _, capable := range []bool{true, false} {
		a, p := sharePlanner(t)
		p.canPreserveClientIP = func() bool { return capable }
		items := append(fabric(), member(0, 1, 0), elsewhere(1250, 1250, 3))
		items[0].GetVpc().Forwarders = []*agentpb.Forwarder{{Id: "eni-00000000000000abc", SubnetId: shareSubnet, PrivateIp: "10.0.9.9"}}
		update(t, a, &agentpb.Update{Complete: true, Put: items})
		s, err := p.next(a.NextView(true), environment{})
		require.NoError(t, err)
		if text := s.full.desired.String(); strings.Contains(text, "-j TEE") != capable {
			t.Errorf("the kernel has TEE: %v, but the plan is:\n%s", capable, text)
		}
	}
}
