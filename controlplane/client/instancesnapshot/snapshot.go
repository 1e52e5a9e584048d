package instancesnapshot

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The tags of a snapshot's image, besides Name.
const (
	TagSnapshotOf   = "mica:snapshot-of"   // the instance's ID
	tagInstanceName = "mica:instance-name" // the instance's name at the time, for when it is terminated
	TagVolume       = "mica:volume:"       // followed by a device name; the value is the origin of that volume
)

// The states of a snapshot, which are those of its image.
const (
	Pending   = "pending"
	Available = "available"
	Failed    = "failed"
)

// Snapshot is the content of all volumes of an instance at one moment.
type Snapshot struct {
	ID           string    `json:"id"` // of the image
	Name         string    `json:"name"`
	Instance     string    `json:"instance_id"`
	InstanceName string    `json:"instance_name"` // when the snapshot was taken
	Created      time.Time `json:"created"`
	State        string    `json:"state"`
	Percent      int       `json:"percent"`
	Reason       string    `json:"reason,omitempty"` // why it failed
	Disks        []Disk    `json:"volumes"`
}

// Disk is one volume in a Snapshot.
type Disk struct {
	Device   string `json:"device"`
	Snapshot string `json:"snapshot_id"`
	GiB      int    `json:"size_gib"`
}

// GiB returns the total size of the snapshot's volumes.
func (s *Snapshot) GiB() (total int) {
	for _, d := range s.Disks {
		total += d.GiB
	}
	return total
}

// usable returns why an instance cannot be restored from the snapshot, or nil.
func (s *Snapshot) usable() error {
	switch s.State {
	case Available:
		return nil
	case Failed:
		return fmt.Errorf("the snapshot %q failed: %s", s.Name, cmp.Or(s.Reason, "no reason was reported"))
	case Pending:
		return fmt.Errorf("the snapshot %q is only %d%% complete; try again when it is available", s.Name, s.Percent)
	}
	return fmt.Errorf("the snapshot %q is %s", s.Name, s.State)
}

// List returns the snapshots of an instance, or of all instances if instanceID is empty. The newest is first.
func (c Client) List(ctx context.Context, instanceID string) ([]*Snapshot, error) {
	return c.snapshots(ctx, client.Filter("tag:"+TagSnapshotOf, cmp.Or(client.Literal(instanceID), "*")))
}

// Get returns the snapshot with an image ID.
func (c Client) Get(ctx context.Context, id string) (*Snapshot, error) {
	found, err := c.snapshots(ctx, client.Filter("image-id", client.Literal(id)))
	if err != nil {
		return nil, err
	}
	if len(found) != 1 || found[0].ID != id || found[0].Instance == "" {
		return nil, fmt.Errorf("the instance snapshot %q does not exist", id)
	}
	return found[0], nil
}

func (c Client) snapshots(ctx context.Context, filter *gen.Filter) ([]*Snapshot, error) {
	out, err := client.Do(ctx, c.API, &gen.DescribeImagesRequest{
		Owners: []string{"self"}, Filters: []*gen.Filter{filter},
	})
	if err != nil {
		return nil, err
	}

	all := []*Snapshot{}
	for _, i := range out.Images {
		s := &Snapshot{
			ID: *i.ImageId, Name: cmp.Or(client.Tag(i.Tags, "Name"), *i.ImageId), State: ptr.Val(i.State),
			Instance: client.Tag(i.Tags, TagSnapshotOf), InstanceName: client.Tag(i.Tags, tagInstanceName),
		}
		s.Created, _ = time.Parse(time.RFC3339, ptr.Val(i.CreationDate)) // the API has only this format
		for _, m := range i.BlockDeviceMappings {
			ebs := ptr.Val(m.Ebs)
			s.Disks = append(s.Disks, Disk{
				ptr.Val(m.DeviceName), ptr.Val(ebs.SnapshotId), int(ptr.Val(ebs.VolumeSize)),
			})
		}
		all = append(all, s)
	}

	slices.SortFunc(all, func(a, b *Snapshot) int { return b.Created.Compare(a.Created) })
	return all, c.addProgress(ctx, all)
}

// addProgress reads progress and failures from the volumes' snapshots. Verification can fail one after its image is available.
func (c Client) addProgress(ctx context.Context, all []*Snapshot) error {
	if len(all) == 0 {
		return nil
	}
	out, err := client.Do(ctx, c.API, &gen.DescribeSnapshotsRequest{
		OwnerIds: []string{"self"}, Filters: []*gen.Filter{client.Filter("status", "pending", "error")},
	})
	if err != nil {
		return err
	}
	for _, s := range all {
		s.Percent = 100
		for _, x := range out.Snapshots {
			if !slices.ContainsFunc(s.Disks, func(d Disk) bool { return d.Snapshot == *x.SnapshotId }) {
				continue
			}
			percent, _ := strconv.Atoi(strings.TrimSuffix(ptr.Val(x.Progress), "%")) // no number means no progress
			s.Percent = min(s.Percent, percent)
			if ptr.Val(x.State) == "error" {
				s.State, s.Reason = Failed, ptr.Val(x.StateMessage)
			}
		}
	}
	return nil
}

