package hostnet

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// A second namespace is the guest. Its link is up from the start, but it answers only when it has its address.
func TestOnlyAConfiguredGuestAnswersARP(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	name := fmt.Sprintf("mt-arp%x", os.Getpid())
	vpc, guest := nstest.New(t, name), nstest.New(t, name+"g")
	nic := &agentpb.Interface{Mac: "02:00:00:00:00:05", PrivateIp: "10.9.0.5"}
	vpc.MustIP(t, "link add br0 type bridge", "addr add 10.9.0.1/24 dev br0", "link set br0 up",
		"link add tap0 type veth peer name eth0 netns "+guest.Name, "link set tap0 master br0 up")
	guest.MustIP(t, "link set eth0 address "+nic.Mac+" up", "addr add 10.9.0.6/24 dev eth0")
	answers := func() (ok bool) {
		ctx, cancel := context.WithTimeout(t.Context(), arpTimeout)
		defer cancel()
		require.NoError(t, vpc.Do(func() (err error) { ok, err = sendARP(ctx, "br0", "tap0", nic); return err }))
		return ok
	}
	if answers() {
		t.Error("a guest without its address answers")
	}
	guest.MustIP(t, "addr add 10.9.0.5/24 dev eth0")
	testkit.Wait(t, time.Minute, "the configured guest to answer", answers)
}
