package cephcluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/ceph"
)

// Change is an operator's request. With both Add and Remove, it replaces a disk.
type Change struct {
	Host    string `json:"host,omitempty"` // its name or ID
	Add     bool   `json:"add,omitempty"`
	NewDisk string `json:"new_disk,omitempty"` // empty: the host only uses Ceph
	Remove  bool   `json:"remove,omitempty"`
	OldDisk string `json:"old_disk,omitempty"` // a device or osd.N; empty: the whole host
	Lost    bool   `json:"lost,omitempty"`
	All     bool   `json:"all,omitempty"` // remove the whole cluster
	// RotateKeys replaces the keys of Ceph's users and daemons. It ignores the fields above.
	RotateKeys bool `json:"rotate_keys,omitempty"`
	// Accept is the Digest of the preview that the operator has agreed to. Without it, nothing changes.
	Accept string `json:"accept,omitempty"`
}

// Preview says what a change does.
type Preview struct {
	Erases   string   `json:"erases,omitempty"`   // a disk
	Contents []string `json:"contents,omitempty"` // the data on it
	Steps    []string `json:"steps,omitempty"`
	Notes    []string `json:"notes,omitempty"`
	Digest   string   `json:"digest"`
	// Generation is that of the first Status that includes the change.
	Generation int64 `json:"generation"`
}

// editor applies a change to a copy of the layout.
type editor struct {
	Change
	ceph.World
	layout  ceph.Layout
	hosts   Hosts
	view    store.Reader
	preview Preview
	removes []string // the UUIDs of disks
}

// Apply previews a change, and stores it if the operator has accepted that preview.
func Apply(ctx context.Context, db store.DB, hosts Hosts, c Change) (out Preview, err error) {
	for range 5 { // the loop also writes the layout
		if out, err = apply(ctx, db, hosts, c); !errors.Is(err, errChanged) {
			break
		}
	}
	return out, err
}

func apply(ctx context.Context, db store.DB, hosts Hosts, c Change) (Preview, error) {
	v, err := db.Read(ctx)
	if err != nil {
		return Preview{}, err
	} else if !v.Knows(schema.ManagedCeph) {
		return Preview{}, store.ErrUpgrading
	}
	old, err := Layout(v)
	if err != nil {
		return Preview{}, err
	}

	o := observe(ctx, hosts, v, old, "")
	e := &editor{Change: c, World: o.World, layout: o.newest.Clone(), hosts: hosts, view: v}
	if err := e.edit(ctx); err != nil {
		return Preview{}, apierr.New("IncorrectState", "%v", err)
	}
	e.layout.Generation++
	e.Hosts = known(v, e.layout).Hosts

	p, plan := e.preview, ceph.Preview(e.layout, &e.World)
	for _, s := range plan.Steps {
		p.Steps = append(p.Steps, s.String())
	}
	p.Notes, p.Generation = slices.Concat(p.Notes, plan.Waits, plan.Advice), e.layout.Generation
	p.Digest = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendln(nil, p.Erases, p.Contents, e.removes)))
	switch c.Accept {
	case "":
		return p, nil
	case p.Digest:
		return p, db.Update(ctx, store.Meta{Action: "ChangeCeph", Actor: "operator"}, func(tx *store.Tx) error { return save(tx, old.Generation, e.layout) })
	}
	return Preview{}, apierr.New("IncorrectState", "the disks have changed since the preview, so nothing was done; run the command again")
}

func (e *editor) edit(ctx context.Context) error {
	switch {
	case (e.Remove || e.RotateKeys) && len(e.layout.Members) == 0:
		return errors.New("this cloud has no Ceph that Mica has set up")
	case e.Remove && e.All && !e.RotateKeys:
		return e.dissolve()
	case e.layout.Dissolving:
		return errors.New("the Ceph cluster is being removed; see `mica storage ceph status`")
	case e.RotateKeys:
		return e.rotateKeys(ctx)
	case !e.Remove:
		return e.add(ctx)
	}

	if err := e.remove(ctx); err != nil {
		return err
	}
	if e.Add {
		if err := e.add(ctx); err != nil {
			return err
		}
	}
	return e.checkRemainder()
}

// inspect asks the host about its Ceph, and about a disk unless that is empty.
func (e *editor) inspect(ctx context.Context, disk string) (*model.Host, ceph.Response, error) {
	h := cmp.Or(store.Hosts.Get(e.view, e.Host), store.HostsByName.First(e.view, e.Host))
	var out ceph.Response
	var err error
	switch {
	case h == nil:
		err = errors.New("it does not exist; see `mica host list`")
	case !h.Up:
		err = errors.New("it is down")
	case !slices.Contains(h.Features, model.FeatureManagedCeph):
		err = errors.New("it is simulated or runs an older release")
	case !h.Underlay.IsValid():
		err = errors.New("it has no address for other hosts; Ceph needs a cluster of three hosts")
	default:
		out, err = send(ctx, e.hosts, h.ID, questionLimit, ceph.Request{Step: ceph.Step{Op: ceph.Inspect, Disk: ceph.Disk{Device: ceph.Device{Node: disk}}}})
	}
	if err != nil {
		return nil, out, fmt.Errorf("host %s: %w", apierr.Clip(e.Host), err)
	}
	return h, out, nil
}

