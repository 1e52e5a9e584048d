package nodes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/proto/agentpb"
)

// callTimeout limits a call to a host, which limits its own call to the guest.
const callTimeout = guestexec.Timeout + 5*time.Second

var (
	errNoInstance = errors.New("the instance does not exist")
	errRole       = errors.New("the instance needs an instance profile whose role allows ssm:UpdateInstanceInformation. " +
		"The managed policy AmazonSSMManagedInstanceCore allows it")
)

func ownInstance(r store.Reader, owner model.Owned, id string) *model.Instance {
	if i := store.Instances.Get(r, id); i != nil && i.Owned == owner {
		return i
	}
	return nil
}

func ownNode(c *action.Call, id string) *model.ManagedNode {
	if n := store.ManagedNodes.Get(c, id); n != nil && n.Owned == c.Owner() {
		return n
	}
	return nil
}

func terminated(i *model.Instance) bool { return i == nil || i.Effective() == model.WantTerminated }

// asInstance returns a call with the permissions of an instance's role.
func (s *service) asInstance(ctx context.Context, tx *store.Tx, i *model.Instance) (*action.Call, error) {
	role, trusts, err := iam.GuestRole(tx, i)
	if err != nil || !trusts {
		return nil, errRole
	}
	return s.env.ActFor(ctx, tx, i.Owned, model.Delegation{Principal: role.ID, Session: i.ID, Instance: i.ARN()}, i.ARN())
}

// roleAllows reports whether an instance's role has a permission on the instance.
func (s *service) roleAllows(ctx context.Context, tx *store.Tx, i *model.Instance, permission string) bool {
	c, err := s.asInstance(ctx, tx, i)
	return err == nil && s.require(c, permission, instanceResource(c, i.ID)) == nil
}

// reachable returns the boot in which scripts may run now, or the reason that there is none. Every call to a guest
// begins here, so a changed role takes effect at once. i may be nil.
func (s *service) reachable(ctx context.Context, tx *store.Tx, i *model.Instance) (*model.Boot, error) {
	switch {
	case terminated(i):
		return nil, errNoInstance
	case !s.roleAllows(ctx, tx, i, "ssm:UpdateInstanceInformation"):
		return nil, errRole
	case i.Platform == model.PlatformWindows:
		return nil, errors.New("only Linux guests are supported")
	}
	b := lifecycle.Boot(tx, i)
	if b == nil || b.Phase != model.PhaseRunning {
		return nil, fmt.Errorf("the instance is %s", lifecycle.State(tx, i).Name)
	}
	if h := store.Hosts.Get(tx, b.Host); h == nil || !slices.Contains(h.Features, model.FeatureGuestExec) {
		return nil, errors.New("the instance's host runs an older release of Mica. Ask the operator to upgrade the host")
	}
	return b, nil
}

// online returns nil if an instance is reachable and its guest answered the last ping, and otherwise the reason.
func (s *service) online(c *action.Call, id string) error {
	if _, err := s.reachable(c, c.Tx, ownInstance(c, c.Owner(), id)); err != nil {
		return err
	}
	switch n := ownNode(c, id); {
	case n == nil:
		return errors.New("the guest has not answered yet. It needs the package qemu-guest-agent. Try again in a few seconds")
	case n.Problem != "":
		return errors.New(n.Problem)
	}
	return nil
}

func scriptFor(b *model.Boot, script string) *agentpb.GuestExec {
	return &agentpb.GuestExec{InstanceId: b.Instance, Epoch: b.Epoch, Script: []byte(script)}
}

// run runs a script in a guest. After an error, the script may or may not have run.
func (s *service) run(ctx context.Context, b *model.Boot, script string) ([]byte, error) {
	if s.env.Command == nil {
		return nil, errors.New("this server has no connection to hosts")
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	reply, err := s.env.Command(ctx, b.Host, &agentpb.Command{Kind: &agentpb.Command_GuestExec{GuestExec: scriptFor(b, script)}})
	return reply.GetData(), err
}

func (s *service) getConnectionStatus(c *action.Call, in *ssm.GetConnectionStatusRequest) (*ssm.GetConnectionStatusResponse, error) {
	status := "connected"
	if s.acceptsSessions(c, *in.Target) != nil {
		status = "notconnected"
	}
	return &ssm.GetConnectionStatusResponse{Target: in.Target, Status: &status}, nil
}

func (s *service) describeInstanceInformation(
	c *action.Call, in *ssm.DescribeInstanceInformationRequest,
) (*ssm.DescribeInstanceInformationResult, error) {
	type node = *model.ManagedNode
	status := func(n node) string {
		if s.online(c, n.ID) != nil {
			return "ConnectionLost"
		}
		return "Online"
	}
	f := filter[node]{
		fields: map[string]func(node) string{
			"InstanceIds": func(n node) string { return n.ID }, "AgentVersion": func(n node) string { return n.AgentVersion },
			"PlatformTypes": func(node) string { return "Linux" }, "ResourceType": func(node) string { return "EC2Instance" },
			"PingStatus": status,
		},
		tags:  func(n node) model.Tags { return store.Instances.Get(c, n.ID).Tags },
		tests: []func(node) bool{func(n node) bool { return !n.LastPing.IsZero() && !terminated(store.Instances.Get(c, n.ID)) }},
	}
	for _, x := range in.Filters {
		f.add(*x.Key, "", x.Values...)
	}
	for _, x := range in.InstanceInformationFilterList {
		f.add(*x.Key, "", x.ValueSet...)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[node]{
		Name: "DescribeInstanceInformation", Rows: store.ManagedNodesByOwner.All(c, ownerKey(c.Owner())), Key: func(n node) string { return n.ID },
	})
	return &ssm.DescribeInstanceInformationResult{NextToken: next, InstanceInformationList: kit.Map(rows, func(n node) *ssm.InstanceInformation {
		return &ssm.InstanceInformation{
			InstanceId: &n.ID, PingStatus: new(status(n)), LastPingDateTime: &n.LastPing, AgentVersion: &n.AgentVersion,
			PlatformType: new("Linux"), PlatformName: &n.PlatformName, PlatformVersion: &n.PlatformVersion, ComputerName: &n.ComputerName,
			IPAddress: optional(privateAddress(c, n.ID)), ResourceType: new("EC2Instance"), SourceId: &n.ID, SourceType: new("AWS::EC2::Instance"),
		}
	})}, err
}

func privateAddress(r store.Reader, instance string) string {
	for n := range store.InterfacesByInstance.All(r, instance) {
		if n.DeviceIndex == 0 && n.PrivateIP.IsValid() {
			return n.PrivateIP.String()
		}
	}
	return ""
}
