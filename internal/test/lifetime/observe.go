package lifetime

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/harness"
)

// listed is what Mica's API says about the cloud.
type listed struct {
	instances map[string]harness.Instance
	volumes   map[string]listedVolume
	snapshots []listedSnapshot
	images    map[string]listedImage
}

type listedVolume struct {
	ID, State, Attachment string
	Encrypted             bool
}

type listedSnapshot struct{ ID, State, Volume string }

type listedImage struct {
	ID, State string
	Snapshots map[string]string // by device
}

// answers remembers what the API has said at one version of the world. Decoding it again takes a third of a simulation's time.
type answers struct {
	version string
	by      map[string]any
}

// remembered returns the answer to a question, and asks only if the world has changed.
func remembered[T any](o *Owner, question string, ask func() (T, error)) (T, error) {
	if version := o.w.Version(); version == "" || version != o.answers.version {
		o.answers = answers{version, map[string]any{}}
	}
	if known, ok := o.answers.by[question]; ok {
		return known.(T), nil
	}
	answer, err := ask()
	if err == nil {
		o.answers.by[question] = answer
	}
	return answer, err
}

func (o *Owner) list() (listed, error) { return remembered(o, "list", o.describeAll) }

func (o *Owner) describeAll() (l listed, _ error) {
	instances, err1 := harness.Describe(o.ctx, o.api)
	volumes, err2 := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{})
	snapshots, err3 := client.Do(o.ctx, o.api, &gen.DescribeSnapshotsRequest{})
	images, err4 := client.Do(o.ctx, o.api, &gen.DescribeImagesRequest{})
	if err := cmp.Or(err1, err2, err3, err4); err != nil {
		return l, err
	}

	l = listed{map[string]harness.Instance{}, map[string]listedVolume{}, nil, map[string]listedImage{}}
	for _, i := range instances {
		l.instances[i.ID] = i
	}
	for _, v := range volumes.Volumes {
		volume := listedVolume{ID: *v.VolumeId, State: *v.State, Encrypted: ptr.Val(v.Encrypted)}
		for _, a := range v.Attachments {
			volume.Attachment = ptr.Val(a.State)
		}
		l.volumes[volume.ID] = volume
	}
	for _, s := range snapshots.Snapshots {
		l.snapshots = append(l.snapshots, listedSnapshot{*s.SnapshotId, *s.State, ptr.Val(s.VolumeId)})
	}
	for _, i := range images.Images {
		image := listedImage{*i.ImageId, *i.State, map[string]string{}}
		for _, d := range i.BlockDeviceMappings {
			if id := ptr.Val(d.Ebs).SnapshotId; id != nil {
				image.Snapshots[ptr.Val(d.DeviceName)] = *id
			}
		}
		l.images[image.ID] = image
	}
	return l, nil
}

func (o *Owner) look() listed {
	l, err := o.list()
	o.must(err)
	return l
}

// explain returns what `mica explain instance` shows.
func (o *Owner) explain(i *instance) adminapi.Explanation {
	return get[adminapi.Explanation](o, "GET /v1/instances/"+i.id)
}

func (o *Owner) hostList() []adminapi.HostView { return get[[]adminapi.HostView](o, "GET /v1/hosts") }

func get[T any](o *Owner, route string) T {
	answer, err := remembered(o, route, func() (out T, err error) {
		err = o.w.Admin(o.ctx, route, nil, &out)
		return out, err
	})
	o.must(err)
	return answer
}

// hostOf returns the name of the host that has an instance's root volume, or "".
func (o *Owner) hostOf(i *instance) string {
	root := o.explain(i).Volume
	for _, h := range o.hostList() {
		if root != nil && h.ID == root.Host {
			return h.Name
		}
	}
	return ""
}

// settle ends the step's fault, and waits until nothing is changing.
func (o *Owner) settle() {
	o.heal()
	if o.disturbed { // what the servers list may be from before the fault
		time.Sleep(15 * time.Second)
	}
	o.await(o.changing)
}

// changing names something that has not settled, or returns "".
func (o *Owner) changing() string {
	l, err := o.list()
	if err != nil {
		return err.Error()
	}
	for _, h := range o.hostList() {
		if o.absenceOf(h.Name) == nil && (!h.Up || h.Unready != "" || h.Trouble != "") {
			return fmt.Sprintf("host %s is %s (%s)", h.Name, h.State(), h.Unready+h.Trouble)
		}
	}
	for _, i := range l.instances {
		if i.State != running && i.State != stopped && i.State != "terminated" && !o.isAway(i.ID) {
			return i.ID + " is " + i.State
		}
	}
	for _, v := range l.volumes {
		if o.isAway(v.ID) || (v.State == "deleting" && len(o.absent) > 0) {
			continue
		}
		if v.State == "creating" || v.State == "deleting" || (v.Attachment != "" && v.Attachment != "attached") {
			return fmt.Sprintf("%s is %s %s", v.ID, v.State, v.Attachment)
		}
	}
	if at := slices.IndexFunc(l.snapshots, func(s listedSnapshot) bool { return s.State == "pending" && !o.isAway(s.Volume) }); at >= 0 {
		return l.snapshots[at].ID + " is pending"
	}

	for _, i := range sorted(o.instances) {
		if l.instances[i.id].State != running || i.away {
			continue
		}
		for _, b := range o.explain(i).Boots {
			if b.Incoming() {
				return i.name + " is migrating"
			}
		}
		if _, err := o.w.Firmware(i.id); err != nil {
			return fmt.Sprintf("%s is listed as running, but: %v", i.name, err)
		}
	}
	return ""
}
