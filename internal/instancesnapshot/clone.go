package instancesnapshot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/micacloud/mica/internal/apierr"
)

// tagLoginUser names the user for SSH. A clone has it as an instance tag, because its image may be deleted.
const tagLoginUser = "mica:login-user"

// tagDevices names the host devices that belong to an instance.
const tagDevices = "mica:devices"

// tagExpiresAt is the time at which an instance is stopped or terminated.
const tagExpiresAt = "mica:expires-at"

// Clone is the plan for a new instance that is a copy of another.
type Clone struct {
	name     string
	source   *instance
	from     *Snapshot // nil means the volumes' current content
	volumes  []*volume
	groups   []group
	lans     []localInterface
	tags     map[string]string
	userData string // in base64
}

// localInterface is the part of DescribeNetworkInterfaces' response that is needed to put a clone on a LAN.
type localInterface struct {
	Subnet  string `xml:"subnetId"`
	Index   int    `xml:"attachment>deviceIndex"`
	Outpost string `xml:"outpostArn"`
}

// secondaryLANs returns an instance's interfaces on LANs, except the primary interface.
func (c Client) secondaryLANs(ctx context.Context, i *instance) ([]localInterface, error) {
	if i.Outpost == "" {
		return nil, nil
	}
	var out struct {
		Interfaces []localInterface `xml:"networkInterfaceSet>item"`
	}
	err := c.EC2(ctx, "DescribeNetworkInterfaces", &out, filter("attachment.instance-id", i.ID)...)
	return slices.DeleteFunc(out.Interfaces, func(n localInterface) bool { return n.Outpost == "" || n.Index == 0 }), err
}

// PlanClone plans a copy of an instance and checks the caller's permissions. It changes nothing. The copy gets the volumes
// of a snapshot, or their current content if snapshotID is empty. All other settings are the instance's current settings.
func (c Client) PlanClone(ctx context.Context, instanceID, snapshotID, name string) (p *Clone, err error) {
	p = &Clone{}
	if p.name, err = checkName(name); err != nil {
		return nil, err
	}
	if p.source, err = c.instance(ctx, instanceID); err != nil {
		return nil, err
	}
	namesakes, err := c.instances(ctx, filter("tag:Name", escapeWildcards(p.name))...)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(namesakes, func(i *instance) bool { return !i.terminated() }) {
		return nil, fmt.Errorf("an instance named %q already exists; choose another name", p.name)
	}
	if snapshotID != "" {
		if p.from, err = c.usableSnapshot(ctx, p.source, snapshotID); err != nil {
			return nil, err
		}
	}
	if err := c.readSettings(ctx, p); err != nil {
		return nil, err
	}
	return p, c.permitted(ctx, p.calls()...)
}

// readSettings reads what DescribeInstances does not return.
func (c Client) readSettings(ctx context.Context, p *Clone) (err error) {
	var attribute struct {
		UserData string `xml:"userData>value"`
	}
	if err := c.EC2(ctx, "DescribeInstanceAttribute", &attribute, "InstanceId", p.source.ID, "Attribute", "userData"); err != nil {
		return err
	}
	p.userData = attribute.UserData
	if p.volumes, err = c.attachedVolumes(ctx, p.source.ID); err != nil {
		return err
	}
	if p.groups, err = c.groups(ctx, p.source.Groups); err != nil {
		return err
	}
	if p.lans, err = c.secondaryLANs(ctx, p.source); err != nil {
		return err
	}
	images, err := c.images(ctx, filter("image-id", p.source.Image)...)
	if err != nil {
		return err
	}
	p.tags = p.source.Tags.copyable()
	p.tags["Name"] = p.name
	delete(p.tags, tagDevices)   // the source keeps its devices
	delete(p.tags, tagExpiresAt) // it may have passed
	if len(images) > 0 && images[0].Tags.get(tagLoginUser) != "" {
		p.tags[tagLoginUser] = cmp.Or(p.tags[tagLoginUser], images[0].Tags.get(tagLoginUser))
	}
	return nil
}

// calls returns the calls that need permission. The source's image and groups stand in for those that do not exist yet.
func (p *Clone) calls() [][]string {
	image := p.source.Image
	if p.from != nil {
		image = p.from.ID
	}
	calls := [][]string{append([]string{"RunInstances"}, p.launchParams(image, p.source.Groups)...)}
	if p.from == nil {
		calls = append(calls, []string{"CreateImage", "InstanceId", p.source.ID, "Name", "dry-run"}, []string{"DeregisterImage", "ImageId", image})
	}
	if slices.ContainsFunc(p.groups, group.ofLaunch) {
		calls = append(calls, []string{"CreateSecurityGroup", "GroupName", "dry-run", "GroupDescription", "dry run", "VpcId", p.source.VPC})
	}
	return calls
}

