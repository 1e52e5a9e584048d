package lifetime

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"iter"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/consensus/simdisk"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/simnet"
	"github.com/micacloud/mica/internal/test/simqemu"
)

const (
	account = "111122223333"
	region  = "eu-central-1"
	zone    = "eu-central-1a"

	// otherRegion has hosts only in its own test. A request names it in headerRegion, in place of a signature.
	otherRegion  = "eu-west-1"
	headerRegion = "X-Region"
)

// cloud is a World in simulated time: a real server and real agents on a simulated network, with simulated QEMUs.
type cloud struct {
	t   testing.TB
	dir string
	net *simnet.Network
	log *logBook

	server   *server
	objects  *objectstest.Outside
	hosts    map[string]*host
	joined   int       // hosts so far
	restored time.Time // when the server was last wiped
	guarded  bool      // its hosts run guardians

	office *cloud // the other site, or nil
	link   *siteLink

	imageFile []byte
	images    map[bool]string // by whether they have UEFI
}

// newCloud installs a cloud. Without objects, it has no buckets.
func newCloud(t testing.TB, objects *objectstest.Outside, log *logBook, seed uint64, hosts int) *cloud {
	c := &cloud{t: t, objects: objects, dir: t.TempDir(), net: simnet.New(seed), log: log, hosts: map[string]*host{}, images: map[bool]string{}}
	c.link = &siteLink{home: c}
	c.mount(c.dir)
	c.must(simqemu.InstallFirmware(c.firmware()))
	c.must(os.Mkdir(c.BackupPlace(), 0o700))
	var err error
	c.imageFile, err = simqemu.Image(1<<30, simqemu.Sectors{0: bootSector})
	c.must(err)

	c.server = &server{c: c, disk: new(simdisk.Disk)}
	c.server.start()
	c.registerImages()
	for n := range hosts {
		h := &host{c: c, name: fmt.Sprint("h", n+1)}
		c.hosts[h.name] = h
		c.Install(h.name, false)
	}
	time.Sleep(2 * time.Second)
	return c
}

// bootSector is in the image, so a root volume that has lost its image lacks it.
const bootSector = "boot sector"

func (c *cloud) registerImages() {
	c.must(c.server.process().node.Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		for _, uefi := range []bool{false, true} {
			in := ec2.LocalImage{
				Owner: model.Owned{Account: account, Region: region}, Name: fmt.Sprint("uefi-", uefi),
				Digest: fmt.Sprintf("%x", sha256.Sum256(c.imageFile)), VirtualBytes: 1 << 30, RootGiB: 1,
			}
			if uefi {
				in.BootMode, in.TPM = "uefi", "v2.0"
			}
			image, err := ec2.RegisterLocalImage(tx, in)
			if err != nil {
				return err
			}
			c.images[uefi] = image.ID
		}
		return nil
	}))
}

// close ends everything, so that the bubble can.
func (c *cloud) close() {
	for _, h := range c.hosts {
		h.powerOff()
	}
	c.server.stop()
	if c.office != nil {
		c.office.close()
	}
	c.net.Close()
	time.Sleep(time.Minute) // whatever still waits times out
	c.must(syscall.Unmount(c.dir, syscall.MNT_DETACH))
}

// logState adds to the log what explains most failures: the rows about disks, and the hosts' files.
func (c *cloud) logState() {
	v := c.server.process().node.Stale()
	logRows(c.log, store.Volumes.List(v))
	logRows(c.log, store.Snapshots.List(v))
	logRows(c.log, store.Boots.List(v))
	logRows(c.log, store.Jobs.List(v))
	logRows(c.log, store.Sites.List(v))
	if c.office != nil {
		defer c.office.logState()
	}
	for _, file := range c.disks("*") {
		c.log.note("file %s", strings.TrimPrefix(file, c.dir))
	}
}

func logRows[T any](log *logBook, rows iter.Seq[T]) {
	for row := range rows {
		text, _ := json.Marshal(row) // the store encodes the same rows
		fmt.Fprintf(log, "%T %s\n", row, text)
	}
}

// must ends the test if the simulation itself does not work.
func (c *cloud) must(err error) {
	if err != nil {
		panic(fmt.Errorf("the simulation failed: %w", err))
	}
}

// diskSize is what hosts report. A tmpfs takes only the memory that its files need.
const diskSize = "size=200g"

func (c *cloud) mount(dir string) {
	c.must(os.MkdirAll(dir, 0o711))
	c.must(syscall.Mount("tmpfs", dir, "tmpfs", 0, diskSize))
}

func (c *cloud) firmware() string { return filepath.Join(c.dir, "firmware") }

// Image implements API.
func (c *cloud) Image(uefi bool) string { return c.images[uefi] }

// StackImage implements Stacks.
func (c *cloud) StackImage() string { return c.images[false] }

// BackupPlace implements Machines.
func (c *cloud) BackupPlace() string { return filepath.Join(c.dir, "backups") }

// SharedFolder implements SharedFolders.
func (c *cloud) SharedFolder(host string) string {
	folder := filepath.Join(c.hosts[host].dir(), "shared")
	c.must(os.MkdirAll(folder, 0o700))
	return folder
}

