package libvirt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

var (
	_ hypervisor.Migrator = (*Driver)(nil)
	_ hypervisor.Socketed = (*Driver)(nil)
)

// migrateDir is where the sockets of migrations are. Debian's and Ubuntu's AppArmor policy lets a
// guest's QEMU bind and connect to names below /run/libvirt that end as those of libvirt's own
// tunnels do, and to few others. It is in a folder of QEMU's own: the one above is root's.
const migrateDir = "/run/libvirt/qemu/mica"

// MigrationSocket implements hypervisor.Socketed.
func (d *Driver) MigrationSocket(instance string, epoch int64, stream string) string {
	return fmt.Sprintf("%s/%d.%s.tunnelmigrate.dest.%s", migrateDir, epoch, stream, DomainName(d.opt.Prefix, instance))
}

// sendLimit bounds the transfer itself; who sends gives up by its context long before.
const sendLimit = 24 * time.Hour

// migrateFlags are those of both sides: the guest stays defined here until we say
// otherwise, arrives paused, and is slowed down if it writes faster than the wire.
func migrateFlags(r hypervisor.Route) golibvirt.DomainMigrateFlags {
	f := golibvirt.MigrateLive | golibvirt.MigratePersistDest | golibvirt.MigratePaused |
		golibvirt.MigrateChangeProtection | golibvirt.MigrateAutoConverge | golibvirt.MigrateAbortOnError
	if r.Disks == "" {
		return f | golibvirt.MigrateUnsafe // libvirt cannot tell that the storage is shared: we know
	}
	return f | golibvirt.MigrateNonSharedInc
}

func routeParams(r hypervisor.Route, more ...golibvirt.TypedParam) []golibvirt.TypedParam {
	p := append(more, stringParam(golibvirt.MigrateParamURI, "unix://"+r.Memory))
	if r.Disks != "" {
		p = append(p, stringParam(golibvirt.MigrateParamDisksURI, "unix://"+r.Disks))
	}
	return p
}

func stringParam(name, value string) golibvirt.TypedParam {
	return golibvirt.TypedParam{Field: name, Value: *golibvirt.NewTypedParamValueString(value)}
}

// own opens a connection for one migration alone: libvirt ties what is half done to it,
// and calls on it may take long.
func (d *Driver) own(ctx context.Context) (*session, error) {
	s, err := connect(ctx, d.opt.Sockets, d.opt.URI, d.opt.CallLimit)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", hypervisor.ErrUnavailable, err)
	}
	return s, nil
}

// sending is a migration as its source sees it.
type sending struct {
	d      *Driver
	s      *session
	dom    golibvirt.Domain
	flags  golibvirt.DomainMigrateFlags
	cookie []byte

	instance string
}

// Send implements hypervisor.Migrator: libvirt's own protocol, of which each step is a
// call to this host's libvirtd.
func (d *Driver) Send(ctx context.Context, instance string, epoch int64, route hypervisor.Route, to hypervisor.Receiver) (hypervisor.Sent, error) {
	fail := func(err error) error { return fmt.Errorf("send %s/%d: %w", instance, epoch, err) }
	dom, g, err := d.find(ctx, instance)
	switch {
	case err != nil:
		return nil, fail(err)
	case g.Epoch != epoch:
		return nil, fail(fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Epoch))
	case g.State != hypervisor.Running:
		return nil, fail(hypervisor.ErrState)
	}
	if err := d.EndSending(ctx, instance, epoch); err != nil {
		return nil, fail(err)
	}
	allow, err := d.stopJobs(ctx, instance, dom)
	if err != nil {
		return nil, fail(err)
	}
	defer allow()
	s, err := d.own(ctx)
	if err != nil {
		return nil, fail(err)
	}
	m := &sending{d: d, s: s, dom: dom, flags: migrateFlags(route), instance: instance}
	if err = d.lend(ctx, s, route); err == nil {
		err = m.send(ctx, route, to)
	}
	if err != nil {
		_ = s.conn.Close()
		return nil, fail(err)
	}
	return m, nil
}

