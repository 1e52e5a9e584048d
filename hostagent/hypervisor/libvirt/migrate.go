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
	_ hypervisor.Migrator       = (*Driver)(nil)
	_ hypervisor.SocketMigrator = (*Driver)(nil)
)

// socketDir holds the Unix sockets through which QEMU transfers memory and disk data. On Debian and Ubuntu, AppArmor
// denies a guest's QEMU most sockets. It allows those below /run/libvirt whose names end in ".tunnelmigrate.dest." and
// the domain's name, because libvirt's own migration tunnels have such names. Mica's sockets imitate them. QEMU's user
// owns this directory; its parent belongs to root.
const socketDir = "/run/libvirt/qemu/mica"

// MigrationSocket implements hypervisor.SocketMigrator.
func (d *Driver) MigrationSocket(instance string, epoch int64, stream string) string {
	return fmt.Sprintf("%s/%d.%s.tunnelmigrate.dest.%s", socketDir, epoch, stream, DomainName(d.opt.Prefix, instance))
}

// longCallTimeout is the timeout of calls that have no useful limit, such as a migration's transfer. Callers give up
// much earlier through their context.
const longCallTimeout = 24 * time.Hour

// migrateFlags returns the flags of a migration, which both hosts pass to libvirt:
//
//   - Live: the guest keeps running while its memory is copied.
//   - PersistDest: the destination stores the guest's definition, so that libvirt still lists the guest after it ends.
//   - Paused: the guest arrives paused, so that Mica decides when it runs.
//   - ChangeProtection: libvirt refuses changes to the domain during the migration.
//   - AutoConverge: QEMU slows down a guest that changes its memory faster than the network can copy it.
//   - AbortOnError: an I/O error on a disk cancels the migration.
//   - NonSharedInc: without shared storage, copy each disk's own file, but not the read-only images beneath it.
func migrateFlags(r hypervisor.Route) golibvirt.DomainMigrateFlags {
	f := golibvirt.MigrateLive | golibvirt.MigratePersistDest | golibvirt.MigratePaused |
		golibvirt.MigrateChangeProtection | golibvirt.MigrateAutoConverge | golibvirt.MigrateAbortOnError
	if r.Disks == "" {
		return f | golibvirt.MigrateUnsafe // libvirt cannot always detect that the storage is shared, and would refuse
	}
	return f | golibvirt.MigrateNonSharedInc
}

// routeParams returns the migration parameters that direct QEMU's data to the route's Unix sockets.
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

// openSession opens a separate connection to libvirtd, for calls that may take long. Each migration needs its own
// connection, because libvirt aborts an unfinished migration when the connection closes.
func (d *Driver) openSession(ctx context.Context) (*session, error) {
	s, err := connect(ctx, d.opt.Sockets, d.opt.URI, d.opt.CallLimit)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", hypervisor.ErrUnavailable, err)
	}
	return s, nil
}

// outgoingMigration is a migration on its source host.
type outgoingMigration struct {
	d      *Driver  // the driver that sends the guest
	s      *session // this migration's own connection to libvirtd
	dom    golibvirt.Domain
	flags  golibvirt.DomainMigrateFlags
	cookie []byte // libvirt's opaque data about the finished transfer, which the destination's libvirt needs

	instance string
}

// Send implements hypervisor.Migrator. It drives the five phases of libvirt's migration protocol: Begin on the source,
// Prepare on the destination, Perform on the source, Finish on the destination, and Confirm on the source. Each host
// calls only its local libvirtd, and Mica carries libvirt's data (cookies) between them.
func (d *Driver) Send(ctx context.Context, instance string, epoch int64, route hypervisor.Route, to hypervisor.Receiver) (hypervisor.SentGuest, error) {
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

	// Remove the jobs that an earlier, failed migration may have left in QEMU.
	if err := d.EndSending(ctx, instance, epoch); err != nil {
		return nil, fail(err)
	}
	allow, err := d.stopDiskJobs(ctx, instance, dom)
	if err != nil {
		return nil, fail(err)
	}
	defer allow()
	allowBalloon, err := d.keepBalloonReleased(ctx, instance, dom)
	if err != nil {
		return nil, fail(err)
	}
	defer allowBalloon()

	s, err := d.openSession(ctx)
	if err != nil {
		return nil, fail(err)
	}
	m := &outgoingMigration{d: d, s: s, dom: dom, flags: migrateFlags(route), instance: instance}
	if err = d.chownSocketDir(ctx, s, route); err == nil {
		err = m.send(ctx, route, to)
	}
	if err != nil {
		_ = s.conn.Close()
		return nil, fail(err)
	}
	return m, nil
}