func (e *editor) add(ctx context.Context) error {
	// Adding a disk again does nothing, or cancels its removal. The name of a failed disk may belong to its replacement.
	if m := e.layout.Member(e.Host); m != nil && !e.Remove {
		if d, _ := e.findDisk(m, e.NewDisk); d != nil && (d.State == ceph.Adding || e.osd(*d).Up) {
			m.Leaving, m.Lost = false, false
			if !d.Stays() {
				d.State = ceph.Adding
			}
			e.NewDisk = ""
		}
	}

	h, has, err := e.inspect(ctx, e.NewDisk)
	if err != nil {
		return err
	}

	// A version that Mica does not know could stop the setup after the disk has been erased.
	if err := ceph.CheckVersion(has.Node.Version); err != nil && e.NewDisk != "" {
		return fmt.Errorf("host %s: %w", h.Name, err)
	}

	m, err := e.join(ctx, h, has)
	if err != nil || e.NewDisk == "" {
		return err
	}

	d := has.Device
	if slices.ContainsFunc(m.Disks, func(other ceph.Disk) bool { return other.Stays() && other.Path == d.Path }) {
		return fmt.Errorf("%s is already one of Ceph's disks; if it has failed, use `mica storage ceph replace`", d.Node)
	}
	for _, id := range has.Devices {
		if store.Devices.Get(e.view, model.DeviceID(h.ID, id)) != nil {
			return fmt.Errorf("%s is offered to guests; run `mica host device rm %s %s` first", d.Node, h.Name, id)
		}
	}
	if len(m.Disks) == 0 && !m.Monitor {
		m.Address = h.Underlay
	}
	m.Disks = append(m.Disks, ceph.Disk{UUID: uuid.NewString(), State: ceph.Adding, Device: d})
	e.preview.Erases = fmt.Sprintf("%s of %s (%s, %.0f GiB)", d.Node, h.Name, cmp.Or(d.Model, "no model"), float64(d.SizeMiB)/1024)
	if d.Contents != "" {
		e.preview.Contents = strings.Split(d.Contents, "\n")
	}
	return nil
}

// join returns a host's member. It creates the member, and the layout, if necessary.
func (e *editor) join(ctx context.Context, h *model.Host, has ceph.Response) (*ceph.Member, error) {
	l := &e.layout
	switch {
	case has.Layout != nil && l.Member(h.ID) == nil:
		return e.adopt(ctx, h, has)
	case h.Storage != "" && h.Storage != l.Storage():
		return nil, fmt.Errorf("host %s uses the shared storage %s; retire it, and remove its storage settings first", h.Name, h.Storage)
	case len(l.Members) == 0 && e.NewDisk == "":
		return nil, errors.New("the first host needs a disk")
	case len(l.Members) == 0:
		keys, err := e.firstKeys(ctx, h.ID, has.Node)
		if err != nil {
			return nil, err
		}
		l.Keys = keys
		l.FSID, l.Secret = uuid.NewString(), []byte(rand.Text()+rand.Text())
		e.preview.Notes = append(e.preview.Notes, "once three hosts have disks, new buckets go to Ceph, and so do the volumes of each member that has none yet")
	}

	if err := e.checkKeysFit(h.Name, has.Node); err != nil {
		return nil, err
	}

	if m := l.Member(h.ID); m != nil && m.Leaving && (m.Lost || len(m.Disks) > 0 || (e.Nodes[m.Name].Monitor && !m.Monitor)) {
		return nil, fmt.Errorf("%s is being removed from Ceph; add it when that is complete", m.Name)
	} else if m != nil {
		m.Leaving = false
		return m, nil
	}
	for name, node := range e.Nodes {
		if node.Monitor && ceph.Major(node.Version) != ceph.Major(has.Node.Version) {
			return nil, fmt.Errorf("%s has Ceph %s, but %s has %s; a new host needs the same major version", h.Name, has.Node.Version, name, node.Version)
		}
	}
	m := ceph.Member{Host: h.ID, Name: h.Name, Address: h.Underlay, TargetMiB: ceph.MemoryTarget(h.MemoryMiB)}
	if l.Count(func(other ceph.Member) bool { return other.ID() == m.ID() }) > 0 {
		return nil, fmt.Errorf("another member has the name %s; if that machine is gone, run `mica storage ceph remove %s --lost`", m.ID(), m.Name)
	}
	l.Members, e.Nodes[m.Name] = append(l.Members, m), has.Node
	return l.Member(h.ID), nil
}

// adopt takes over a host's existing Ceph, which the servers have forgotten in a restore.
func (e *editor) adopt(ctx context.Context, h *model.Host, has ceph.Response) (*ceph.Member, error) {
	if len(e.layout.Members) == 0 {
		e.layout = *has.Layout
	}
	m := e.layout.Member(has.Name)
	switch {
	case e.layout.FSID != has.Layout.FSID:
		return nil, fmt.Errorf("host %s belongs to another Ceph cluster, %s", h.Name, has.Layout.FSID)
	case m == nil || (m.Host != h.ID && store.Hosts.Get(e.view, m.Host) != nil):
		return nil, fmt.Errorf("%s was removed from Ceph while it was away; clean it up with `mica storage ceph remove %[1]s`", h.Name)
	}

	// No member stores a layout that is older than its own, so a preview changes nothing.
	m.Host = h.ID
	outdated := e.layout
	outdated.Generation = 0
	o := observe(ctx, e.hosts, e.view, outdated, "")
	if o.newest.Generation > e.layout.Generation {
		e.layout = o.newest
		return e.adopt(ctx, h, has)
	}
	e.World = o.World
	e.preview.Notes = append(e.preview.Notes, fmt.Sprintf("Mica takes over the cluster %s on %s with its data", e.layout.Storage(), h.Name))
	return m, nil
}
