// Package overcommit keeps a host alive whose guests were promised more memory than it has. It takes their file cache
// back before the host swaps, and tells the kernel which process to kill if that is not enough. On any other host, it
// does nothing. See DESIGN.md.
package overcommit

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// interval is short, because guests can fill their caches as fast as their disks read.
	interval = time.Second
	// serviceInterval is how often all processes are searched for new storage daemons.
	serviceInterval = 30 * time.Second
	// roundPause gives balloons time to work before further guests are asked.
	roundPause = 2 * time.Second
	// readTimeout is how long a guest's QEMU may take to return its report.
	readTimeout = 2 * time.Second
)

// Guest is a guest that is assigned to the host, and uses its ordinary memory.
type Guest struct {
	Instance  string
	Epoch     int64
	MemoryMiB int64
	Spot      bool
	// Reclaimable says that the guest runs, and that its balloon may be used.
	Reclaimable bool
}

// Hypervisor is what a Keeper needs of the hypervisor.
type Hypervisor interface {
	hypervisor.MemoryGauge
	hypervisor.Reclaimer
}

// Config configures a Keeper.
type Config struct {
	Hypervisor Hypervisor
	// Guests returns the host's guests, and the memory that the host has for them.
	Guests func() (guests []Guest, memoryMiB int64)
	// UnderPressure reports whether the host has told the servers that it is short of memory.
	UnderPressure func() bool
	// WasKilled reports whether the kernel has killed a process for lack of memory.
	WasKilled func(pid int) (bool, error)
	// File stores the guests' process IDs. It must not outlast a reboot of the host.
	File string
	// Proc is the path of /proc.
	Proc string
	Log  *slog.Logger
}

// Keeper watches one host's memory.
type Keeper struct {
	cfg      Config
	balloons sync.WaitGroup

	mu     sync.Mutex
	ranked map[string]process // the guests whose score is set, by instance
	turns  map[string]turn    // the guests that were recently asked for their cache, by instance
}

// turn is the last use of a guest's balloon.
type turn struct {
	moving bool
	ended  time.Time
}

// process is the QEMU of one boot.
type process struct {
	Epoch int64
	PID   int
}

// New returns a Keeper that knows the guests' processes from the previous agent.
func New(cfg Config) *Keeper {
	k := &Keeper{cfg: cfg, turns: map[string]turn{}}
	if text, err := os.ReadFile(cfg.File); err == nil && json.Unmarshal(text, &k.ranked) != nil {
		k.ranked = nil // the guests are ranked again
	}
	return k
}

// Run watches the host until ctx ends.
func (k *Keeper) Run(ctx context.Context) {
	// Reading the reports of swapped guests is slow, and a new guest cannot wait that long for its score.
	defer k.balloons.Wait()
	k.balloons.Go(func() {
		for backoff.Sleep(ctx, interval) {
			k.reclaim(ctx)
		}
	})

	var protected time.Time
	for backoff.Sleep(ctx, interval) {
		guests := k.guestsIfOvercommitted()
		if guests == nil {
			continue
		}
		k.rank(guests)

		if time.Since(protected) >= serviceInterval {
			proc, self := processes(k.cfg.Proc), os.Getpid()
			if err := errors.Join(proc.protectServices(self), proc.keepProgramResident(self)); err != nil && protected.IsZero() {
				k.cfg.Log.Warn("cannot protect Mica from a shortage of memory", "err", err)
			}
			protected = time.Now()
		}
	}
}

// guestsIfOvercommitted returns the guests if they do not all fit into the host's memory, and otherwise nil.
func (k *Keeper) guestsIfOvercommitted() []Guest {
	guests, free := k.cfg.Guests()
	for _, g := range guests {
		free -= g.MemoryMiB
	}
	if free >= 0 {
		return nil
	}
	return guests
}

