package daemon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/clientvpn"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
	"github.com/micacloud/mica/netplane/kernel"
)

// Down ends this host's guests, file servers and load balancers, and removes their networks.
// Unless otherClouds is set, it leaves those of another cloud with the same name prefix, and names them in its error.
// It calls ended for each guest that it has powered off.
func Down(ctx context.Context, cfg *settings.Config, otherClouds bool, ended func(instance string)) error {
	lock, err := kernel.LockHost(ctx, cfg.NamePrefix)
	if err != nil {
		return fmt.Errorf("%w; stop it first, or it will restart its guests", err)
	}
	defer lock.Close()

	k, err := kernel.New(kernel.Config{Prefix: cfg.NamePrefix})
	if err != nil {
		return err
	}
	driver := newDriver(cfg, slog.New(slog.DiscardHandler))
	defer driver.Close()

	own, err := findHoldings(ctx, cfg.NamePrefix, driver)
	if err != nil {
		return err
	}
	var foreign holdings
	if !otherClouds {
		own, foreign = own.split(cfg.DataDir)
	}

	err = endGuests(ctx, driver, own.guests, ended)

	// Two clouds can have the same run directory, so the processes in it belong to the owner of the networks.
	// A guest on a LAN has links but no namespace.
	if isAt(own.networksOwner, cfg.DataDir) || !foreign.inUse() {
		err = errors.Join(err, removeNetworks(ctx, cfg, k))
	}

	if foreign.inUse() {
		err = errors.Join(err, fmt.Errorf("these do not belong to the cloud in %s, and were left as they are:\n%s\n"+
			"To power them off, give their cloud's --data-dir. If that directory was lost or moved, add --other-clouds", cfg.DataDir, foreign))
	}
	return err
}

func endGuests(ctx context.Context, driver *libvirt.Driver, guests []hypervisor.Guest, ended func(instance string)) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	var failures []error
	for _, g := range guests {
		err := driver.Signal(ctx, g.Instance, g.Epoch, hypervisor.Destroy)
		if err == nil && isAlive(g) {
			ended(g.Instance)
		}
		failures = append(failures, err, driver.Signal(ctx, g.Instance, g.Epoch, hypervisor.Forget))
	}
	return errors.Join(failures...)
}

// removeNetworks stops the processes that serve the networks, and removes the networks.
func removeNetworks(ctx context.Context, cfg *settings.Config, k *kernel.Kernel) error {
	none := func(string) bool { return false }
	err := errors.Join(
		fileserver.Servers{RunDir: cfg.RunDir}.StopAll(),
		balancer.Sweep(cfg.RunDir, none),
		clientvpn.Sweep(cfg.RunDir, none),
		sitevpn.Sweep(cfg.RunDir, none),
		bgp.Stop(cfg.RunDir),
		k.Cleanup(ctx),
	)
	if err != nil {
		return err
	}
	return k.Release()
}

// newDriver returns a driver for commands that start no guests.
func newDriver(cfg *settings.Config, log *slog.Logger) *libvirt.Driver {
	return openDriver(cfg, log, hypervisor.Host{}, topology.Host{})
}
