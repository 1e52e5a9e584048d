package main

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/operator"
	"github.com/micacloud/mica/netplane/plan"
)

// sshTarget is a running instance and the way to reach it.
type sshTarget struct {
	id, user, keyName string
	started           time.Time
	address           string
	namespace         string // the network namespace to run ssh in, or empty
	proxy             string // ssh's ProxyCommand, or empty
	// hostKeys returns the keys on the console. It returns none if the console cannot be read.
	hostKeys func(context.Context) []string
}

// findSSHTarget looks for an instance in the caller's account. For root on a server, it then looks in all accounts and
// regions, whatever keys the environment has, unless a flag names a cloud.
func findSSHTarget(cmd *cobra.Command, name string, tunnel bool) (*sshTarget, error) {
	var own *gen.Instance
	c, err := newAWSClient(cmd)
	if err == nil {
		own, err = c.findInstance(cmd.Context(), name)
	}
	if err == nil && client.State(own) == "pending" {
		if own, err = c.Await(cmd.Context(), own, "running", "pending"); err != nil {
			return nil, err
		}
	}
	if err == nil {
		name = *own.InstanceId
	} else if choseCloudByFlag(cmd) {
		return nil, err
	}
	var e *adminapi.Explanation
	admin, adminErr := newAdminClient(cmd)
	if adminErr == nil {
		e, adminErr = admin.explain(cmd.Context(), name)
	}
	switch {
	case adminErr == nil:
		if err != nil && c != nil && !isLocalOperator(cmd, c) {
			fmt.Fprintf(cmd.ErrOrStderr(), "Using %s on this server, because the lookup at %s failed: %v\n", e.Instance.ID, c.endpoint, err)
		}
		return admin.sshTarget(cmd, e, tunnel)
	case err == nil:
		return c.sshTarget(cmd, own, tunnel) // the instance is not in this machine's cloud
	case isNoServer(adminErr):
		return nil, err
	}
	return nil, adminErr
}

// explain returns all that the server knows about an instance of any account.
func (c *adminClient) explain(ctx context.Context, name string) (*adminapi.Explanation, error) {
	var e adminapi.Explanation
	return &e, c.do(ctx, http.MethodGet, "/v1/instances/"+url.PathEscape(name), nil, &e)
}

func (c *adminClient) sshTarget(cmd *cobra.Command, e *adminapi.Explanation, tunnel bool) (*sshTarget, error) {
	i := e.Instance
	if i.State != "running" {
		return nil, notRunning(i.ID, i.State)
	}
	if len(e.Interfaces) > 0 && e.Interfaces[0].LAN != "" {
		return nil, fmt.Errorf("%s is only on a LAN, where Mica does not know its address; look up the MAC address %s in your router, "+
			"or use `mica console`", i.ID, e.Interfaces[0].MAC)
	}
	t := &sshTarget{id: i.ID, user: e.LoginUser, keyName: i.KeyName, address: i.PublicIP}
	if e.Record != nil {
		t.started = e.Record.LaunchTime
		t.preferUser(e.Record.Tags[model.TagLoginUser])
	}
	t.hostKeys = func(ctx context.Context) []string {
		var on adminapi.HostKeys
		_ = c.do(ctx, http.MethodGet, "/v1/instances/"+i.ID+"/host-keys", nil, &on)
		return on.Keys
	}
	if t.address != "" && !tunnel {
		return t, nil
	}
	namespace := plan.NamespaceName(c.cfg.NamePrefix, i.VPC)
	if len(e.Interfaces) == 0 {
		return t, t.useTunnel(cmd, i.PrivateIP)
	}
	switch primary := e.Interfaces[0]; {
	case !tunnel && hasLink(cmd.Context(), namespace, plan.TapName(c.cfg.NamePrefix, primary.ID)):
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

func (c *awsClient) sshTarget(cmd *cobra.Command, i *gen.Instance, tunnel bool) (*sshTarget, error) {
	if client.State(i) != "running" {
		return nil, notRunning(*i.InstanceId, client.State(i))
	}
	t := &sshTarget{
		id: *i.InstanceId, user: c.loginUser(cmd.Context(), *i.ImageId), keyName: ptr.Val(i.KeyName),
		started: ptr.Val(i.LaunchTime), address: ptr.Val(i.PublicIpAddress),
	}
	t.preferUser(client.Tag(i.Tags, model.TagLoginUser))
	t.hostKeys = func(ctx context.Context) []string {
		out, _ := client.Do(ctx, c.Client, &gen.GetConsoleOutputRequest{InstanceId: i.InstanceId, Latest: new(true)})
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
	if _, err := c.connectEndpoint(cmd.Context(), ptr.Val(i.VpcId)); err != nil {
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
	t.address, t.proxy = privateIP, strings.ReplaceAll(commandLine(cmd, program, "tunnel", t.id), "%", "%%")
	return err
}

// isIPv6Only reports whether an instance's primary interface is in an IPv6-only subnet.
func isIPv6Only(i *gen.Instance) bool {
	return ptr.Val(i.PrivateIpAddress) == "" && ptr.Val(i.Ipv6Address) != ""
}

func noIPv6Tunnel(name string) error {
	return fmt.Errorf("%s is in an IPv6-only subnet, and instance connect endpoints carry only IPv4; connect to its IPv6 address", name)
}

func notRunning(id, state string) error {
	return fmt.Errorf("cannot log in to %s: the instance is %s, not running", id, state)
}

// loginUser returns an image's login user, or "" if it is unknown or the caller may not describe the image.
func (c *awsClient) loginUser(ctx context.Context, image string) string {
	found, _ := c.images(ctx, &gen.DescribeImagesRequest{ImageIds: []string{image}})
	if len(found) == 0 {
		return ""
	}
	return client.Tag(found[0].Tags, model.TagLoginUser)
}
