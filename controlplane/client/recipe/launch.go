package recipe

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// LaunchOptions describe a launch.
type LaunchOptions struct {
	// Request lacks only the new security group. With the same client token and the same Group, a launch can be
	// repeated without creating anything twice.
	Request *gen.RunInstancesRequest `json:"-"`
	// Key is imported under the request's KeyName, unless that key pair exists. It may be nil.
	Key *LaunchKey `json:"key"`
	// Group is created for the instances' primary interfaces. It may be nil.
	Group *LaunchGroup `json:"group"`
	// Role names the instances' role or instance profile. It may be empty. A profile that is created for it is kept.
	Role string `json:"role"`
	// UniqueName fails the launch if an older instance has this name. It may be empty.
	UniqueName string `json:"unique_name"`
	// Fast enables fast launch for the request's image, type and root volume. It stays enabled if the launch fails.
	Fast bool `json:"fast"`
	// Wait fails the launch unless the instances reach the state running.
	Wait bool `json:"wait"`
	// Names gives each instance its own Name tag, which RunInstances cannot do.
	Names []string `json:"names"`
}

// LaunchKey is a public SSH key.
type LaunchKey struct {
	Text   string `json:"text"`
	Source string `json:"source"` // names the key in messages
}

// LaunchGroup is a security group that opens ports to all addresses of IPv4, IPv6 or both.
type LaunchGroup struct {
	// Name must have a random part, because a group with this name counts as the result of an earlier attempt.
	Name        string  `json:"name"`
	Description string  `json:"description"`
	VPC         string  `json:"vpc"` // empty for the default VPC
	Ports       []Ports `json:"ports"`
	IPv4        bool    `json:"ipv4"`
	IPv6        bool    `json:"ipv6"`
	// Advice follows the error if the group cannot be created.
	Advice string `json:"advice"`
}

// Ports is a range of ports. For ICMP, both ends are -1.
type Ports struct {
	Protocol string `json:"protocol"`
	From     int64  `json:"from"`
	To       int64  `json:"to"`
}

// Launch creates instances, with their key pair and security group. If only setting Names fails, it keeps the instances
// and returns them with the error, because a user who may launch need not be allowed to change tags.
func Launch(ctx context.Context, api *client.Client, o LaunchOptions, progress func(string)) ([]*gen.Instance, error) {
	all, err := perform(ctx, api, progress, o.launch)
	for n, i := range all[:min(len(all), len(o.Names))] {
		tags := client.Tags(map[string]string{"Name": o.Names[n]})
		request := &gen.CreateTagsRequest{Resources: []string{*i.InstanceId}, Tags: tags}
		if err := client.Call(ctx, api, request); err != nil {
			return all, err
		}
	}
	return all, err
}

func (o LaunchOptions) launch(r *run) []*gen.Instance {
	request := *o.Request
	if o.Role != "" {
		r.part("cannot give the instance its role", func() { ensureProfile(r, o.Role) })
		request.IamInstanceProfile = &gen.IamInstanceProfileSpecification{Name: &o.Role}
	}
	if o.Fast {
		r.part("cannot enable fast launch", func() { enableFastLaunch(r, &request) })
	}
	if o.Key != nil {
		r.part("cannot import your SSH key", func() { o.Key.ensure(r, request.KeyName) })
	}
	if o.Group != nil && r.proceeds() {
		r.part("cannot create the instance's security group", func() { addGroup(&request, o.Group.create(r)) })
		if r.err != nil && o.Group.Advice != "" {
			r.err = errors.Join(r.err, errors.New(o.Group.Advice))
		}
	}

	var all []*gen.Instance
	r.part(strings.TrimSpace("cannot launch "+o.UniqueName), func() {
		all = step(r, &request).Instances
		if r.err != nil && !client.Refused(r.err) {
			r.err = fmt.Errorf("%w; the instance may have been created, so check the list of instances", r.err)
		}
	})
	for _, i := range all {
		r.undoFunc("instance", i.InstanceId, func(ctx context.Context) error { return r.api.Terminate(ctx, i) })
	}

	for n, i := range all {
		if o.UniqueName != "" && r.proceeds() {
			r.err = CheckName(r.ctx, r.api, o.UniqueName, i)
		}
		if o.Wait && r.proceeds() {
			r.say("Waiting for %s to start...", *i.InstanceId)
			all[n], r.err = r.api.Await(r.ctx, i, "running", "pending")
		}
	}
	return all
}

