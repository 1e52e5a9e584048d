package adminapi

import (
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestSwapWarnings(t *testing.T) {
	plain := model.HostSwap{Reported: true, MiB: 1000, Unencrypted: true}
	good := model.HostSwap{Reported: true, MiB: 4000, Compressed: true}
	for _, x := range []struct {
		cloudPercent int
		host         model.Host
		want         string
	}{
		{0, model.Host{Swap: plain}, "^$"},
		{200, model.Host{Swap: plain, MemoryPercent: 100}, "^$"},
		{200, model.Host{}, "^$"}, // the agent does not report its swap
		{150, model.Host{Swap: good}, "^$"},
		{200, model.Host{Swap: good, CephMiB: 4000}, "^$"},
		{100, model.Host{Swap: good, CephMiB: 5000}, "^it has promised 5000 MiB more .* stop or migrate guests$"},
		{200, model.Host{Swap: good}, "promise 8000 MiB more .* add 4000 MiB of swap, or lower the memory ratio$"},
		{0, model.Host{Swap: plain, MemoryPercent: 150}, "add 3000 MiB of swap.*not encrypted.*zswap is off"},
	} {
		x.host.MemoryMiB = 8000
		got := strings.Join(swapWarnings(&x.host, 8000, scheduler.Policy{MemoryPercent: x.cloudPercent}), " ")
		if !regexp.MustCompile(x.want).MatchString(got) {
			t.Errorf("%d%%, %+v: %q, want %s", x.cloudPercent, x.host.Swap, got, x.want)
		}
	}
}

func TestTooLittleSwapIsAProblem(t *testing.T) {
	c := newTwoHosts(t, "")
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "h1")
		h.Swap.Reported = true
		return store.Hosts.Put(tx, &h)
	})
	c.wantProblems(c.swapProblems)

	c.Placement.MemoryPercent = 150
	c.wantProblems(c.swapProblems, "host-lacks-swap: mica host show h1")
}
