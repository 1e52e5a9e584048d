package libvirt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
)

var _ hypervisor.Reclaimer = (*Driver)(nil)

const (
	// balloonPoll is how often a moving balloon's size is read.
	balloonPoll = 200 * time.Millisecond
	// balloonStall is how long a balloon may keep its size before Mica stops waiting for the guest.
	balloonStall = 5 * time.Second
	// balloonLimit is the longest wait for a balloon that keeps moving.
	balloonLimit = time.Minute
)

var errBalloonBusy = errors.New("the guest is being migrated or saved, or its balloon is in use")

// balloons gives each guest's balloon one user at a time.
type balloons struct {
	mu       sync.Mutex
	users    map[string]*balloonUser // by instance
	released map[string]time.Time    // when a balloon was last released, by instance; only for a short time
}

type balloonUser struct {
	interrupt context.CancelFunc // nil if the user cannot be interrupted
	done      chan struct{}
}

// tryUse makes the caller the user of a balloon until it calls end. If the balloon has a user, tryUse returns that.
func (b *balloons) tryUse(instance string, interrupt context.CancelFunc) (end func(), other *balloonUser) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if other := b.users[instance]; other != nil {
		return nil, other
	}

	if b.users == nil {
		b.users = map[string]*balloonUser{}
	}
	user := &balloonUser{interrupt: interrupt, done: make(chan struct{})}
	b.users[instance] = user
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(b.users, instance)
		close(user.done)
	}, nil
}

// noteRelease records that a guest's statistics will be wrong until it has reported again.
func (b *balloons) noteRelease(instance string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.released == nil {
		b.released = map[string]time.Time{}
	}
	for other, at := range b.released {
		if time.Since(at) > 2*balloonStatsPeriod {
			delete(b.released, other)
		}
	}
	b.released[instance] = time.Now()
}

// distortsStatistics reports whether a guest's last report may count its balloon as used memory.
func (d *Driver) distortsStatistics(instance string) bool {
	if d.mayBeInflated(instance) {
		return true
	}

	d.balloons.mu.Lock()
	defer d.balloons.mu.Unlock()
	return time.Since(d.balloons.released[instance]) <= 2*balloonStatsPeriod
}

// inflatedMarker returns the path of an empty directory that exists while Mica may have a guest's balloon inflated. If
// Mica's process dies, the next one releases that balloon. A balloon that the operator has set stays as it is.
func (d *Driver) inflatedMarker(instance string) string {
	return socketDir + "/inflated." + DomainName(d.opt.Prefix, instance)
}

func (d *Driver) mayBeInflated(instance string) bool {
	_, err := os.Lstat(d.inflatedMarker(instance))
	return err == nil
}

// Processes implements hypervisor.Reclaimer.
func (d *Driver) Processes() map[string]int { return guestProcesses(os.DirFS("/"), d.opt.Prefix, "*") }

// GuestMemory implements hypervisor.Reclaimer.
func (d *Driver) GuestMemory(ctx context.Context, instance string) (hypervisor.GuestMemory, error) {
	if d.distortsStatistics(instance) {
		return hypervisor.GuestMemory{}, nil
	}

	stats, err := d.memoryStatistics(ctx, instance)
	if err != nil || stats[golibvirt.DomainMemoryStatLastUpdate] == 0 {
		return hypervisor.GuestMemory{}, err
	}
	return hypervisor.GuestMemory{
		TotalKiB:     stats[golibvirt.DomainMemoryStatAvailable],
		FreeKiB:      stats[golibvirt.DomainMemoryStatUnused],
		CacheKiB:     stats[golibvirt.DomainMemoryStatDiskCaches],
		AvailableKiB: stats[golibvirt.DomainMemoryStatUsable],
		At:           time.Unix(stats[golibvirt.DomainMemoryStatLastUpdate], 0),
	}, nil
}

func (d *Driver) memoryStatistics(ctx context.Context, instance string) (map[golibvirt.DomainMemoryStatTags]int64, error) {
	var stats []golibvirt.DomainMemoryStat
	err := d.measure(ctx, instance, func(l *golibvirt.Libvirt, dom golibvirt.Domain) (err error) {
		stats, err = l.DomainMemoryStats(dom, uint32(golibvirt.DomainMemoryStatNr), 0)
		return err
	})
	if err != nil {
		return nil, err
	}

	byTag := map[golibvirt.DomainMemoryStatTags]int64{}
	for _, s := range stats {
		byTag[golibvirt.DomainMemoryStatTags(s.Tag)] = int64(s.Val)
	}
	return byTag, nil
}

