package daemon

import (
	"os"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/network/ntp"
)

// newClock returns this server's clock of the cloud's time.
func newClock(c *settings.Server) *clock.Clock {
	name, _ := os.Hostname() // without it, this machine's agent only counts as another machine
	synchronized := func() bool {
		kernel, err := ntp.HostClock()
		return err == nil && kernel.Synchronized && c.ClockOffset == 0
	}

	return clock.New(clock.Machine{
		Name: name, HearsOthers: c.ClusterListen != "", Wall: c.Now, Uptime: guardian.Now, Synchronized: synchronized,
	})
}

// cloudNow returns the cloud's time.
func (s *serverProcess) cloudNow() time.Time { return s.node.Stale().Now() }
