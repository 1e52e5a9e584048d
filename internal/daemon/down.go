package daemon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/clientvpn"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
	"github.com/micacloud/mica/netplane/kernel"
)

// Down ends this host's guests, file servers and load balancers, and removes their networks.
func Down(ctx context.Context, cfg *Config) error {
	lock, err := kernel.LockHost(ctx, cfg.NamePrefix)
	if err != nil {
		return fmt.Errorf("%w; stop it first, or it will restart its guests", err)
	}
	defer lock.Close()
	k, err := kernel.New(kernel.Config{Prefix: cfg.NamePrefix})
	if err != nil {
		return err
	}
	none := func(string) bool { return false }
	return errors.Join(endGuests(ctx, cfg), fileserver.Servers{RunDir: cfg.RunDir}.StopAll(),
		balancer.Sweep(cfg.RunDir, none), clientvpn.Sweep(cfg.RunDir, none), bgp.Stop(cfg.RunDir), k.Cleanup(ctx))
}

func endGuests(ctx context.Context, cfg *Config) error {
	driver := newDriver(cfg, slog.Default())
	defer driver.Close()
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	guests, err := driver.Observe(ctx, "")
	if errors.Is(err, hypervisor.ErrUnavailable) {
		return nil // without libvirt there are no guests of ours
	}
	for _, g := range guests {
		err = errors.Join(err, driver.Signal(ctx, g.Instance, g.Epoch, hypervisor.Destroy), driver.Signal(ctx, g.Instance, g.Epoch, hypervisor.Forget))
	}
	return err
}

// newDriver returns a driver for commands that start no guests.
func newDriver(cfg *Config, log *slog.Logger) *libvirt.Driver {
	return openDriver(cfg, log, hypervisor.Host{}, topology.Host{})
}
