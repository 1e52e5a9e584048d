// Package libvirt implements hypervisor.Hypervisor with libvirt, a daemon that starts and controls one QEMU process for
// each guest. libvirt calls a guest a domain, and describes it in XML. The package talks to libvirtd, or to the modular
// virtqemud, over a Unix socket. No other package imports go-libvirt.
//
// Guests are persistent domains, which stay defined after they end. libvirtd then remembers why a guest ended, until
// libvirtd itself restarts. A guest's epoch (its boot number) is stored in the domain's metadata.
package libvirt

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Options configure the connection to libvirtd and its timeouts. A zero field takes the default that its comment names.
type Options struct {
	Sockets      []string        // tried in order; default libvirtd's socket, then virtqemud's
	URI          string          // selects libvirt's driver; default qemu:///system
	Prefix       string          // prefix of domain names; default mica
	TPMDir       string          // where libvirt keeps the data of guests' emulated TPM chips; default /var/lib/libvirt/swtpm
	CallLimit    time.Duration   // timeout of an ordinary call; default 30 s
	GuestLimit   time.Duration   // timeout of a call that a guest's QEMU answers; default 10 s
	StartLimit   time.Duration   // timeout of a guest's start and other slow calls; default 3 min
	PingInterval time.Duration   // interval of checks that libvirtd is alive; default 10 s
	ConnectWait  time.Duration   // how long a call waits for a connection; default 2 s
	Backoff      backoff.Policy  // pause between connection attempts; default from 100 ms to 5 s
	Log          *slog.Logger    // default slog.Default()
	Host         hypervisor.Host // settings of all guests
	Topology     topology.Host   // the host's CPUs and dedicated cores; zero lets every guest run on any CPU
}

