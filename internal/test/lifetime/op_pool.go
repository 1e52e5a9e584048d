package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
)

// secondPool is the name of the pool on a host's second disk.
const secondPool = "bulk"

func (o *Owner) secondDisks() SecondDisks {
	w, ok := o.w.(SecondDisks)
	skipUnless(ok)
	return w
}

// poolOf returns a host's second pool, or nil.
func (o *Owner) poolOf(host string) *adminapi.PoolView {
	for _, p := range get[[]adminapi.PoolView](o, "GET "+adminapi.PathPools) {
		if p.HostName == host && p.Name == secondPool {
			return &p
		}
	}
	return nil
}

// addPool gives a host a pool for the type "standard". With "all", it gets the volumes of launches too.
func (o *Owner) addPool(args []string) func() {
	h, w := o.host(args[0]), o.secondDisks()
	skipUnless(o.poolOf(h) == nil)
	types := []string{"standard"}
	if len(args) > 1 {
		types = append(types, "gp2", "gp3")
	}
	return func() {
		o.must(o.w.Admin(o.ctx, "POST /v1/hosts/"+h+"/pools/"+secondPool, adminapi.PoolSettings{Path: w.SecondDisk(h), Types: &types}, nil))
		o.awaitHost(h, "reporting its pool", func(d adminapi.HostDetail) bool { return len(d.Pools) > 0 })
	}
}

// diskOf returns the root disk of an instance, or with a second argument its first data disk. Otherwise it skips the step.
func (o *Owner) diskOf(args []string) (*instance, *disk) {
	i := o.instanceIn(args[0])
	d := i.disks[rootDevice]
	if slices.Contains(args[1:], "data") {
		d = i.disks[dataDevices[0]]
	}
	skipUnless(d != nil)
	return i, d
}

func (o *Owner) placeOf(d *disk) (place adminapi.VolumePlace, err error) {
	err = o.w.Admin(o.ctx, "GET /v1/volumes/"+d.volume+"/move", nil, &place)
	return place, err
}

// changeType switches a volume between the types gp3 and standard, which may be in different pools.
func (o *Owner) changeType(args []string) func() {
	i, d := o.diskOf(args)
	w := o.secondDisks()
	return func() {
		out, err := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{VolumeIds: []string{d.volume}})
		o.must(err)
		next := map[bool]string{true: "gp3", false: "standard"}[*out.Volumes[0].VolumeType == "standard"]
		if o.worked(o.ec2("ModifyVolume", "VolumeId", d.volume, "VolumeType", next)) {
			o.followMove(w, i, d)
		}
	}
}

// moveToPool moves a volume to its host's other pool. That must also work from a full disk.
func (o *Owner) moveToPool(args []string) func() {
	i, d := o.diskOf(args)
	w := o.secondDisks()
	from, err := o.placeOf(d)
	o.must(err)
	skipUnless(o.poolOf(from.HostName) != nil && d.everWritten() && !o.isLoading(d))
	to := map[bool]string{true: model.DefaultPool, false: secondPool}[from.Pool == secondPool]

	return func() {
		if !o.worked(o.admin("POST /v1/volumes/" + d.volume + "/pool/" + to)) {
			return
		}
		if slices.Contains(args, "snapshot") && !o.disturbed { // it interrupts the copy
			time.Sleep(time.Second)
			out, err := client.Do(o.ctx, o.api, &gen.CreateSnapshotRequest{VolumeId: &d.volume})
			o.must(err)
			defer func() { o.settle(); o.must(o.ec2("DeleteSnapshot", "SnapshotId", *out.SnapshotId)) }()
		}
		if now := o.followMove(w, i, d); now.Pool != to && (o.step.Fault != Full || to == secondPool) {
			o.fail(Usable, "%s is in the pool %s: %s", d.volume, now.Pool, now.PoolFailure)
		}
	}
}

// followMove has the guest write while its disk moves, and waits until only one file of the disk is left.
func (o *Owner) followMove(w SecondDisks, i *instance, d *disk) (place adminapi.VolumePlace) {
	if i.state == running && !o.disturbed {
		time.Sleep(time.Second)
		o.write([]string{i.name})()
	}
	o.await(func() (waitingFor string) {
		var err error
		if place, err = o.placeOf(d); err != nil || place.ToPool != "" || w.Files(d.volume) > 1 {
			return fmt.Sprintf("%s has %d files: %+v %v", d.volume, w.Files(d.volume), place, err)
		}
		return ""
	})
	return place
}

// unmountPool restarts a host without its second disk. The owner then mounts the disk, or with "lost" gives it up.
func (o *Owner) unmountPool(args []string) func() {
	h, w := o.host(args[0]), o.secondDisks()
	pool := o.poolOf(h)
	skipUnless(pool != nil)
	return func() {
		ran := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool { return i.state != running || o.hostOf(i) != h })
		powerOn := o.w.Begin(Power, h)
		mount := w.HideSecondDisk(h)
		powerOn()
		o.disturbed = true
		time.Sleep(20 * time.Second)

		for _, i := range ran {
			i.memory = ""
			if !slices.ContainsFunc(sorted(i.disks), func(d *disk) bool { return slices.Contains(pool.Volumes, d.volume) }) {
				continue
			}
			o.await(func() string {
				if have := o.look().instances[i.id]; have.State != stopped || !strings.Contains(have.Reason, "mount its disk") {
					return i.name + " is " + have.State + ": " + have.Reason
				}
				return ""
			})
			i.state = stopped
		}

		if len(args) == 1 {
			mount()
			time.Sleep(15 * time.Second)
			return
		}
		o.must(o.admin("DELETE /v1/hosts/" + h + "/pools/" + secondPool + "?lost=true"))
		time.Sleep(5 * time.Second)
		o.accept("GET /v1/hosts/"+h+"/restore", "POST /v1/hosts/"+h+"/restore")
	}
}