// launchParams returns the parameters of RunInstances, without the key pair and the volumes.
func (p *Clone) launchParams(image string, groups []string) []string {
	i := p.source
	params := []string{
		"ImageId", image, "InstanceType", i.Type, "MinCount", "1", "MaxCount", "1", "UserData", p.userData, "IamInstanceProfile.Arn", i.Profile,
		"MetadataOptions.HttpTokens", i.Metadata.Tokens, "MetadataOptions.HttpPutResponseHopLimit", i.Metadata.HopLimit,
		"MetadataOptions.HttpEndpoint", i.Metadata.Endpoint, "MetadataOptions.InstanceMetadataTags", i.Metadata.Tags,
		"NetworkInterface.1.DeviceIndex", "0", "NetworkInterface.1.SubnetId", i.Subnet,
	}
	for n, lan := range p.lans {
		at := "NetworkInterface." + strconv.Itoa(n+2)
		params = append(params, at+".DeviceIndex", strconv.Itoa(lan.Index), at+".SubnetId", lan.Subnet)
	}
	// A stopped instance does not show whether it gets an address, and a launch with several interfaces cannot ask for one.
	// The subnet decides in these cases.
	if i.State == running && (len(p.lans) == 0 || i.PublicIP == "") {
		params = append(params, "NetworkInterface.1.AssociatePublicIpAddress", strconv.FormatBool(i.PublicIP != ""))
	}
	for n, id := range groups {
		params = append(params, "NetworkInterface.1.SecurityGroupId."+strconv.Itoa(n+1), id)
	}
	return append(params, tagSpec(1, "instance", p.tags)...)
}

// rootParams gives the clone's root volume the type of the source's, which an image does not record.
func (p *Clone) rootParams(s *Snapshot) []string {
	root := find(p.volumes, func(v *volume) bool { return v.Device == p.source.RootDevice })
	if root == nil {
		return nil
	}
	const at = "BlockDeviceMapping.1."
	return append(root.shapeParams(at+"Ebs.", "VolumeSize", s.Disks[0].GiB),
		at+"DeviceName", s.Disks[0].Device, at+"Ebs.DeleteOnTermination", strconv.FormatBool(root.DeleteOnTermination))
}

// Clone carries out a plan, and waits until the new instance runs. It returns the instance's ID if it was created, even
// with an error. The temporary snapshot is deleted also if ctx is canceled.
func (c Client) Clone(ctx context.Context, p *Clone) (id string, err error) {
	s := p.from
	if s == nil {
		var temporary string
		// A cancellation during this call would lose the ID of the snapshot to delete.
		creating, cancel := cleanupContext(ctx)
		defer cancel()
		if temporary, err = c.Create(creating, p.source.ID, fmt.Sprintf("temporary for clone %.60s (%.6s)", p.name, newToken())); err != nil {
			return "", err
		}
		defer func() {
			ctx, cancel := cleanupContext(ctx)
			defer cancel()
			if failure := c.Delete(ctx, temporary); failure != nil {
				err = errors.Join(err, fmt.Errorf("delete the temporary snapshot %s: %w", temporary, failure))
			}
		}()
		if s, err = c.Wait(ctx, temporary); err != nil {
			return "", err
		}
	}
	if id, err = c.launch(ctx, p, s); err != nil {
		return "", err
	}
	c.step("Starting %s", p.name)
	if _, err = c.started(ctx, id); err == nil {
		err = c.copyVolumeTags(ctx, p, id)
	}
	if err != nil {
		return id, fmt.Errorf("%s was created as %s, but: %w", p.name, id, err)
	}
	return id, nil
}

// launch creates the clone and its security groups. If it fails, it deletes the groups.
func (c Client) launch(ctx context.Context, p *Clone, s *Snapshot) (id string, err error) {
	var groups, created []string
	defer func() {
		if err != nil {
			err = errors.Join(err, c.deleteGroups(ctx, created))
		}
	}()
	for _, g := range p.groups {
		if !g.ofLaunch() {
			groups = append(groups, g.ID)
			continue
		}
		c.step("Copying the security group %s", g.Name)
		copied, err := c.copyGroup(ctx, g, p.name)
		if copied != "" {
			groups, created = append(groups, copied), append(created, copied)
		}
		if err != nil {
			return "", err
		}
	}
	var out struct {
		ID string `xml:"instancesSet>item>instanceId"`
	}
	params := slices.Concat(p.launchParams(s.ID, groups), p.rootParams(s), []string{"ClientToken", newToken()})
	err = c.EC2(ctx, "RunInstances", &out, append(slices.Clone(params), "KeyName", p.source.Key)...)
	if apierr.Is(err, "InvalidKeyPair.NotFound") { // the key pair was deleted, but the copied disk still has its public key
		err = c.EC2(ctx, "RunInstances", &out, params...)
	}
	return out.ID, err
}

// copyVolumeTags copies tags such as those that select volumes for scheduled snapshots.
func (c Client) copyVolumeTags(ctx context.Context, p *Clone, id string) error {
	copies, err := c.attachedVolumes(ctx, id)
	if err != nil {
		return err
	}
	for _, v := range p.volumes {
		tags := v.Tags.copyable()
		delete(tags, "Name")
		delete(tags, tagOrigin)
		if to := find(copies, func(x *volume) bool { return x.Device == v.Device }); to != nil && len(tags) > 0 {
			if err := c.tag(ctx, to.ID, tags); err != nil {
				return err
			}
		}
	}
	return nil
}
