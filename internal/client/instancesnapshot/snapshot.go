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

	"github.com/micacloud/mica/internal/aws/apierr"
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
	Device   string `xml:"deviceName" json:"device"`
	Snapshot string `xml:"ebs>snapshotId" json:"snapshot_id"`
	GiB      int    `xml:"ebs>volumeSize" json:"size_gib"`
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
	return c.snapshots(ctx, filter("tag:"+TagSnapshotOf, cmp.Or(escapeWildcards(instanceID), "*")))
}

// Get returns the snapshot with an image ID.
func (c Client) Get(ctx context.Context, id string) (*Snapshot, error) {
	found, err := c.snapshots(ctx, filter("image-id", escapeWildcards(id)))
	if err != nil {
		return nil, err
	}
	if len(found) != 1 || found[0].ID != id || found[0].Instance == "" {
		return nil, fmt.Errorf("the instance snapshot %q does not exist", id)
	}
	return found[0], nil
}

// image is the part of DescribeImages' response that this package uses.
type image struct {
	ID      string    `xml:"imageId"`
	State   string    `xml:"imageState"`
	Created time.Time `xml:"creationDate"`
	Disks   []Disk    `xml:"blockDeviceMapping>item"`
	Tags    tagSet    `xml:"tagSet>item"`
}

func (c Client) images(ctx context.Context, params ...string) ([]image, error) {
	var out struct {
		Images []image `xml:"imagesSet>item"`
	}
	err := c.EC2(ctx, "DescribeImages", &out, params...)
	return out.Images, err
}

func (c Client) snapshots(ctx context.Context, params []string) ([]*Snapshot, error) {
	images, err := c.images(ctx, append(params, "Owner.1", "self")...)
	if err != nil {
		return nil, err
	}
	all := []*Snapshot{}
	for _, i := range images {
		s := &Snapshot{
			ID: i.ID, Name: cmp.Or(i.Tags.get("Name"), i.ID), Instance: i.Tags.get(TagSnapshotOf), InstanceName: i.Tags.get(tagInstanceName),
			Created: i.Created, State: i.State, Disks: i.Disks,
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
	type unfinished struct {
		ID       string `xml:"snapshotId"`
		State    string `xml:"status"`
		Reason   string `xml:"statusMessage"`
		Progress string `xml:"progress"`
	}
	var out struct {
		Snapshots []unfinished `xml:"snapshotSet>item"`
	}
	if err := c.EC2(ctx, "DescribeSnapshots", &out, append(filter("status", "pending", "error"), "Owner.1", "self")...); err != nil {
		return err
	}
	for _, s := range all {
		s.Percent = 100
		for _, x := range out.Snapshots {
			if !slices.ContainsFunc(s.Disks, func(d Disk) bool { return d.Snapshot == x.ID }) {
				continue
			}
			percent, _ := strconv.Atoi(strings.TrimSuffix(x.Progress, "%")) // no number means no progress
			s.Percent = min(s.Percent, percent)
			if x.State == "error" {
				s.State, s.Reason = Failed, x.Reason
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
	volumes, err := c.attachedVolumes(ctx, i.ID)
	if err != nil {
		return "", err
	}
	tags := map[string]string{"Name": name, TagSnapshotOf: i.ID, tagInstanceName: i.name()}
	for _, v := range volumes {
		tags[TagVolume+v.Device] = v.origin()
	}
	// Image names are unique, so the API refuses a second snapshot with this name even if both are requested at once.
	sum := sha256.Sum256([]byte(name))
	params := slices.Concat(
		[]string{"InstanceId", i.ID, "NoReboot", "true", "Name", fmt.Sprintf("snapshot-%s-%x", i.ID, sum[:6])},
		tagSpec(1, "image", tags),
		tagSpec(2, "snapshot", map[string]string{"Name": fmt.Sprintf("%.100s: %s", i.name(), name), TagSnapshotOf: i.ID}),
	)
	var out struct {
		ID string `xml:"imageId"`
	}
	err = c.EC2(ctx, "CreateImage", &out, params...)
	if apierr.Is(err, "InvalidAMIName.Duplicate") {
		return "", fmt.Errorf("%s already has a snapshot named %q; choose another name or delete that snapshot", i.name(), name)
	}
	return out.ID, err
}

// Wait waits until a snapshot is available.
func (c Client) Wait(ctx context.Context, id string) (s *Snapshot, err error) {
	reported := -1
	err = wait(ctx, func() (bool, error) {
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
	var out struct {
		Results []struct {
			ID   string `xml:"snapshotId"`
			Code string `xml:"returnCode"`
		} `xml:"deleteSnapshotResultSet>item"`
	}
	if err := c.EC2(ctx, "DeregisterImage", &out, "ImageId", id, "DeleteAssociatedSnapshots", "true"); err != nil {
		return err
	}
	var kept []string
	for _, r := range out.Results {
		if r.Code != "success" {
			kept = append(kept, r.ID)
		}
	}
	if kept != nil {
		return fmt.Errorf("the instance snapshot was deleted, but these volume snapshots remain because they are locked, or a backup or "+
			"another image uses them: %s", strings.Join(kept, ", "))
	}
	return nil
}
