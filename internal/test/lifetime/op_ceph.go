package lifetime

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
)

// CephDisks is a World with three hosts that can run Ceph.
type CephDisks interface {
	// NewDisk returns an empty device that any one host can use.
	NewDisk() string
}

func (o *Owner) newDisk() string {
	w, ok := o.w.(CephDisks)
	skipUnless(ok)
	return w.NewDisk()
}

func (o *Owner) cephStatus() (s cephcluster.Status) {
	o.must(o.w.Admin(o.ctx, "GET "+adminapi.PathCeph, nil, &s))
	return s
}

// changeCeph repeats a request until it is accepted, and waits for its last step.
func (o *Owner) changeCeph(c cephcluster.Change) {
	var p cephcluster.Preview
	o.await(func() string {
		for c.Accept = ""; ; c.Accept = p.Digest {
			if err := o.w.Admin(o.ctx, "POST "+adminapi.PathCeph, c, &p); err != nil {
				return err.Error()
			} else if c.Accept != "" {
				return ""
			}
		}
	})
	o.awaitCeph(func(s cephcluster.Status) bool { return s.Generation >= p.Generation && len(s.Pending) == 0 })
}

func (o *Owner) awaitCeph(done func(cephcluster.Status) bool) {
	o.await(func() string {
		var s cephcluster.Status
		if err := o.w.Admin(o.ctx, "GET "+adminapi.PathCeph, nil, &s); err != nil || !done(s) {
			return fmt.Sprintf("Ceph is %+v (%v)", s, err)
		}
		return ""
	})
}

func isRedundant(s cephcluster.Status) bool {
	return s.Ready && len(s.Problems) == 0 && !slices.ContainsFunc(s.Members, func(m cephcluster.MemberStatus) bool { return m.Essential })
}

// addOSD gives Ceph a disk of a host.
func (o *Owner) addOSD(args []string) func() {
	c := cephcluster.Change{Host: o.host(args[0]), Add: true, NewDisk: o.newDisk()}
	return func() { o.changeCeph(c) }
}

// enterCeph moves the local volumes into Ceph as the manual says. The instances must be stopped.
func (o *Owner) enterCeph([]string) func() {
	skipUnless(o.cephStatus().Ready && !slices.ContainsFunc(sorted(o.instances), func(i *instance) bool { return i.state != stopped }))
	return func() {
		for _, h := range o.hosts {
			if !o.cephStatus().Member(h).InCeph {
				o.must(o.admin("POST /v1/hosts/" + h + "/retire"))
				o.awaitCeph(func(s cephcluster.Status) bool { return s.Member(h).InCeph })
				o.must(o.admin("POST /v1/hosts/" + h + "/uncordon"))
			}
		}
		o.awaitCeph(isRedundant)
	}
}

// removeOSD removes a host's first disk. With "replace", the host gets a new disk for it.
func (o *Owner) removeOSD(args []string) func() {
	c := cephcluster.Change{Host: o.host(args[0]), Remove: true, Add: len(args) > 1}
	disks := o.cephStatus().Member(c.Host).Disks
	skipUnless(len(disks) > 1 || (c.Add && len(disks) > 0))
	c.OldDisk = disks[0].OSD
	if c.Add {
		c.NewDisk = o.newDisk()
	}
	return func() { o.changeCeph(c) }
}

// loseCephHost destroys a member, and puts a new machine in its place. With "reinstall", that has the old ID.
// No volume may lose anything.
func (o *Owner) loseCephHost(args []string) func() {
	h, device := o.host(args[0]), o.newDisk()
	old := o.cephStatus().Member(h)
	skipUnless(old.InCeph && len(old.Disks) == 1)
	return func() {
		o.awaitCeph(isRedundant)
		for _, i := range o.instances {
			if i.state == running && o.hostOf(i) == h {
				i.memory = ""
			}
		}
		o.w.Wipe(h)
		o.awaitHost(h, "down and without guests", func(d adminapi.HostDetail) bool { return !d.Up && d.Guests == 0 })
		if len(args) > 1 {
			o.w.Install(h, true)
			o.changeCeph(cephcluster.Change{Host: h, Remove: true, OldDisk: old.Disks[0].OSD, Add: true, NewDisk: device})
			o.awaitCeph(func(s cephcluster.Status) bool { return isRedundant(s) && s.Member(h).InCeph })
			return
		}
		o.changeCeph(cephcluster.Change{Host: h, Remove: true, Lost: true})

		var removed adminapi.HostChange
		o.must(o.w.Admin(o.ctx, "DELETE /v1/hosts/"+h+"?lost=true", nil, &removed))
		o.forgetSnapshots(removed.Loss)
		o.replace(h)
		o.changeCeph(cephcluster.Change{Host: h, Add: true, NewDisk: device})
	}
}

// adoptCeph has restored servers take over the Ceph that the hosts still run.
func (o *Owner) adoptCeph([]string) func() {
	_, ok := o.w.(CephDisks)
	skipUnless(ok && o.cephStatus().Storage == "")
	return func() {
		for _, h := range o.hosts {
			o.changeCeph(cephcluster.Change{Host: h, Add: true})
		}
		o.awaitCeph(isRedundant)
	}
}