// rank sets the scores of new guests, and remembers their processes.
func (k *Keeper) rank(guests []Guest) {
	pids := k.cfg.Hypervisor.Processes()

	k.mu.Lock()
	defer k.mu.Unlock()
	ranked := map[string]process{}
	for _, g := range guests {
		known, isKnown := k.ranked[g.Instance]
		if isKnown {
			ranked[g.Instance] = known // also after its end, which is when its process ID is needed
		}

		now := process{g.Epoch, pids[g.Instance]}
		if now.PID == 0 || now == known {
			continue
		}
		if err := processes(k.cfg.Proc).setScore(now.PID, scoreOf(g)); err != nil {
			k.cfg.Log.Debug("cannot set a guest's oom_score_adj", "instance_id", g.Instance, "err", err) // it has just ended
			continue
		}
		ranked[g.Instance] = now
	}

	if !maps.Equal(ranked, k.ranked) {
		k.ranked = ranked
		k.save()
	}
}

// save lets the next agent explain a kill that happens while no agent runs.
func (k *Keeper) save() {
	text, err := json.Marshal(k.ranked)
	if err == nil {
		err = os.WriteFile(k.cfg.File, text, 0o600)
	}
	if err != nil {
		k.cfg.Log.Warn("cannot save the guests' process IDs", "err", err)
	}
}

// WasKilled reports whether the kernel has killed a guest for lack of memory.
func (k *Keeper) WasKilled(instance string, epoch int64) bool {
	k.mu.Lock()
	p, known := k.ranked[instance]
	k.mu.Unlock()
	if !known || p.Epoch != epoch {
		return false
	}

	killed, err := k.cfg.WasKilled(p.PID)
	if err != nil {
		k.cfg.Log.Warn("cannot tell whether the kernel has killed a guest", "instance_id", instance, "err", err)
	}
	return killed
}

// reclaim begins to take cache back from some guests if the host is short of memory.
func (k *Keeper) reclaim(ctx context.Context) {
	guests := k.guestsIfOvercommitted()
	if guests == nil {
		return
	}
	host := k.cfg.Hypervisor.ReadMemory()
	level := shortageOf(host, k.cfg.UnderPressure())
	if level == none {
		return
	}

	candidates, moving := k.candidates(ctx, guests, level)
	for _, s := range plan(host, level, candidates, moving, time.Now()) {
		k.cfg.Log.Info("taking file cache back from a guest, because the host is short of memory",
			"instance_id", s.Instance, "cache_mib", s.gainKiB>>10, "available_mib", host.AvailableKiB>>10)

		// A slow guest must not delay the others.
		k.setTurn(s.Instance, turn{moving: true})
		k.balloons.Go(func() {
			if err := k.cfg.Hypervisor.Reclaim(ctx, s.Instance, s.Epoch, s.balloonKiB); err != nil {
				k.cfg.Log.Info("cannot take a guest's file cache back", "instance_id", s.Instance, "err", err)
			}
			k.setTurn(s.Instance, turn{ended: time.Now()})
		})
	}
	backoff.Sleep(ctx, roundPause)
}

func (k *Keeper) setTurn(instance string, t turn) {
	k.mu.Lock()
	defer k.mu.Unlock()
	maps.DeleteFunc(k.turns, func(_ string, old turn) bool { return !old.moving && time.Since(old.ended) > rest })
	k.turns[instance] = t
}

// candidates reads the reports of the guests that could give their cache now, and counts the balloons in use.
func (k *Keeper) candidates(ctx context.Context, guests []Guest, level shortage) (found []candidate, moving int) {
	k.mu.Lock()
	turns := maps.Clone(k.turns)
	k.mu.Unlock()

	for _, g := range guests {
		last := turns[g.Instance]
		if last.moving {
			moving++
		}
		if !g.Reclaimable || last.moving || level.rests(last.ended, time.Now()) {
			continue
		}

		ctx, cancel := context.WithTimeout(ctx, readTimeout)
		memory, err := k.cfg.Hypervisor.GuestMemory(ctx, g.Instance)
		cancel()
		if err == nil { // a busy guest is asked again in the next round
			found = append(found, candidate{g, memory, last.ended})
		}
	}
	return found, moving
}
