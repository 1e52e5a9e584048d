package hostnet

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestEveryPublicAddressIsAnnounced(t *testing.T) {
	boot := &agentpb.Boot{Interfaces: []*agentpb.Interface{
		{PublicIp: "198.51.100.1", Secondary: []*agentpb.PrivateAddress{{PrivateIp: "10.0.0.6"}, {PublicIp: "198.51.100.2"}}},
		{Secondary: []*agentpb.PrivateAddress{{PublicIp: "198.51.100.3"}}},
	}}

	const want = "[198.51.100.1 198.51.100.2 198.51.100.3]"
	if got := fmt.Sprint(publicAddressesOf(boot)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
