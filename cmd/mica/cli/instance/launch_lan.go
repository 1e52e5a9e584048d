package instance

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// launchLAN is the part of a launch that puts the instance on a LAN.
type launchLAN struct {
	name   string // empty if the instance is only in its VPC
	only   bool   // the LAN interface is the instance's only interface
	arn    string // of the LAN's Outpost
	subnet string // whose interfaces are on the LAN at deviceIndex
}

func (f *launchFlags) parseLAN(changed func(flag string) bool) (launchLAN, error) {
	l := launchLAN{name: f.lan, only: f.lanOnly}
	switch {
	case f.lanOnly && f.lan == "":
		return l, errors.New("--lan-only needs --lan NAME")
	case f.lanOnly && (f.userData != "" || changed("open") || changed("ssh-key")):
		return l, errors.New("--lan-only cannot be combined with --user-data, --ssh-key or --open, " +
			"because the instance has no metadata service and no security group")
	}
	return l, nil
}

func (l launchLAN) deviceIndex() int64 {
	if l.only {
		return 0
	}
	return 1
}

// findLAN looks up the LAN's Outpost, before anything is downloaded or created.
func (l *launch) findLAN(ctx context.Context) (err error) {
	if l.lan.name != "" {
		l.lan.arn, err = l.api.FindLAN(ctx, l.lan.name)
	}
	return err
}

// chooseLANSubnet finds or creates the subnet for the LAN interface, in the VPC and zone of the instance's other
// interface.
func (l *launch) chooseLANSubnet(ctx context.Context) (err error) {
	if l.lan.name != "" {
		want := cli.LANSubnet{Name: l.lan.name, Outpost: l.lan.arn, DeviceIndex: l.lan.deviceIndex(), VPC: l.vpc, Beside: l.subnet}
		l.lan.subnet, err = l.api.LANSubnet(ctx, want, cli.Steps(l.cmd))
	}
	return err
}

// addNetwork adds the instance's subnet or interfaces to a request.
func (l *launch) addNetwork(request *gen.RunInstancesRequest) {
	if l.lan.name == "" {
		request.SubnetId = ptr.NonZero(l.subnet)
		return
	}
	all := []*gen.InstanceNetworkInterfaceSpecification{
		{DeviceIndex: new(l.lan.deviceIndex()), SubnetId: &l.lan.subnet},
		{DeviceIndex: new(int64(0)), SubnetId: ptr.NonZero(l.subnet)},
	}
	request.NetworkInterfaces = all
	if l.lan.only {
		request.NetworkInterfaces = all[:1]
	}
}

// reportLAN tells the user how to find the instance on the LAN. Mica does not know the address that the LAN gives it.
func (l *launch) reportLAN(i *gen.Instance) {
	if l.lan.name == "" {
		return
	}
	out := l.cmd.OutOrStdout()
	for _, n := range i.NetworkInterfaces {
		if *n.SubnetId == l.lan.subnet && ptr.Val(ptr.Val(n.Attachment).DeviceIndex) == l.lan.deviceIndex() {
			fmt.Fprintf(out, "%s is on the LAN %s with the MAC address %s. The LAN's DHCP server gives it an "+
				"address.\n",
				client.Label(i), l.lan.name, *n.MacAddress)
		}
	}
	fmt.Fprintln(out, "Security groups do not apply on the LAN, so all of the instance's ports are open there.")
	if l.lan.only {
		fmt.Fprintf(out, "Open its serial console with:\n  %s\n", cli.CommandLine(l.cmd, "mica", "console", l.name))
	}
}