// Stores implements Machines.
func (c *cloud) Stores(snapshot string) bool {
	places := []string{c.BackupPlace()}
	for _, h := range c.hosts {
		places = append(places, h.repository(), filepath.Join(h.dir(), "shared"))
	}
	for _, place := range places {
		if _, err := os.Stat(filepath.Join(place, snapshot, "manifest")); err == nil {
			return true
		}
	}
	return false
}

// Begin implements Machines.
func (c *cloud) Begin(f Fault, machine string) (end func()) {
	c.log.note("%s begins on %s", f, machine)
	undo := c.begin(f, machine)
	return func() {
		c.log.note("%s ends on %s", f, machine)
		undo()
	}
}

func (c *cloud) begin(f Fault, machine string) (end func()) {
	h := c.hosts[machine]
	switch {
	case machine == Link:
		return c.link.cut()
	case machine == Office:
		return c.Office().(*cloud).blackOut()
	case f == Cut:
		return c.isolate(machine)
	case machine == Server:
		c.server.crash()
		c.objects.Kill()
		return c.server.start
	case f == Power:
		h.powerOff()
		return h.powerOn
	case f == Kill:
		h.stopAgent()
		return h.startAgent
	case f == Full:
		return h.fill()
	}

	places := []string{h.repository(), c.BackupPlace()}
	for _, place := range places { // an empty file system hides each
		c.must(syscall.Mount("tmpfs", place, "tmpfs", syscall.MS_RDONLY, ""))
	}
	return func() {
		for _, place := range places {
			c.must(syscall.Unmount(place, syscall.MNT_DETACH))
		}
	}
}

func (c *cloud) isolate(machine string) (end func()) {
	for other := range c.hosts {
		c.net.Cut(machine, other)
		c.net.Cut(other, machine)
	}
	c.net.Cut(machine, Server)
	c.net.Cut(Server, machine)
	return c.net.Heal
}

// guestOn returns the one machine on which an instance's guest runs.
func (c *cloud) guestOn(instance string) (found *simqemu.Machine, err error) {
	for _, h := range c.hosts {
		if m := h.machine(); m == nil {
			continue
		} else if _, err := m.Firmware(instance); err != simqemu.ErrNoGuest {
			if found != nil {
				return nil, fmt.Errorf("%s runs on two hosts", instance)
			}
			found = m
		}
	}
	if found == nil {
		return nil, simqemu.ErrNoGuest
	}
	return found, nil
}

func slotAt(slot int) int64 { return int64(1+4*slot) << 20 }

// Write implements Guests.
func (c *cloud) Write(instance, volume string, slot int, text string) error {
	m, err := c.guestOn(instance)
	if err != nil {
		return err
	}
	return m.Write(instance, boot.Serial(volume), slotAt(slot), text)
}

// Read implements Guests.
func (c *cloud) Read(instance, volume string, isRoot bool) (content Content, sizeGiB int, err error) {
	m, err := c.guestOn(instance)
	if err != nil {
		return content, 0, err
	}
	all, size, err := m.Read(context.Background(), instance, boot.Serial(volume))
	if err == nil && isRoot && all[0] != bootSector {
		err = fmt.Errorf("the root volume has no boot sector")
	}
	for slot := range content {
		content[slot] = all[slotAt(slot)]
	}
	return content, int(size >> 30), err
}

// SetVariable implements Guests.
func (c *cloud) SetVariable(instance, value string) error {
	m, err := c.guestOn(instance)
	if err != nil {
		return err
	}
	return m.SetVariable(instance, value)
}

// Firmware implements Guests.
func (c *cloud) Firmware(instance string) (Firmware, error) {
	m, err := c.guestOn(instance)
	if err != nil {
		return Firmware{}, err
	}
	f, err := m.Firmware(instance)
	return Firmware(f), err
}

// MostRepeated implements Machines.
func (c *cloud) MostRepeated() (message string, times int) { return c.log.mostRepeated() }

// logBook keeps the log of all machines, and counts their warnings.
type logBook struct {
	*slog.Logger
	*logLines
}

type logLines struct {
	began time.Time

	mu       sync.Mutex
	lines    bytes.Buffer
	warnings map[warning]int
}

type warning struct {
	minute  time.Time
	message string
}

func newLogBook() *logBook {
	l := &logBook{logLines: &logLines{began: time.Now(), warnings: map[warning]int{}}}
	l.Logger = slog.New(slog.NewTextHandler(l, &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			a.Value = slog.DurationValue(time.Since(l.began).Round(time.Millisecond))
		}
		return a
	}}))
	return l
}

// Write implements io.Writer.
func (l *logBook) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, rest, _ := bytes.Cut(line, []byte(" level=")); !bytes.HasPrefix(rest, []byte("INFO")) {
		l.warnings[warning{time.Now().Truncate(time.Minute), string(rest[:min(len(rest), 120)])}]++
	}
	if l.lines.Len() > 16<<20 {
		return len(line), nil
	}
	return l.lines.Write(line)
}

func (l *logBook) note(format string, args ...any) { l.Info(">>> " + fmt.Sprintf(format, args...)) }

func (l *logBook) mostRepeated() (message string, times int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for w, n := range l.warnings {
		if n > times {
			message, times = w.message, n
		}
	}
	clear(l.warnings)
	return message, times
}
