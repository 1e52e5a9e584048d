package repository

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// lineage models the snapshot table that hosts share through the log. A snapshot in progress pins its parent.
type lineage struct {
	mu   sync.Mutex
	rows map[string]*snapshotRow
	gone map[string]bool // deleted, but an heir may still use some of its blocks
	made int
}

type snapshotRow struct {
	data    []byte
	pins    int  // snapshots being made from it
	deleted bool // it stays an heir while it is pinned
}

const lineageDisk = 32 * 4096

func (g *lineage) write(t *testing.T, l *Lineage, r *rand.Rand) {
	g.mu.Lock()
	parent, data := "", make([]byte, lineageDisk)
	for name, p := range g.rows {
		if !p.deleted && r.IntN(len(g.rows)) == 0 {
			parent = name
			p.pins++
			copy(data, p.data)
			break
		}
	}
	g.made++
	name := fmt.Sprintf("s%d", g.made)
	g.mu.Unlock()
	changed := []Extent{{Len: lineageDisk}}
	if parent != "" {
		changed = nil
	}
	for range 5 {
		i := r.Int64N(lineageDisk / 4096)
		if r.IntN(4) == 0 {
			clear(data[i*4096 : (i+1)*4096])
		} else {
			copy(data[i*4096:], fmt.Sprintf("%s writes %d", name, i))
		}
		changed = append(changed, Extent{Off: i * 4096, Len: 4096})
	}
	_, err := l.Write(t.Context(), WriteOptions{Snapshot: name, Parent: parent, Size: lineageDisk}, disk(data, changed...))
	g.mu.Lock()
	defer g.mu.Unlock()
	if err != nil {
		t.Errorf("%s of %s: %v", name, parent, err)
	}
	g.rows[name] = &snapshotRow{data: data}
	if parent != "" {
		g.rows[parent].pins--
	}
}

// collect deletes some snapshots, and garbage-collects their blocks.
func (g *lineage) collect(t *testing.T, l *Lineage, keep int, r *rand.Rand) {
	g.mu.Lock()
	var heirs, todo []string
	for name, x := range g.rows {
		if !x.deleted && len(g.rows) > keep && r.IntN(4) == 0 {
			x.deleted = true
		}
		if x.deleted && x.pins == 0 {
			g.gone[name] = true
			delete(g.rows, name)
		} else {
			heirs = append(heirs, name)
		}
	}
	for name := range g.gone {
		todo = append(todo, name)
	}
	g.mu.Unlock()
	for _, name := range todo {
		gone, err := l.Collect(t.Context(), name, heirs)
		if err != nil && !errors.Is(err, ErrStale) { // the other collector has one of the heirs
			t.Error(err)
		}
		if gone {
			g.mu.Lock()
			delete(g.gone, name)
			g.mu.Unlock()
		}
	}
}

// TestCollectWhileOthersWrite has hosts create snapshots of one line while other snapshots are deleted and collected.
// The hosts share only the table, and use no clock and no lock in the repository.
func TestCollectWhileOthersWrite(t *testing.T) {
	dir := t.TempDir()
	g := &lineage{rows: map[string]*snapshotRow{}, gone: map[string]bool{}}
	var hosts, collector sync.WaitGroup
	stop := make(chan struct{})
	l := small(t, dir)
	collector.Go(func() {
		for r := rand.New(rand.NewPCG(99, 1)); ; {
			select {
			case <-stop:
				return
			default:
				g.collect(t, l, 6, r)
			}
		}
	})
	for i := range 3 {
		host := small(t, dir)
		hosts.Go(func() {
			r := rand.New(rand.NewPCG(uint64(i), 2))
			for range 40 {
				g.write(t, host, r)
			}
		})
	}
	hosts.Wait()
	close(stop)
	collector.Wait()
	if len(g.rows) == 0 {
		t.Fatal("none is left to be looked at")
	}
	for name, x := range g.rows {
		d, err := l.Disk(t.Context(), name, NewCache(1<<20))
		require.NoError(t, err)
		got := make([]byte, lineageDisk)
		if _, err := d.ReadAt(got, 0); err != nil || !bytes.Equal(got, x.data) {
			t.Errorf("%s: %v, the same: %v", name, err, bytes.Equal(got, x.data))
		}
	}
	for r := rand.New(rand.NewPCG(1, 1)); len(g.rows)+len(g.gone) > 0; {
		g.collect(t, l, 0, r)
	}
	if left, err := l.Snapshots(t.Context()); len(left) != 0 || err != nil {
		t.Errorf("left of nothing: %v %v", left, err)
	}
}