// send runs libvirt's phases Begin, Prepare, Perform and Finish. After a failure, it lets the guest continue on this
// host.
func (m *outgoingMigration) send(ctx context.Context, route hypervisor.Route, to hypervisor.Receiver) error {
	var offer hypervisor.Offer
	err := m.s.callWithTimeout(ctx, m.d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		// Not fatal: the destination later checks that no CPU feature was lost.
		if offer.CPU, err = m.d.guestCPU(l, m.dom); err != nil {
			m.d.opt.Log.Warn("cannot describe a guest's processor to the destination host", "domain", m.dom.Name, "err", err)
		}
		offer.Cookie, offer.Definition, err = l.DomainMigrateBegin3Params(m.dom, routeParams(route), uint32(m.flags))
		return err
	})
	if err != nil {
		return err
	}

	answer, err := to.Prepare(ctx, offer)
	if err == nil && len(answer.Cookie) == 0 { // an empty cookie crashes libvirtd 9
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

// perform transfers the guest, and leaves it paused on this host.
func (m *outgoingMigration) perform(ctx context.Context, route hypervisor.Route, answer hypervisor.Answer) error {
	params := routeParams(route, stringParam(golibvirt.MigrateParamPersistXML, answer.Definition))
	stop := context.AfterFunc(ctx, func() {
		_ = m.s.callWithTimeout(context.Background(), m.d.opt.CallLimit, func(l *golibvirt.Libvirt) error { return l.DomainAbortJob(m.dom) })
	})
	defer stop()

	// Wait for the call even if ctx ends. In that case the function above aborts the transfer, but only the call's
	// result tells what has happened to the guest.
	return m.s.callWithTimeout(context.WithoutCancel(ctx), longCallTimeout, func(l *golibvirt.Libvirt) (err error) {
		m.cookie, err = l.DomainMigratePerform3Params(m.dom, nil, params, answer.Cookie, m.flags)
		return err
	})
}

// confirm runs libvirt's last phase, Confirm. It ends the guest on this host, or resumes it if the migration was
// cancelled.
func (m *outgoingMigration) confirm(cancelled bool) error {
	var flag int32
	if cancelled {
		flag = 1
	}
	return m.s.callWithTimeout(context.Background(), m.d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		return l.DomainMigrateConfirm3Params(m.dom, nil, nil, uint32(m.flags), flag)
	})
}

// Release implements hypervisor.SentGuest.
func (m *outgoingMigration) Release(context.Context) error {
	defer m.s.conn.Close()
	_ = removeSocket(m.d.mirrorSocket(m.instance)) // if this fails, the guest's next migration from this host removes the socket
	return m.confirm(false)
}

// incomingMigration is a migration on its destination host.
type incomingMigration struct {
	d      *Driver           // the driver that receives the guest
	s      *session          // this migration's own connection to libvirtd
	name   string            // the name of the guest's libvirt domain
	answer hypervisor.Answer // the reply to the source's offer
	route  hypervisor.Route  // the sockets on which the guest's data arrives

	hasOlderCopies bool // this host has older copies of some disks, so the source sends only their changes
}

// Receive implements hypervisor.Migrator.
func (d *Driver) Receive(ctx context.Context, spec hypervisor.Spec, route hypervisor.Route, offer hypervisor.Offer) (m hypervisor.IncomingGuest, err error) {
	err = d.startTuned(ctx, spec, func(spec hypervisor.Spec) (err error) {
		m, err = d.receive(ctx, spec, route, offer)
		return err
	})
	return m, err
}