func (o Options) withDefaults() Options {
	set := func(d *time.Duration, v time.Duration) {
		if *d <= 0 {
			*d = v
		}
	}
	set(&o.CallLimit, 30*time.Second)
	set(&o.GuestLimit, 10*time.Second)
	set(&o.StartLimit, 3*time.Minute)
	set(&o.PingInterval, 10*time.Second)
	set(&o.ConnectWait, 2*time.Second)
	set(&o.Backoff.First, 100*time.Millisecond)
	set(&o.Backoff.Longest, 5*time.Second)

	if len(o.Sockets) == 0 {
		o.Sockets = []string{"/run/libvirt/libvirt-sock", "/run/libvirt/virtqemud-sock"}
	}
	if o.URI == "" {
		o.URI = string(golibvirt.QEMUSystem)
	}
	if o.TPMDir == "" {
		o.TPMDir = "/var/lib/libvirt/swtpm"
	}
	if o.Prefix == "" {
		o.Prefix = "mica"
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
	return o
}

// Driver runs guests through libvirt. Create it with Open.
type Driver struct {
	opt  Options
	conn supervisor         // the main connection to libvirtd
	stop context.CancelFunc // stops the background goroutines
	done chan struct{}      // closed when they have returned

	minIOThreadQEMU int // the oldest major version of QEMU in which Mica gives disks their own threads; tests lower it

	pool         connPool       // further connections, for calls that wait for a guest's QEMU
	userCache    qemuUserCache  // the Unix user and group that QEMU runs as
	cores        coreState      // for placing guests on the host's CPUs
	measurements measurementSet // the guests whose statistics are being read
	balloons     balloons       // who uses each guest's balloon
	freezing     sync.Map       // instances whose file systems this process is freezing or thawing now
	panicRepairs sync.Map       // instances for which ensureResetAfterPanic is running
	execCalls    execLimiter    // limits concurrent requests to qemu-guest-agent
	pullLocks    sync.Map       // *sync.RWMutex by instance; held to keep the background loading or copying of its disks from starting
	diskLocks    sync.Map       // *sync.Mutex by instance; keeps the start of a backup apart from attaching or detaching a disk

	mu          sync.Mutex
	subscribers map[chan hypervisor.Event]struct{} // the channels that Events has returned
	reboots     map[string]rebootHistory           // by instance
	// shutdowns has QEMU's shutdown events by instance, which tell who shut a guest down.
	shutdowns      map[string]*shutdownEvents
	listeningSince time.Time // when the current connection subscribed to those events
}

// rebootHistory counts a guest's reboots, and records when some of their causes last occurred. One reboot can cause a
// burst of reset events, because the BIOS (SeaBIOS) resets the machine a few more times after a soft reset.
type rebootHistory struct {
	n          int       // the number of reboots
	burstStart time.Time // the first reset of the latest burst
	lastReset  time.Time // the last reset of that burst

	watchdog time.Time // when the guest's watchdog timer last expired, which resets a hung guest
	panicked time.Time // when the kernel last panicked
}

// resetBurstGap is the longest interval between two resets of the same reboot. A small guest on a fast host can boot
// and be rebooted again within that time, so Mica calls endBurst when it requests a reboot.
const resetBurstGap = 3 * time.Second

// endBurst makes the next reset count as a new reboot.
func (c rebootHistory) endBurst() rebootHistory {
	c.lastReset = time.Time{}
	return c
}

// add records a reset, and counts a reboot unless the reset belongs to the current burst.
func (c rebootHistory) add(now time.Time) rebootHistory {
	if c.n == 0 || now.Sub(c.lastReset) > resetBurstGap {
		c.n, c.burstStart = c.n+1, now
	}
	c.lastReset = now
	return c
}

var (
	_ hypervisor.Hypervisor           = (*Driver)(nil)
	_ hypervisor.Describer            = (*Driver)(nil)
	_ hypervisor.HostSettingsProvider = (*Driver)(nil)
)

// Open returns a driver that connects to libvirtd in the background, and reconnects whenever the connection is lost.
// libvirtd does not have to be running yet.
func Open(opt Options) *Driver {
	ctx, cancel := context.WithCancel(context.Background())
	d := &Driver{
		opt:         opt.withDefaults(),
		stop:        cancel,
		done:        make(chan struct{}),
		subscribers: map[chan hypervisor.Event]struct{}{},
		reboots:     map[string]rebootHistory{},
		shutdowns:   map[string]*shutdownEvents{},
		pool:        connPool{open: map[*session]bool{}, stuck: map[string]stuckGuest{}},
	}
	d.minIOThreadQEMU = minIOThreadQEMU

	d.conn.opt, d.conn.log, d.conn.changed = d.opt, d.opt.Log, make(chan struct{})
	d.conn.lastErr = errors.New("not connected yet")
	d.conn.onOpen = d.subscribe

	go func() {
		defer close(d.done)
		var following sync.WaitGroup
		defer following.Wait()
		following.Go(func() { d.repinExistingGuests(ctx) })
		d.conn.run(ctx)
	}()
	return d
}

// Close closes the connections to libvirtd. Guests keep running.
func (d *Driver) Close() {
	d.stop()
	d.pool.close()
	<-d.done
}

// Host implements hypervisor.HostSettingsProvider. It returns the settings that all guests share.
func (d *Driver) Host() hypervisor.Host { return d.opt.Host }

// Start implements hypervisor.Hypervisor. It chooses the guest's host CPUs, starts its QEMU, and leaves it paused.
func (d *Driver) Start(ctx context.Context, spec hypervisor.Spec) error {
	return d.startTuned(ctx, spec, func(spec hypervisor.Spec) error { return d.boot(ctx, spec) })
}

// boot starts a paused guest that will boot from its disks, as opposed to continuing from saved memory.
func (d *Driver) boot(ctx context.Context, spec hypervisor.Spec) error {
	return d.start(ctx, spec, func() (string, error) {
		spec := d.withHostSettings(ctx, spec)
		spec.VNC = spec.VNC && d.supportsVNC(ctx, spec.Accel)
		return DomainXML(d.opt.Prefix, spec)
	})
}

// start defines a domain with the XML that definition returns, and starts it paused. It does nothing if the guest is
// already running or paused.
func (d *Driver) start(ctx context.Context, spec hypervisor.Spec, definition func() (string, error)) error {
	fail := func(err error) error { return fmt.Errorf("start %s/%d: %w", spec.Instance, spec.Epoch, err) }
	_, g, err := d.find(ctx, spec.Instance)
	switch {
	case errors.Is(err, hypervisor.ErrNoGuest):
	case err != nil:
		return fail(err)
	case g.Epoch != spec.Epoch:
		return fail(fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Epoch))
	case g.State != hypervisor.Ended:
		return nil
	}

	xml, err := definition()
	if err != nil {
		return fail(err)
	}

	var dom golibvirt.Domain
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		dom, err = l.DomainDefineXMLFlags(xml, 0) // no schema validation: it costs 20 ms, and the tests do it
		return err
	})
	if err != nil {
		return fail(markTransient(err))
	}

	if spec.TPM() != "" {
		if err := restoreTPM(d.tpmFolder(spec.Instance), spec.TPM()); err != nil {
			return fail(err)
		}
	}

	d.forgetEvents(spec.Instance)
	d.resetShutdownEvents(spec.Instance)

	// libvirt's "Create" starts QEMU. Start the guest paused, because the host's ends of its network interfaces (tap
	// devices) are still in the host's network namespace. The guest must not send a frame before the caller has moved
	// those devices behind the VPC's firewall.
	err = d.withSecrets(ctx, secretsOf(spec.Disks), func() error {
		return d.callQEMU(ctx, spec.Instance, d.opt.StartLimit, false, func(l *golibvirt.Libvirt) error {
			_, err := l.DomainCreateWithFlags(dom, uint32(golibvirt.DomainStartPaused))
			return err
		})
	})
	if err != nil {
		return fail(markTransient(err))
	}
	return nil
}

