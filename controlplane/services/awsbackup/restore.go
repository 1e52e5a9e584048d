package awsbackup

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/efs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/relaunch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// metadataOf returns settings in the form of RestoreMetadata, where structures and lists are JSON.
func metadataOf(settings value.Map) map[string]string {
	out := map[string]string{}
	for name, v := range value.Of(settings).(value.Map) {
		if text := value.Text(v); text != "" && text != "{}" {
			out[name] = text
		}
	}
	return out
}

func instanceMetadata(r store.Reader, i *model.Instance) map[string]string {
	in := relaunch.Request(r, i)
	in.MinCount, in.MaxCount, in.UserData, in.IamInstanceProfile = nil, nil, nil, nil
	settings := value.Of(in).(value.Map)
	settings["IamInstanceProfileName"], settings["VpcId"] = ptr.Val(store.InstanceProfiles.Get(r, i.Profile.Profile)).Name, i.VPCID

	primary := relaunch.Interface(store.Interfaces.Get(r, i.Interfaces[0]))
	settings["SubnetId"], settings["SecurityGroupIds"] = primary.SubnetId, primary.Groups
	primary.SubnetId, primary.Groups = nil, nil
	settings["NetworkInterfaces"] = []any{primary}
	return metadataOf(settings)
}

func volumeMetadata(v *model.Volume) map[string]string {
	iops, throughput := relaunch.Rates(v.Shape())
	return metadataOf(value.Map{
		"volumeId": v.ID, "availabilityZone": v.Zone, "volumeType": v.Type, "volumeSize": v.SizeGiB, "iops": iops, "throughput": throughput,
		"encrypted": ptr.NonZero(v.KMSKey != ""), "kmsKeyId": v.KMSKey,
	})
}

// restore is a restore in its transaction.
type restore struct {
	*service
	as    *action.Call
	point *model.RecoveryPoint
	// settings are the recovery point's metadata with the request's, by names in lower case. An empty value removes a setting.
	settings value.Map
	copyTags bool
}

func (r *restore) merge(metadata map[string]string) (err error) {
	for name, text := range metadata {
		key := strings.ToLower(name)
		r.settings[key] = text
		switch {
		case text == "" || strings.HasPrefix(key, "aws:backup:"):
			delete(r.settings, key)
		case text[0] == '{' || text[0] == '[':
			if r.settings[key], err = value.Parse(text); err != nil {
				return invalid("The metadata '%s' is not valid JSON: %v.", apierr.Clip(name), err)
			}
		}
	}
	return nil
}

// take removes a setting, and returns it.
func (r *restore) take(name string) any {
	defer delete(r.settings, name)
	return r.settings[name]
}

// tags returns the tags of the new resource.
func (r *restore) tags() model.Tags {
	always := []string{model.TagEC2Identity, model.TagWatchdog, model.TagLoginUser}
	never := []string{model.TagDevices, model.TagUUID, model.TagExpiresAt, model.TagExpiryAction, model.TagOrigin, model.TagMAC}
	return keepTags(r.point.SourceTags, func(key string) bool {
		return slices.Contains(always, key) || (r.copyTags && !slices.Contains(never, key))
	})
}

// call runs an EC2 action with the remaining settings as its request. The decoder refuses those that it does not know.
func (r *restore) call(name, tagged string) (wire.Output, error) {
	if tags := r.tags(); len(tags) > 0 {
		r.settings["tagspecifications"] = append(r.settings.List("tagspecifications"), value.Map{"ResourceType": tagged, "Tags": tags})
	}
	a, err := r.env.Action(name)
	if err != nil {
		return nil, err
	}
	in, _, err := provider.Decode(a, r.settings)
	if err != nil {
		return nil, invalid("The metadata is not valid: %v", err)
	}
	if dry, _ := in.AsksDryRun(); dry {
		return nil, invalid("The metadata must not have DryRun.")
	}
	return r.env.Run(r.as, name, in)
}