func (m *sending) send(ctx context.Context, route hypervisor.Route, to hypervisor.Receiver) error {
	var offer hypervisor.Offer
	err := m.s.within(ctx, m.d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		if offer.CPU, err = m.d.guestCPU(l, m.dom); err != nil { // the destination still checks what its QEMU provides
			m.d.opt.Log.Warn("cannot describe a guest's processor to the destination host", "domain", m.dom.Name, "err", err)
		}
		offer.Cookie, offer.Definition, err = l.DomainMigrateBegin3Params(m.dom, routeParams(route), uint32(m.flags))
		return err
	})
	if err != nil {
		return err
	}
	answer, err := to.Prepare(ctx, offer)
	if err == nil && len(answer.Cookie) == 0 { // which ends libvirtd 9
		err = errors.New("the other host sent no libvirt migration data")
	}
	if err != nil {
		return errors.Join(err, m.confirm(true))
	}
	if len(answer.Bitmaps) > 0 {
		err = m.performWithChanges(ctx, route, answer)
	} else {
		err = m.perform(ctx, route, answer)
	}
	if err == nil {
		err = to.Finish(ctx, m.cookie, false)
	} else {
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
		defer cancel()
		err = errors.Join(err, to.Finish(late, nil, true))
	}
	if err != nil {
		return errors.Join(err, m.confirm(true))
	}
	return nil
}

// perform sends all of the guest, and leaves it paused here.
func (m *sending) perform(ctx context.Context, route hypervisor.Route, answer hypervisor.Answer) error {
	params := routeParams(route, stringParam(golibvirt.MigrateParamPersistXML, answer.Definition))
	stop := context.AfterFunc(ctx, func() {
		_ = m.s.within(context.Background(), m.d.opt.CallLimit, func(l *golibvirt.Libvirt) error { return l.DomainAbortJob(m.dom) })
	})
	defer stop()
	// Not with ctx: the call returns when the job was aborted, and until then it is not
	// known what became of the guest.
	return m.s.within(context.WithoutCancel(ctx), sendLimit, func(l *golibvirt.Libvirt) (err error) {
		m.cookie, err = l.DomainMigratePerform3Params(m.dom, nil, params, answer.Cookie, m.flags)
		return err
	})
}

// confirm ends the guest here, or lets it run on.
func (m *sending) confirm(cancelled bool) error {
	var flag int32
	if cancelled {
		flag = 1
	}
	return m.s.within(context.Background(), m.d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		return l.DomainMigrateConfirm3Params(m.dom, nil, nil, uint32(m.flags), flag)
	})
}

// Release implements hypervisor.Sent.
func (m *sending) Release(context.Context) error {
	defer m.s.conn.Close()
	_ = removeSocket(m.d.mirrorSocket(m.instance)) // otherwise the guest's next migration from here removes it
	return m.confirm(false)
}

// arriving is a migration as its destination sees it.
type arriving struct {
	d      *Driver
	s      *session
	name   string
	answer hypervisor.Answer
	route  hypervisor.Route

	hasBases bool // the source fills the disks itself: see migrate_changes.go
}

// Receive implements hypervisor.Migrator.
func (d *Driver) Receive(ctx context.Context, spec hypervisor.Spec, route hypervisor.Route, offer hypervisor.Offer) (m hypervisor.Arriving, err error) {
	err = d.tuned(ctx, spec, func(spec hypervisor.Spec) (err error) {
		m, err = d.receive(ctx, spec, route, offer)
		return err
	})
	return m, err
}