// CheckName fails if an instance other than own, which may be nil, has a name. Of two concurrent launches with one
// name, the later launch fails when it checks again with its own instance.
func CheckName(ctx context.Context, api *client.Client, name string, own *gen.Instance) error {
	found, err := api.Instances(ctx, client.Live(), client.Filter("tag:Name", client.Literal(name)))
	for _, other := range found {
		if own == nil ||
			(*other.InstanceId != *own.InstanceId && !ptr.Val(other.LaunchTime).After(ptr.Val(own.LaunchTime))) {
			return fmt.Errorf("the name %q is in use by %s, which is %s; choose another name",
				name, *other.InstanceId, client.State(other))
		}
	}
	return err
}

func (k *LaunchKey) ensure(r *run, name *string) {
	// A user who may not describe key pairs may still be allowed to import one.
	request := &gen.DescribeKeyPairsRequest{KeyNames: []string{ptr.Val(name)}, IncludePublicKey: new(true)}
	if found, _ := client.Do(r.ctx, r.api, request); len(found.KeyPairs) > 0 {
		if !strings.HasPrefix(ptr.Val(found.KeyPairs[0].PublicKey), k.Text) {
			r.err = fmt.Errorf("the key pair %s contains another key than %s; delete the key pair", *name, k.Source)
		}
		return
	}

	step(r, &gen.ImportKeyPairRequest{KeyName: name, PublicKeyMaterial: []byte(k.Text)})
	if !r.tolerate("InvalidKeyPair.Duplicate") {
		undoWith(r, "key pair", name, &gen.DeleteKeyPairRequest{KeyName: name})
		r.say("Imported the public key of %s as the key pair %s.", k.Source, ptr.Val(name))
	}
}

func (g *LaunchGroup) create(r *run) string {
	request := &gen.CreateSecurityGroupRequest{
		GroupName: &g.Name, Description: &g.Description, VpcId: ptr.NonZero(g.VPC),
	}
	id := step(r, request).GroupId
	if apierr.Is(r.err, "InvalidGroup.Duplicate") { // an earlier try succeeded, and its response was lost
		byName := &gen.DescribeSecurityGroupsRequest{
			Filters: []*gen.Filter{client.Filter("group-name", client.Literal(g.Name))},
		}
		if found, _ := client.Do(context.WithoutCancel(r.ctx), r.api, byName); len(found.SecurityGroups) == 1 {
			id, r.err = found.SecurityGroups[0].GroupId, nil
		}
	}
	undoWith(r, "security group", id, &gen.DeleteSecurityGroupRequest{GroupId: id})

	if rules := g.rules(); len(rules) > 0 {
		step(r, &gen.AuthorizeSecurityGroupIngressRequest{GroupId: id, IpPermissions: rules})
		r.tolerate("InvalidPermission.Duplicate") // an earlier try added the rules
	}
	return ptr.Val(id)
}

func (g *LaunchGroup) rules() (rules []*gen.IpPermission) {
	for _, p := range g.Ports {
		if g.IPv4 {
			rules = append(rules, &gen.IpPermission{
				IpProtocol: &p.Protocol, FromPort: &p.From, ToPort: &p.To,
				IpRanges: []*gen.IpRange{{CidrIp: new(anyIPv4)}},
			})
		}
		if g.IPv6 {
			rules = append(rules, &gen.IpPermission{
				IpProtocol: new(strings.Replace(p.Protocol, "icmp", "icmpv6", 1)), FromPort: &p.From, ToPort: &p.To,
				Ipv6Ranges: []*gen.Ipv6Range{{CidrIpv6: new(anyIPv6)}},
			})
		}
	}
	return rules
}

// addGroup adds a security group to the primary interface. It copies the parts of the request that it changes.
func addGroup(request *gen.RunInstancesRequest, group string) {
	if len(request.NetworkInterfaces) == 0 {
		request.SecurityGroupIds = append([]string{group}, request.SecurityGroupIds...)
	}
	request.NetworkInterfaces = slices.Clone(request.NetworkInterfaces)
	for n, original := range request.NetworkInterfaces {
		if primary := *original; ptr.Val(primary.DeviceIndex) == 0 {
			primary.Groups = append([]string{group}, primary.Groups...)
			request.NetworkInterfaces[n] = &primary
		}
	}
}