func (r *restore) instance() (id string, err error) {
	in := r.settings
	in["imageid"], in["mincount"], in["maxcount"] = r.point.Image, 1, 1
	r.take("vpcid") // the subnet decides
	in.Set("iaminstanceprofile.Name", r.take("iaminstanceprofilename"))

	requireTokens, err := value.Map{"RequireIMDSv2": r.take("requireimdsv2")}.Flag("RequireIMDSv2")
	if err != nil {
		return "", invalid("The metadata %v.", err)
	}
	if requireTokens {
		in.Set("metadataoptions.HttpTokens", "required")
	}
	if all := in.Maps("networkinterfaces"); len(all) > 0 {
		moved := in.Text("subnetid") != r.point.Metadata["SubnetId"]
		if moved && in.Text("networkinterfaces") == r.point.Metadata["NetworkInterfaces"] { // the new subnet decides about IPv6
			maps.DeleteFunc(all[0], func(name string, _ any) bool { return strings.Contains(name, "Ipv6") })
		}
		primary := value.Map{"SubnetId": r.take("subnetid"), "Groups": r.take("securitygroupids")}.With(all[0])
		maps.Copy(all[0], primary)
	}

	key := in.Text("keyname")
	exists := func(k *model.KeyPair) bool { return k.Region == r.as.Region && k.Name == key }
	if key == r.point.Metadata["KeyName"] && !slices.ContainsFunc(slices.Collect(store.KeyPairsByAccount.All(r.as, r.as.Account)), exists) {
		r.take("keyname") // the disk still has the public key
	}

	out, err := r.call("ec2:RunInstances", "instance")
	if err != nil {
		return "", err
	}
	return *out.(*gen.Reservation).Instances[0].InstanceId, nil
}

func (r *restore) volume() (id string, err error) {
	r.take("volumeid")
	r.settings["snapshotid"], r.settings["size"] = r.point.Snapshots[0], r.take("volumesize")
	for _, rate := range []string{"iops", "throughput"} { // those of the original's type
		if r.settings.Text("volumetype") != r.point.Metadata["volumeType"] && r.settings.Text(rate) == r.point.Metadata[rate] {
			r.take(rate)
		}
	}

	out, err := r.call("ec2:CreateVolume", "volume")
	if err != nil {
		return "", err
	}
	return *out.(*gen.Volume).VolumeId, nil
}

func (r *restore) fileSystem() (id string, err error) {
	c, x := r.as, store.Snapshots.Get(r.as, r.point.Snapshots[0])
	zone, token := value.Text(r.take("availabilityzone")), value.Text(r.take("creationtoken"))
	fixed := map[string]string{
		"file-system-id": x.FileSystem, "newfilesystem": "true", "performancemode": "generalPurpose",
		"encrypted": strconv.FormatBool(x.KMSKey != ""), "kmskeyid": x.KMSKey,
	}
	for _, name := range r.settings.Names() {
		if !strings.EqualFold(r.settings.Text(name), fixed[name]) {
			return "", invalid("This value of '%s' is not supported. A restore creates a new file system with all files and the same encryption.",
				apierr.Clip(name))
		}
	}

	needs := append(kit.UseKey(c, x.KMSKey, "elasticfilesystem", "CreateGrant"),
		wire.Resource{ARN: r.point.Source.Resource, Action: "elasticfilesystem:Restore"},
		wire.Resource{ARN: c.ARN("elasticfilesystem", "file-system/*"), Action: "elasticfilesystem:CreateFileSystem"}.
			With("elasticfilesystem:Encrypted", fixed["encrypted"]))
	if err := r.env.Require(c, needs...); err != nil {
		return "", err
	}
	return efs.Restore(c, r.limits.Cloud, x, zone, token, r.tags())
}

// markVolumes marks the new volumes to be loaded at once, with their UEFI variables and TPM state. It returns their
// IDs.
func (r *restore) markVolumes(x *resource) (marked []string, err error) {
	volumes := []*model.Volume{x.volume}
	if x.kind == typeInstance {
		volumes = slices.Collect(store.VolumesByInstance.All(r.as, x.id))
	}
	for _, v := range volumes {
		if !slices.Contains(r.point.Snapshots, v.SnapshotID) {
			continue
		}
		next := *v
		next.Restore, next.Filled = model.RestoreLoading, r.as.Now()
		if x.kind == typeInstance && r.copyTags && len(v.Tags) == 0 {
			next.Tags = plainTags(store.Snapshots.Get(r.as, v.SnapshotID).Tags)
		}
		if err := store.Volumes.Put(r.as.Tx, &next); err != nil {
			return nil, err
		}
		marked = append(marked, v.ID)
	}
	return marked, err
}