func (d *Driver) receive(ctx context.Context, spec hypervisor.Spec, route hypervisor.Route, offer hypervisor.Offer) (hypervisor.Arriving, error) {
	fail := func(err error) error { return fmt.Errorf("receive %s/%d: %w", spec.Instance, spec.Epoch, err) }
	_, g, err := d.find(ctx, spec.Instance)
	switch {
	case errors.Is(err, hypervisor.ErrNoGuest):
	case err != nil:
		return nil, fail(err)
	default:
		return nil, fail(fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Epoch))
	}
	if err := d.compareCPU(ctx, spec, offer.CPU); err != nil {
		return nil, fail(err)
	}
	xml, err := rehome(d.opt.Prefix, offer.Definition, d.onThisHost(ctx, spec))
	if err != nil {
		return nil, fail(err)
	}
	cookie, cpu, err := arrivingCPU(offer.Cookie, xml)
	if err != nil {
		return nil, fail(fmt.Errorf("libvirt's migration data from the other host: %w", err))
	}
	s, err := d.own(ctx)
	if err != nil {
		return nil, fail(err)
	}
	if spec.TPM() != "" { // the other host sends it
		if err := os.RemoveAll(d.tpmFolder(spec.Instance)); err != nil {
			_ = s.conn.Close()
			return nil, fail(err)
		}
	}
	m := &arriving{d: d, s: s, name: DomainName(d.opt.Prefix, spec.Instance), route: route, answer: hypervisor.Answer{Definition: xml}}
	m.hasBases = slices.ContainsFunc(spec.Disks, func(v hypervisor.Disk) bool { return v.Backing != nil && v.Backing.Socket != "" })
	d.forgetReboots(spec.Instance)
	d.startAnew(spec.Instance)
	if err = d.lend(ctx, s, route); err == nil {
		err = d.withSecrets(ctx, secretsOf(spec.Disks), func() error {
			return s.within(ctx, d.opt.StartLimit, func(l *golibvirt.Libvirt) (err error) {
				params := routeParams(route, stringParam(golibvirt.MigrateParamDestXML, xml))
				m.answer.Cookie, _, err = l.DomainMigratePrepare3Params(params, cookie, uint32(migrateFlags(route)))
				return err
			})
		})
	}
	if err == nil {
		err = d.checkFeaturesKept(ctx, spec.Instance, cpu)
	}
	if err != nil {
		_ = s.conn.Close()
		return nil, fail(err)
	}
	return m, nil
}

// Answer implements hypervisor.Arriving.
func (m *arriving) Answer() hypervisor.Answer { return m.answer }

// Finish implements hypervisor.Arriving.
func (m *arriving) Finish(ctx context.Context, cookie []byte, cancelled bool) error {
	var flag int32
	if cancelled {
		flag = 1
	}
	err := m.s.within(ctx, m.d.opt.StartLimit, func(l *golibvirt.Libvirt) error {
		params := routeParams(m.route, stringParam(golibvirt.MigrateParamDestName, m.name))
		dom, _, err := l.DomainMigrateFinish3Params(params, cookie, uint32(migrateFlags(m.route)), flag)
		if err != nil || !m.hasBases {
			return err
		}

		// libvirt stops the NBD server only if the source's libvirt has used it.
		return qmp{l, dom}.stopNBDServer()
	})
	if cancelled {
		return nil // there is no domain to return, which is an answer like a failure
	}
	return err
}

// Close implements hypervisor.Arriving: libvirt ends what has not finished.
func (m *arriving) Close() { _ = m.s.conn.Close() }

// lend makes the folder of the sockets QEMU's own: it makes them there, and nobody else
// may.
func (d *Driver) lend(ctx context.Context, s *session, route hypervisor.Route) error {
	uid, gid, err := d.qemuUser(ctx, s)
	if err != nil {
		return err
	}
	return os.Chown(filepath.Dir(route.Memory), uid, gid)
}

// rehome returns the definition of a guest on the host that takes it. It is that host's
// own; the other's is only asked for what the guest has seen: the machine's version, the
// processor, and where the devices are on their buses.
func rehome(prefix, definition string, spec hypervisor.Spec) (string, error) {
	var theirs libvirtxml.Domain
	if err := theirs.Unmarshal(definition); err != nil {
		return "", fmt.Errorf("domain definition from the other host: %w", err)
	}
	d, err := inherit(prefix, &theirs, spec)
	if err != nil {
		return "", err
	}
	out, err := d.Marshal()
	return out + "\n", err
}