// supportsVNC reports whether this host's QEMU has a VNC server. It returns false if libvirt does not answer.
func (d *Driver) supportsVNC(ctx context.Context, a hypervisor.Accel) bool {
	var caps string
	var emulator golibvirt.OptString
	if d.opt.Host.Emulator != "" {
		emulator = golibvirt.OptString{d.opt.Host.Emulator}
	}

	err := d.conn.call(ctx, d.opt.StartLimit, func(l *golibvirt.Libvirt) (err error) {
		caps, err = l.ConnectGetDomainCapabilities(emulator,
			golibvirt.OptString{d.opt.Host.Arch.QEMU()}, golibvirt.OptString{d.opt.Host.Arch.Machine()}, golibvirt.OptString{virtType(a)}, 0)
		return err
	})
	return err == nil && hasVNC(caps)
}

// Observe implements hypervisor.Hypervisor. It returns the instance's guest, or all of Mica's guests if instance is
// empty.
func (d *Driver) Observe(ctx context.Context, instance string) ([]hypervisor.Guest, error) {
	if instance != "" {
		dom, g, err := d.find(ctx, instance)
		if errors.Is(err, hypervisor.ErrNoGuest) {
			return nil, nil
		}
		if err != nil {
			return nil, fmt.Errorf("observe %s: %w", instance, err)
		}
		d.thawIfLeftFrozen(ctx, dom, g)
		d.releaseIfLeftInflated(ctx, dom, g)
		return []hypervisor.Guest{g}, nil
	}

	var doms []golibvirt.Domain
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		doms, _, err = l.ConnectListAllDomains(1, 0)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("observe: %w", err)
	}

	var guests []hypervisor.Guest
	for _, dom := range doms {
		id, ours := strings.CutPrefix(dom.Name, d.opt.Prefix+"-")
		if !ours {
			continue
		}
		g, err := d.observeDomain(ctx, dom, id)
		switch {
		case errors.Is(err, hypervisor.ErrNoGuest), errors.Is(err, errNotOurs):
			continue // deleted meanwhile, or not Mica's despite its name
		case err != nil:
			return nil, fmt.Errorf("observe %s: %w", dom.Name, err)
		}
		guests = append(guests, g)
	}
	return guests, nil
}

// find returns an instance's domain and its state, or ErrNoGuest.
func (d *Driver) find(ctx context.Context, instance string) (golibvirt.Domain, hypervisor.Guest, error) {
	var dom golibvirt.Domain
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		dom, err = l.DomainLookupByName(DomainName(d.opt.Prefix, instance))
		return err
	})
	if err != nil {
		return dom, hypervisor.Guest{}, mapNoDomain(err)
	}
	g, err := d.observeDomain(ctx, dom, instance)
	return dom, g, err
}