var restorers = map[string]func(*restore) (string, error){
	typeInstance: (*restore).instance, typeVolume: (*restore).volume, typeFileSystem: (*restore).fileSystem,
}

func (s *service) newRestore(c *action.Call, in *api.StartRestoreJobInput) (*restore, error) {
	p, err := findPoint(c, *in.RecoveryPointArn)
	if err = cmp.Or(err, roomForJob(c, c.Owner())); err != nil {
		return nil, err
	}
	if status, why := statusOf(c, p); status != completed {
		return nil, refused("The recovery point has the status %s. %s", status, why)
	}
	if !is(in.ResourceType, p.Source.Type) || len(kit.Pack(in.Metadata)) > 64<<10 {
		return nil, invalid("ResourceType must be %s, and Metadata can have at most 64 KiB.", p.Source.Type)
	}

	d, err := s.env.Delegate(c, principal, ptr.Val(in.IamRoleArn), p.Source.Vault)
	if err != nil {
		return nil, err
	}
	r := &restore{service: s, point: p, settings: value.Map{}, copyTags: ptr.Val(in.CopySourceTagsToRestoredResource)}
	if r.as, err = s.env.ActFor(c.Context, c.Tx, p.Owned, d, p.Source.Vault); err != nil {
		return nil, err
	}
	if err := cmp.Or(r.merge(p.Metadata), r.merge(in.Metadata)); err != nil {
		return nil, err
	}
	return r, r.checkPlace()
}

func (s *service) startRestore(c *action.Call, in *api.StartRestoreJobInput) (*api.StartRestoreJobOutput, error) {
	r, err := s.newRestore(c, in)
	if err != nil {
		return nil, err
	}
	id, err := restorers[r.point.Source.Type](r)
	if provider.IsMissing(err) {
		return nil, invalid("%v. Name a replacement in Metadata, such as SubnetId or SecurityGroupIds.", strings.TrimSuffix(err.Error(), "."))
	} else if err != nil {
		return nil, err
	}

	x := resourceWithID(c, c.Owner(), id)
	j := &model.VaultJob{
		ID: ids.UUID(), Owned: c.Owner(), Restore: true, Source: r.point.Source, Point: r.point.ID, Result: x.arn, State: running, Created: c.Now(),
	}
	j.Source.Role = ptr.Val(in.IamRoleArn)
	if j.Volumes, err = r.markVolumes(x); err != nil {
		return nil, err
	}
	return &api.StartRestoreJobOutput{RestoreJobId: &j.ID}, saveJob(c.Tx, j)
}

// judgeRestore completes a restore when the new resource no longer needs the recovery point.
func judgeRestore(r store.Reader, j *model.VaultJob) (state, message string) {
	name, _ := arn.Parse(j.Result)
	i := store.Instances.Get(r, name.Name())
	if i != nil && i.Effective() == model.WantTerminated {
		return failed, "The instance was terminated: " + model.StateReasonOf(i).Message
	}

	for _, id := range j.Volumes {
		v := store.Volumes.Get(r, id)
		if v == nil || v.State == model.VolumeDeleting || v.Bin.Holds() {
			return failed, "The resource was deleted before it had all its data."
		}
		switch damage := ptr.Val(store.Snapshots.Get(r, v.SnapshotID)).Damage; {
		case v.State == model.VolumeError || (v.Loading && damage != ""):
			return failed, "The data could not be loaded: " + cmp.Or(damage, v.Fault)
		case v.Loading:
			message = cmp.Or(message, strings.TrimSpace("Loading the data. "+v.Fault))
		}
	}

	if i != nil && lifecycle.State(r, i) == model.StatePending {
		message = cmp.Or(message, "Starting the instance.")
	}
	if f := store.FileSystems.Get(r, name.Name()); f != nil {
		if state, _ := lifecycle.FileSystemState(r, f); state != "available" {
			message = cmp.Or(message, "Starting the file system.")
		}
	}
	if message != "" {
		return running, message
	}
	return completed, ""
}