// receive checks that this host can run the offered guest, and starts a QEMU that waits for the guest's data.
func (d *Driver) receive(ctx context.Context, spec hypervisor.Spec, route hypervisor.Route, offer hypervisor.Offer) (hypervisor.IncomingGuest, error) {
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
	xml, err := destinationXML(d.opt.Prefix, offer.Definition, d.withHostSettings(ctx, spec))
	if err != nil {
		return nil, fail(err)
	}
	cookie, cpu, err := incomingCPU(offer.Cookie, xml)
	if err != nil {
		return nil, fail(fmt.Errorf("libvirt's migration data from the other host: %w", err))
	}

	s, err := d.openSession(ctx)
	if err != nil {
		return nil, fail(err)
	}

	if spec.TPM() != "" { // the migration carries the TPM's state, so remove any stale state
		if err := os.RemoveAll(d.tpmFolder(spec.Instance)); err != nil {
			_ = s.conn.Close()
			return nil, fail(err)
		}
	}

	m := &incomingMigration{d: d, s: s, name: DomainName(d.opt.Prefix, spec.Instance), route: route, answer: hypervisor.Answer{Definition: xml}}
	m.hasOlderCopies = slices.ContainsFunc(spec.Disks, func(v hypervisor.Disk) bool { return v.Backing != nil && v.Backing.Socket != "" })
	d.forgetEvents(spec.Instance)
	d.resetShutdownEvents(spec.Instance)

	// Prepare starts a QEMU that waits for the guest's memory.
	if err = d.chownSocketDir(ctx, s, route); err == nil {
		err = d.withSecrets(ctx, secretsOf(spec.Disks), func() error {
			return s.callWithTimeout(ctx, d.opt.StartLimit, func(l *golibvirt.Libvirt) (err error) {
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

// Answer implements hypervisor.IncomingGuest.
func (m *incomingMigration) Answer() hypervisor.Answer { return m.answer }

// Finish implements hypervisor.IncomingGuest.
func (m *incomingMigration) Finish(ctx context.Context, cookie []byte, cancelled bool) error {
	var flag int32
	if cancelled {
		flag = 1
	}

	err := m.s.callWithTimeout(ctx, m.d.opt.StartLimit, func(l *golibvirt.Libvirt) error {
		params := routeParams(m.route, stringParam(golibvirt.MigrateParamDestName, m.name))
		dom, _, err := l.DomainMigrateFinish3Params(params, cookie, uint32(migrateFlags(m.route)), flag)
		if err != nil || !m.hasOlderCopies {
			return err
		}

		// QEMU has received the disks through its NBD (Network Block Device) server. libvirt stops that server only if
		// libvirt itself has sent the disks, but here Mica has sent them.
		return qmp{l, dom}.stopNBDServer()
	})
	if cancelled {
		return nil // libvirt always returns an error for a cancelled migration, because it has no domain to return
	}
	return err
}

// Close implements hypervisor.IncomingGuest. Closing the connection makes libvirt abort an unfinished migration.
func (m *incomingMigration) Close() { _ = m.s.conn.Close() }

// chownSocketDir gives the sockets' directory to QEMU's user, so that QEMU, and no other unprivileged user, can create
// sockets there.
func (d *Driver) chownSocketDir(ctx context.Context, s *session, route hypervisor.Route) error {
	uid, gid, err := d.qemuUser(ctx, s)
	if err != nil {
		return err
	}
	return os.Chown(filepath.Dir(route.Memory), uid, gid)
}

// destinationXML returns the definition of a migrating guest on this host. It builds the definition from spec, and
// takes from the source's definition only what the guest can see: the machine type, the processor, and the devices' bus
// addresses.
func destinationXML(prefix, definition string, spec hypervisor.Spec) (string, error) {
	var theirs libvirtxml.Domain
	if err := theirs.Unmarshal(definition); err != nil {
		return "", fmt.Errorf("domain definition from the other host: %w", err)
	}

	d, err := inheritHardware(prefix, &theirs, spec)
	if err != nil {
		return "", err
	}
	out, err := d.Marshal()
	return out + "\n", err
}