// observeDomain reads a domain's epoch, state and devices. It reads the reboot count first, so that a caller who sees a
// reboot counted never gets the state from before that reboot.
func (d *Driver) observeDomain(ctx context.Context, dom golibvirt.Domain, instance string) (hypervisor.Guest, error) {
	var meta string
	var state, reason int32
	d.mu.Lock()
	reboots := d.reboots[instance]
	d.mu.Unlock()

	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		meta, err = l.DomainGetMetadata(dom, int32(golibvirt.DomainMetadataElement), golibvirt.OptString{metadataNamespace}, golibvirt.DomainAffectCurrent)
		if err == nil {
			state, reason, err = l.DomainGetState(dom, 0)
		}
		return err
	})
	if hasCode(err, golibvirt.ErrNoDomainMetadata) {
		return hypervisor.Guest{}, fmt.Errorf("domain %s: %w", dom.Name, errNotOurs)
	}
	if err != nil {
		return hypervisor.Guest{}, mapNoDomain(err)
	}

	e, err := parseMetadata(meta)
	if err != nil {
		return hypervisor.Guest{}, err
	}
	if e.Instance != instance {
		return hypervisor.Guest{}, fmt.Errorf("the metadata of domain %s names instance %s: %w", dom.Name, e.Instance, errNotOurs)
	}

	g := hypervisor.Guest{Instance: e.Instance, Epoch: e.Epoch, Reboots: reboots.n, LastReboot: reboots.burstStart, LastWatchdog: reboots.watchdog}
	g.LastPanic = reboots.panicked
	g.Owner = hypervisor.Owner{HostID: e.HostID, DataDir: e.DataDir}

	if g.State, g.End, g.Stalled = guestState(state, reason); g.State == hypervisor.Ended {
		if g.End == hypervisor.EndPoweroff {
			g.End = d.shutdownCause(ctx, instance)
		}
		return g, nil
	}

	for id := range strings.FieldsSeq(e.Devices) {
		g.HostDevices = append(g.HostDevices, hypervisor.AssignedDevice{ID: id})
	}

	definition, err := d.definitionXML(ctx, dom)
	if err != nil {
		return hypervisor.Guest{}, mapNoDomain(err)
	}
	d.ensureResetAfterPanic(ctx, dom, instance, definition, haltedByPanic(state, reason))
	return g, readDevices(definition, &g)
}

// Describe implements hypervisor.Describer. It returns the guest's XML, and shell commands that inspect the guest.
func (d *Driver) Describe(ctx context.Context, instance string) (hypervisor.Description, error) {
	dom, _, err := d.find(ctx, instance)
	if err != nil {
		return hypervisor.Description{}, fmt.Errorf("describe %s: %w", instance, err)
	}

	var xml string
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		xml, err = l.DomainGetXMLDesc(dom, 0)
		return err
	})
	if err != nil {
		return hypervisor.Description{}, fmt.Errorf("describe %s: %w", instance, mapNoDomain(err))
	}

	virsh := "virsh -c " + d.opt.URI + " "
	return hypervisor.Description{Definition: xml, Screen: vncSocketOf(xml), Commands: []string{
		virsh + "domstate --reason " + dom.Name,
		virsh + "dumpxml " + dom.Name,
		virsh + "domblklist --details " + dom.Name,
		virsh + "domiflist " + dom.Name,
		virsh + "domstats --state --cpu-total --balloon --vcpu --interface " + dom.Name, // --block can crash QEMU: see pull.go
		virsh + "domblkstat " + dom.Name,
		virsh + "event --all --loop --domain " + dom.Name,
		"tail /var/log/libvirt/qemu/" + dom.Name + ".log",
	}}, nil
}

// hasCode reports whether err is a libvirt error with that code.
func hasCode(err error, code golibvirt.ErrorNumber) bool {
	e, ok := errors.AsType[golibvirt.Error](err)
	return ok && e.Code == uint32(code)
}

// mapNoDomain converts libvirt's error for a missing domain to hypervisor.ErrNoGuest, and returns other errors
// unchanged.
func mapNoDomain(err error) error {
	if hasCode(err, golibvirt.ErrNoDomain) {
		return hypervisor.ErrNoGuest
	}
	return err
}
