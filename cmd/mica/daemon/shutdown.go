package daemon

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/stopall"
	"github.com/micacloud/mica/internal/upkeep"
)

const defaultPowerOff = "systemctl poweroff"

// stopGuestsCommand returns the command with which a shutdown's task stops this host's guests. Simulated guests need none.
func stopGuestsCommand(c *settings.Config) []string {
	if c.Hypervisor == "sim" {
		return nil
	}
	return []string{"/proc/self/exe", "stop-guests", "--run-dir", c.RunDir, "--name-prefix", c.NamePrefix, "--libvirt-socket", c.LibvirtURI}
}

// StopGuests shuts down all guests with this host's name prefix, and kills those that still run after a time.
func StopGuests(ctx context.Context, c *settings.Config, within time.Duration) (stopall.Result, error) {
	driver := newDriver(c, slog.New(slog.DiscardHandler))
	defer driver.Close()

	return stopall.Run(ctx, driver, within)
}

// IsShuttingDown reports whether systemd or `mica cluster shutdown` is turning this machine off.
func IsShuttingDown(ctx context.Context, c *settings.Config) bool {
	e := boot.Executor{ShutdownOrdered: LocalUpkeep(c).ShuttingDown}
	return e.HostIsShuttingDown(ctx)
}

// LocalUpkeep returns this machine's part in a shutdown, for a command that runs beside Mica.
func LocalUpkeep(c *settings.Config) *upkeep.Machine {
	m := &upkeep.Machine{RunDir: c.RunDir, PowerOffCommand: c.PowerOffCommand}
	if exists(c.AgentDir()) {
		m.StopGuestsCommand = stopGuestsCommand(c)
	}
	if exists("/run/systemd/system") && c.Hypervisor != "sim" {
		m.PowerOffCommand = cmp.Or(m.PowerOffCommand, defaultPowerOff)
	}
	return m
}