// maxName leaves room in a tag's value for the instance's name.
const maxName = 100

// CheckName returns the name of a snapshot or clone without surrounding spaces.
func CheckName(name string) (string, error) {
	name = strings.TrimSpace(name)
	switch {
	case name == "":
		return "", errors.New("the name is empty")
	case utf8.RuneCountInString(name) > maxName:
		return "", fmt.Errorf("the name is longer than %d characters", maxName)
	case !utf8.ValidString(name) || strings.ContainsFunc(name, unicode.IsControl):
		return "", fmt.Errorf("the name %q contains a control character or is not UTF-8", name)
	}
	return name, nil
}

// Create begins a snapshot of a running or stopped instance, and returns its ID. The default name is the time in UTC.
func (c Client) Create(ctx context.Context, instanceID, name string) (string, error) {
	name, err := CheckName(cmp.Or(strings.TrimSpace(name), time.Now().UTC().Format("2006-01-02-150405")))
	if err != nil {
		return "", err
	}
	i, err := c.settled(ctx, instanceID)
	if err != nil {
		return "", err
	}
	attached := []*gen.Filter{client.Filter("attachment.instance-id", instanceID)}
	volumes, err := client.Do(ctx, c.API, &gen.DescribeVolumesRequest{Filters: attached})
	if err != nil {
		return "", err
	}

	instanceName := cmp.Or(client.Name(i), instanceID)
	tags := map[string]string{"Name": name, TagSnapshotOf: instanceID, tagInstanceName: instanceName}
	for _, v := range volumes.Volumes {
		for _, a := range v.Attachments {
			// Images leave CDs out. The origin identifies a volume across rollbacks, which change its ID.
			if *a.InstanceId == instanceID && !model.IsCDDevice(*a.Device) {
				tags[TagVolume+*a.Device] = cmp.Or(client.Tag(v.Tags, model.TagOrigin), *v.VolumeId)
			}
		}
	}
	volumeTags := map[string]string{"Name": fmt.Sprintf("%.100s: %s", instanceName, name), TagSnapshotOf: instanceID}

	// Image names are unique, so the API refuses a second snapshot with this name even if both are requested at once.
	sum := sha256.Sum256([]byte(name))
	out, err := client.Do(ctx, c.API, &gen.CreateImageRequest{
		InstanceId: &instanceID, NoReboot: new(true), Name: new(fmt.Sprintf("snapshot-%s-%x", instanceID, sum[:6])),
		TagSpecifications: append(client.TagSpecs("image", tags), client.TagSpecs("snapshot", volumeTags)...),
	})
	if apierr.Is(err, "InvalidAMIName.Duplicate") {
		return "", fmt.Errorf("%s already has a snapshot named %q; choose another name or delete that snapshot",
			instanceName, name)
	}
	return ptr.Val(out.ImageId), err
}

// Wait waits until a snapshot is available.
func (c Client) Wait(ctx context.Context, id string) (s *Snapshot, err error) {
	defer c.API.BeginWait("Waiting for the snapshot " + id)()

	reported := -1
	err = backoff.Quick.Poll(ctx, func() (bool, error) {
		if s, err = c.Get(ctx, id); err != nil {
			return false, err
		}
		if s.State != Pending {
			return true, s.usable()
		}
		if s.Percent != reported {
			reported = s.Percent
			c.step("Saving the volumes: %d%%", s.Percent)
		}
		return false, nil
	})
	return s, err
}

// Delete deletes a snapshot's image and the snapshots of its volumes.
func (c Client) Delete(ctx context.Context, id string) error {
	if _, err := c.Get(ctx, id); err != nil { // never an ordinary image
		return err
	}
	out, err := client.Do(ctx, c.API, &gen.DeregisterImageRequest{ImageId: &id, DeleteAssociatedSnapshots: new(true)})
	if err != nil {
		return err
	}

	var kept []string
	for _, r := range out.DeleteSnapshotResults {
		if ptr.Val(r.ReturnCode) != "success" {
			kept = append(kept, *r.SnapshotId)
		}
	}
	if kept != nil {
		return fmt.Errorf("the instance snapshot was deleted, but these volume snapshots remain because they are locked, or a backup or "+
			"another image uses them: %s", strings.Join(kept, ", "))
	}
	return nil
}