// Reclaim implements hypervisor.Reclaimer.
func (d *Driver) Reclaim(ctx context.Context, instance string, epoch, kib int64) error {
	if err := d.reclaim(ctx, instance, epoch, kib); err != nil {
		return fmt.Errorf("reclaim the cache of %s/%d: %w", instance, epoch, err)
	}
	return nil
}

func (d *Driver) reclaim(ctx context.Context, instance string, epoch, kib int64) error {
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	end, other := d.balloons.tryUse(instance, interrupt)
	if other != nil {
		return errBalloonBusy
	}
	defer end()

	dom, g, err := d.find(ctx, instance)
	switch {
	case err != nil:
		return err
	case g.Epoch != epoch:
		return hypervisor.ErrEpoch
	case g.State != hypervisor.Running:
		return hypervisor.ErrState
	}

	if err := os.MkdirAll(d.inflatedMarker(instance), 0o700); err != nil {
		return err
	}
	inflateErr := d.moveBalloon(ctx, instance, dom, kib)
	failpoint.Hit("balloon.inflated")
	return errors.Join(inflateErr, d.releaseBalloon(context.WithoutCancel(ctx), instance, dom))
}

// releaseBalloon gives a guest all its memory. The caller is the balloon's user.
func (d *Driver) releaseBalloon(ctx context.Context, instance string, dom golibvirt.Domain) error {
	if err := d.moveBalloon(ctx, instance, dom, 0); err != nil {
		return fmt.Errorf("release the balloon: %w", err)
	}
	d.balloons.noteRelease(instance)
	return os.RemoveAll(d.inflatedMarker(instance))
}

// moveBalloon asks a guest for a balloon of a size. It waits until the guest has obeyed or stopped trying, or ctx ends.
func (d *Driver) moveBalloon(ctx context.Context, instance string, dom golibvirt.Domain, kib int64) error {
	// libvirt takes and reports the memory that remains for the guest. An abandoned call would count as a stuck QEMU.
	var remaining int64
	err := d.callQEMU(context.WithoutCancel(ctx), instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
		all, err := l.DomainGetMaxMemory(dom)
		if err != nil {
			return err
		}

		// The numbers behind kib come from the guest. Whole MiB are also whole pages.
		remaining = max(int64(all)-kib>>10<<10, int64(all)/16)
		return l.DomainSetMemoryFlags(dom, uint64(remaining), uint32(golibvirt.DomainMemLive))
	})
	if err != nil {
		return err
	}

	began, moved, last := time.Now(), time.Now(), int64(0)
	for time.Since(moved) < balloonStall && time.Since(began) < balloonLimit && backoff.Sleep(ctx, balloonPoll) {
		stats, err := d.memoryStatistics(ctx, instance)
		switch now := stats[golibvirt.DomainMemoryStatActualBalloon]; {
		case err != nil: // another measurement is in progress, or the guest has ended
		case now == remaining:
			return nil
		case now != last:
			moved, last = time.Now(), now
		}
	}
	return nil
}

// keepBalloonReleased releases a guest's balloon, and keeps it so until end is called. The balloon's size would
// otherwise be migrated or saved with the guest, and nothing would release it.
func (d *Driver) keepBalloonReleased(ctx context.Context, instance string, dom golibvirt.Domain) (end func(), err error) {
	for {
		var other *balloonUser
		if end, other = d.balloons.tryUse(instance, nil); other == nil {
			break
		}

		if other.interrupt != nil {
			other.interrupt()
		}
		select {
		case <-other.done:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}

	if d.mayBeInflated(instance) {
		if err := d.releaseBalloon(ctx, instance, dom); err != nil {
			end()
			return nil, err
		}
	}
	return end, nil
}

// releaseIfLeftInflated releases, in the background, a balloon that was left inflated because Mica's process died, or
// because QEMU did not answer.
func (d *Driver) releaseIfLeftInflated(ctx context.Context, dom golibvirt.Domain, g hypervisor.Guest) {
	if !d.mayBeInflated(g.Instance) {
		return
	}
	end, other := d.balloons.tryUse(g.Instance, nil)
	if other != nil {
		return
	}

	if g.State == hypervisor.Ended {
		_ = os.Remove(d.inflatedMarker(g.Instance)) // a marker that stays causes only a needless release
		end()
		return
	}
	go func() {
		defer end()
		if err := d.releaseBalloon(context.WithoutCancel(ctx), g.Instance, dom); err != nil {
			d.opt.Log.Warn("a guest's balloon may still be inflated; will retry", "instance_id", g.Instance, "err", err)
		}
	}()
}
