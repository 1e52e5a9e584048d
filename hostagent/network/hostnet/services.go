package hostnet

import (
	"context"
	"time"

	"github.com/micacloud/mica/hostagent/network/dhcp"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/plan"
)

// service is a goroutine that runs one server for a VPC, such as its DNS resolver or a subnet's DHCP server.
type service struct {
	cancel context.CancelFunc
	done   chan struct{} // closed when the goroutine has returned
}

// wantedServices returns the run function of each service that the VPCs in input need, by a unique name such as
// "dns/vpc-ID". It also tells the metadata service that the VPCs' guests may have changed.
func (n *Network) wantedServices(input plan.Host) map[string]func(context.Context) error {
	out := map[string]func(context.Context) error{}
	for _, v := range input.VPCs {
		out["imds/"+v.ID] = func(ctx context.Context) error { return n.imds.Serve(ctx, v.ID) }
		out["ntp/"+v.ID] = func(ctx context.Context) error { return n.ntp.Serve(ctx, v.ID) }
		out["api/"+v.ID] = func(ctx context.Context) error { return n.api.Serve(ctx, v.ID) }
		if len(v.CIDRs6) > 0 && !input.NoIPv6 {
			out["imds6/"+v.ID] = func(ctx context.Context) error { return n.imds.Serve6(ctx, v.ID) }
			out["ntp6/"+v.ID] = func(ctx context.Context) error { return n.ntp.Serve6(ctx, v.ID) }
		}
		if v.DNS {
			out["dns/"+v.ID] = func(ctx context.Context) error { return n.dns.Serve(ctx, v.ID) }
		}
		if v.LogFlows {
			out["flow/"+v.ID] = func(ctx context.Context) error { return n.logFlows(ctx, v.ID) }
		}

		for _, s := range v.Subnets {
			if s.Gateway {
				continue
			}
			seg := dhcp.Segment{VPCID: v.ID, SubnetID: s.ID, Device: plan.BridgeName(s.ID)}
			out["dhcp/"+s.ID] = func(ctx context.Context) error { return n.dhcp.Serve(ctx, seg) }
			if s.CIDR6.IsValid() && !input.NoIPv6 { // the key includes the IPv6 range, so a new range restarts the service
				seg6 := dhcp.Segment6{Segment: seg, CIDR: s.CIDR6, Router: plan.RouterLinkLocal}
				out["dhcp6/"+s.ID+"/"+s.CIDR6.String()] = func(ctx context.Context) error { return n.dhcp.Serve6(ctx, seg6) }
			}
		}

		for _, i := range v.Interfaces {
			if i.ClientVPN != nil {
				out["vpn/"+i.ID] = func(ctx context.Context) error { return n.serveVPN(ctx, v.ID, i.ID) }
			}
			if i.VPCEndpoint {
				out["endpoint/"+i.ID] = func(ctx context.Context) error { return n.serveEndpoint(ctx, v.ID, i.ID) }
			}
			if i.Balancer {
				out["balancer/"+i.ID] = func(ctx context.Context) error { return n.serveBalancer(ctx, v.ID, i.ID) }
			}
		}

		n.imds.Changed(v.ID)
	}

	for _, box := range input.RouterBoxes {
		out["box/"+box.ID] = func(ctx context.Context) error { return n.serveBox(ctx, box.ID) }
	}
	return out
}

// startServices starts the wanted services that are not running yet.
func (n *Network) startServices(wanted map[string]func(context.Context) error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ctx == nil || n.ctx.Err() != nil {
		return
	}
	for key, serve := range wanted {
		n.startService(key, serve)
	}
}

// startService starts a service unless it is already running. Whenever the service returns, it is restarted after a
// pause, until it is stopped. The caller holds mu.
func (n *Network) startService(key string, serve func(context.Context) error) {
	if n.services[key] != nil {
		return
	}

	ctx, cancel := context.WithCancel(n.ctx)
	s := &service{cancel: cancel, done: make(chan struct{})}
	n.services[key] = s
	go func() {
		defer close(s.done)
		for ctx.Err() == nil {
			if err := serve(ctx); err != nil && ctx.Err() == nil {
				n.cfg.Log.Warn("a VPC service failed; restarting it", "service", key, "err", err)
			}
			backoff.Sleep(ctx, 200*time.Millisecond)
		}
	}()
}

// stopServices stops the services that are not in keep, and waits for them to return.
func (n *Network) stopServices(keep map[string]func(context.Context) error) {
	n.mu.Lock()
	var ended []*service
	for key, s := range n.services {
		if keep[key] == nil {
			s.cancel()
			ended = append(ended, s)
			delete(n.services, key)
		}
	}
	n.mu.Unlock()

	for _, s := range ended {
		<-s.done
	}
}
