package instance

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// sshTarget is a running instance and the way to reach it.
type sshTarget struct {
	id, user, keyName string
	started           time.Time
	address           string
	namespace         string // the network namespace to run ssh in, or empty
	proxy             string // ssh's ProxyCommand, or empty
	// hostKeys returns the keys on the console. It returns none if the console cannot be read.
	hostKeys func() []string
}

// findSSHTarget looks for an instance in the caller's account. For root on a server, it then looks in all accounts and
// regions, whatever keys the environment has, unless a flag names a cloud.
func findSSHTarget(cmd *cobra.Command, name string, tunnel bool) (*sshTarget, error) {
	var own *gen.Instance
	c, err := cli.NewAPI(cmd)
	if err == nil {
		own, err = c.FindInstance(cmd.Context(), name)
	}
	if err == nil && client.State(own) == "pending" {
		if own, err = c.Await(cmd.Context(), own, "running", "pending"); err != nil {
			return nil, err
		}
	}
	if err == nil {
		name = *own.InstanceId
	} else if cli.ChoseCloudByFlag(cmd) {
		return nil, err
	}

	e, adminErr := cli.GetHere[*operator.Explanation](cmd, cli.Path("/v1/instances", name))
	switch {
	case adminErr == nil:
		if err != nil && c != nil && !c.IsLocalOperator(cmd) {
			cmd.PrintErrf("Using %s on this server, because the lookup at %s failed: %v\n",
				e.Instance.ID, c.Endpoint, err)
		}
		return serverTarget(cmd, e, tunnel)
	case err == nil:
		return apiTarget(cmd, c, own, tunnel) // the instance is not in this machine's cloud
	case operator.IsNoServer(adminErr):
		return nil, err
	}
	return nil, adminErr
}

// serverTarget returns the way to an instance of any account, from what the server on this machine knows.
func serverTarget(cmd *cobra.Command, e *operator.Explanation, tunnel bool) (*sshTarget, error) {
	i := e.Instance
	if i.State != "running" {
		return nil, notRunning(i.ID, i.State)
	}
	if len(e.Interfaces) > 0 && e.Interfaces[0].LAN != "" {
		return nil, fmt.Errorf("%s is only on a LAN, where Mica does not know its address; "+
			"look up the MAC address %s in your router, or use `mica console`", i.ID, e.Interfaces[0].MAC)
	}
	t := &sshTarget{id: i.ID, user: e.LoginUser, keyName: i.KeyName, address: i.PublicIP}
	if e.Record != nil {
		t.started = e.Record.LaunchTime
		t.preferUser(e.Record.Tags[model.TagLoginUser])
	}
	t.hostKeys = func() []string {
		on, _ := cli.GetHere[operator.HostKeys](cmd, cli.Path("/v1/instances", i.ID, "host-keys"))
		return on.Keys
	}
	if t.address != "" && !tunnel {
		return t, nil
	}

	server, err := cli.FindServer(cmd)
	if err != nil {
		return nil, err
	}
	if len(e.Interfaces) == 0 {
		return t, t.useTunnel(cmd, i.PrivateIP)
	}
	primary := e.Interfaces[0]
	switch namespace, link := server.LinkOf(i.VPC, primary.ID); {
	case !tunnel && hasLink(cmd.Context(), namespace, link):
		t.address, t.namespace = primary.PrivateIP.String(), namespace
	case !primary.IPv6Only():
		return t, t.useTunnel(cmd, i.PrivateIP)
	case tunnel:
		return nil, noIPv6Tunnel(i.ID)
	case len(i.OutsideIPv6) > 0: // its host translates addresses into the LAN's prefix
		t.address = i.OutsideIPv6[0].Outside.String()
	default:
		t.address = primary.IPv6[0].IP.String()
	}
	return t, nil
}

// hasLink reports whether a network namespace of this machine has a link. Only the namespace on a guest's own host gets
// the guest's replies, because every host has the VPC's router address.
func hasLink(ctx context.Context, namespace, link string) bool {
	return exec.CommandContext(ctx, "ip", "-netns", namespace, "link", "show", "dev", link).Run() == nil
}

// apiTarget returns the way to an instance of the caller's account.
func apiTarget(cmd *cobra.Command, c *cli.API, i *gen.Instance, tunnel bool) (*sshTarget, error) {
	if client.State(i) != "running" {
		return nil, notRunning(*i.InstanceId, client.State(i))
	}
	t := &sshTarget{
		id: *i.InstanceId, user: loginUser(cmd.Context(), c, *i.ImageId), keyName: ptr.Val(i.KeyName),
		started: ptr.Val(i.LaunchTime), address: ptr.Val(i.PublicIpAddress),
	}
	t.preferUser(client.Tag(i.Tags, model.TagLoginUser))
	t.hostKeys = func() []string {
		out, _ := client.Do(cmd.Context(), c.Client,
			&gen.GetConsoleOutputRequest{InstanceId: i.InstanceId, Latest: new(true)})
		text, _ := base64.StdEncoding.DecodeString(ptr.Val(out.Output))
		return operator.HostKeysOn(text)
	}
	if t.address != "" && !tunnel {
		return t, nil
	}
	if isIPv6Only(i) {
		if tunnel {
			return nil, noIPv6Tunnel(client.Label(i))
		}
		t.address = *i.Ipv6Address
		return t, nil
	}
	if _, err := connectEndpoint(cmd.Context(), c, ptr.Val(i.VpcId)); err != nil {
		if t.address == "" {
			err = fmt.Errorf("%s has no public address, and %w", client.Label(i), err)
		}
		return nil, err
	}
	return t, t.useTunnel(cmd, ptr.Val(i.PrivateIpAddress))
}

// preferUser replaces the image's login user by the one in the instance's tag, if that is a valid name.
func (t *sshTarget) preferUser(tagged string) {
	if publisher.ValidUser(tagged) {
		t.user = tagged
	}
}

// useTunnel makes ssh connect through `mica tunnel`.
func (t *sshTarget) useTunnel(cmd *cobra.Command, privateIP string) error {
	program, err := os.Executable()
	t.address, t.proxy = privateIP, strings.ReplaceAll(cli.CommandLine(cmd, program, "tunnel", t.id), "%", "%%")
	return err
}

// isIPv6Only reports whether an instance's primary interface is in an IPv6-only subnet.
func isIPv6Only(i *gen.Instance) bool {
	return ptr.Val(i.PrivateIpAddress) == "" && ptr.Val(i.Ipv6Address) != ""
}

func noIPv6Tunnel(name string) error {
	return fmt.Errorf("%s is in an IPv6-only subnet, and instance connect endpoints carry only IPv4; "+
		"connect to its IPv6 address", name)
}

func notRunning(id, state string) error {
	return fmt.Errorf("cannot log in to %s: the instance is %s, not running", id, state)
}

// loginUser returns an image's login user, or "" if it is unknown or the caller may not describe the image.
func loginUser(ctx context.Context, c *cli.API, image string) string {
	found, _ := c.Images(ctx, &gen.DescribeImagesRequest{ImageIds: []string{image}})
	if len(found) == 0 {
		return ""
	}
	return client.Tag(found[0].Tags, model.TagLoginUser)
}
