package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
)

// listed is what Mica's API says about the cloud.
type listed struct {
	instances map[string]listedInstance
	volumes   map[string]listedVolume
	snapshots []listedSnapshot
	images    map[string]listedImage
}

type listedInstance struct {
	ID     string `xml:"instanceId"`
	State  string `xml:"instanceState>name"`
	Reason string `xml:"stateReason>message"`
	Disks  []struct {
		Device string `xml:"deviceName"`
		Volume string `xml:"ebs>volumeId"`
	} `xml:"blockDeviceMapping>item"`
}

type listedVolume struct {
	ID         string `xml:"volumeId"`
	State      string `xml:"status"`
	Encrypted  bool   `xml:"encrypted"`
	Attachment string `xml:"attachmentSet>item>status"`
}

type listedSnapshot struct {
	ID     string `xml:"snapshotId"`
	State  string `xml:"status"`
	Volume string `xml:"volumeId"`
}

type listedImage struct {
	ID        string   `xml:"imageId"`
	State     string   `xml:"imageState"`
	Snapshots []string `xml:"blockDeviceMapping>item>ebs>snapshotId"`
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

func (o *Owner) describeAll() (l listed, err error) {
	var out struct {
		Instances []listedInstance `xml:"reservationSet>item>instancesSet>item"`
		Volumes   []listedVolume   `xml:"volumeSet>item"`
		Snapshots []listedSnapshot `xml:"snapshotSet>item"`
		Images    []listedImage    `xml:"imagesSet>item"`
	}
	for _, action := range []string{"DescribeInstances", "DescribeVolumes", "DescribeSnapshots", "DescribeImages"} {
		if err := o.w.EC2(o.ctx, action, &out); err != nil {
			return l, err
		}
	}

	l = listed{map[string]listedInstance{}, map[string]listedVolume{}, out.Snapshots, map[string]listedImage{}}
	for _, i := range out.Instances {
		l.instances[i.ID] = i
	}
	for _, v := range out.Volumes {
		l.volumes[v.ID] = v
	}
	for _, i := range out.Images {
		l.images[i.ID] = i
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
		if !h.Up || h.Unready != "" || h.Trouble != "" {
			return fmt.Sprintf("host %s is %s (%s)", h.Name, h.State(), h.Unready+h.Trouble)
		}
	}
	for _, i := range l.instances {
		if i.State != running && i.State != stopped && i.State != "terminated" {
			return i.ID + " is " + i.State
		}
	}
	for _, v := range l.volumes {
		if v.State == "creating" || v.State == "deleting" || v.Attachment != "" && v.Attachment != "attached" {
			return fmt.Sprintf("%s is %s %s", v.ID, v.State, v.Attachment)
		}
	}
	if at := slices.IndexFunc(l.snapshots, func(s listedSnapshot) bool { return s.State == "pending" }); at >= 0 {
		return l.snapshots[at].ID + " is pending"
	}

	for _, i := range sorted(o.instances) {
		if l.instances[i.id].State != running {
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
