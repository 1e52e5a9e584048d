package stacktest

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// hostDelay is how long hosts take for anything. It makes providers wait.
const hostDelay = time.Second

var hostFeatures = []string{
	model.FeatureBalancer, model.FeatureBalancerRewrites, model.FeatureBuckets, model.FeatureClientAddress, model.FeatureFileSystems,
	model.FeatureGuestAgent, model.FeatureHardware, model.FeatureHostedZones, model.FeatureIPv6, model.FeatureInstanceStore,
	model.FeatureAmazonFirmware, model.FeatureKeptHardware, model.FeaturePeripherals, model.FeaturePrivateLink, model.FeatureSavedMemory,
	model.FeatureVPCEndpoints, model.FeatureWindows,
	model.FeatureRouterBoxes, model.FeatureVPNBGP, model.FeatureVPNIPsec, model.FeatureVPNWireGuard,
}

// addHosts adds a host to each zone.
func (c *Cloud) addHosts(tx *store.Tx) (err error) {
	for n, zone := range c.config.EC2.Regions[0].Zones {
		err = errors.Join(err, c.addHost(tx, fmt.Sprint("host-", n+1), zone.Name, "x86_64"))
	}
	return err
}

func (c *Cloud) addHost(tx *store.Tx, id, zone, arch string) error {
	return c.addHostIn(tx, id, c.Identity.Region, zone, arch)
}

func (c *Cloud) addHostIn(tx *store.Tx, id, region, zone, arch string) error {
	return errors.Join(store.Hosts.Put(tx, &model.Host{
		ID: id, Name: id, Region: region, Zone: zone, Arch: arch, VCPUs: 256, MemoryMiB: 1 << 20, Disks: 26,
		Up: true, UpChanged: tx.Now(), Repository: "repository", Transfers: true, Features: hostFeatures,
		Firmware: []string{model.FirmwareUEFI},
	}), lifecycle.UpdateIndex(tx, c.config.EC2.Placement, id))
}

// runHosts reports for all hosts after each change of the state.
func (c *Cloud) runHosts(ctx context.Context) {
	var reported store.Version
	for tick := time.Tick(hostDelay); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		if c.HostsPaused.Load() || c.DB.Stale().Version() == reported {
			continue
		}

		reported = c.DB.Stale().Version()
		err := c.DB.Update(ctx, store.Meta{Action: "Report"}, func(tx *store.Tx) (err error) {
			for h := range store.Hosts.List(tx) {
				err = errors.Join(err, reportDisks(tx, h.ID), reportGuests(tx, h.ID), reportNodes(tx, h.ID), reportTunnels(tx, h.ID))
			}
			return err
		})
		if err != nil && ctx.Err() == nil {
			c.t.Errorf("the hosts' report: %v", err)
		}
	}
}

func reportGuests(tx *store.Tx, host string) (err error) {
	for b := range store.BootsByHost.All(tx, host) {
		i := store.Instances.Get(tx, b.Instance)
		if i == nil || b.Phase == model.PhaseReleased {
			continue
		}

		r := lifecycle.BootReport{Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseRunning}
		if lifecycle.WantOf(tx, i, b) != lifecycle.Run {
			r.Phase, r.Cause = model.PhaseReleased, model.EndAsked
		}
		for n := range store.InterfacesByInstance.All(tx, i.ID) {
			r.Attachments = append(r.Attachments, lifecycle.AttachmentReport{ID: n.AttachmentID, Gone: n.Leaving != model.LeaveNot})
		}
		for _, v := range lifecycle.DataVolumes(tx, i) {
			r.Attachments = append(r.Attachments, lifecycle.AttachmentReport{ID: v.Attachment, Gone: v.Leaving != model.LeaveNot})
		}
		err = errors.Join(err, lifecycle.ReportBoot(tx, host, r))
	}
	return err
}

func reportDisks(tx *store.Tx, host string) (err error) {
	for v := range store.VolumesByHost.All(tx, host) {
		r := lifecycle.VolumeReport{ID: v.ID, State: lifecycle.VolumeCreated, SizeGiB: v.SizeGiB, Arrived: v.Moves}
		if v.State == model.VolumeDeleting {
			r.State = lifecycle.VolumeDeleted
		}
		err = errors.Join(err, lifecycle.ReportVolume(tx, host, r),
			lifecycle.ReportFileServer(tx, v.ID, model.FileServer{Host: host, Serving: true}, 0))
	}

	for s := range store.SnapshotsByBusy.All(tx, host) {
		r := lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted}
		if s.State == model.SnapshotDeleted && !lifecycle.HasDependents(tx, s) {
			r.State = model.SnapshotDeleted
		}
		err = errors.Join(err, lifecycle.ReportSnapshot(tx, host, r))
	}
	return err
}

// reportNodes reports on gateways, endpoints, mount targets and load balancers. All targets are healthy.
func reportNodes(tx *store.Tx, host string) (err error) {
	targets := map[string]model.TargetSeen{}
	for t := range store.Targets.List(tx) {
		targets[balancing.Registration(t)] = model.TargetSeen{State: "healthy"}
	}

	for _, byHost := range lifecycle.NodesByHost {
		for n := range byHost.All(tx, host) {
			err = errors.Join(err, lifecycle.ReportNetworkNode(tx, host, n.ID, n.State == model.NATDeleting),
				balancing.ReportNode(tx, host, balancing.NodeReport{ID: n.ID, Targets: targets}))
		}
	}
	return err
}

// reportTunnels reports that the tunnels of all VPN connections run, and wait for their peers.
func reportTunnels(tx *store.Tx, host string) (err error) {
	tunnels := map[string]model.VPNTunnelStatus{}
	for c := range store.VPNConnections.List(tx) {
		for index := range c.Tunnels {
			tunnels[routerbox.TunnelID(c.ID, index)] = model.VPNTunnelStatus{Running: true}
		}
	}

	for box := range store.RouterBoxesByHost.All(tx, host) {
		err = errors.Join(err, routerbox.Report(tx, host, box.ID, tunnels))
	}
	return err
}
