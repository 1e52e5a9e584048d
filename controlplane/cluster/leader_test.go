package cluster

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
)

// rumour is a fake source of the current leader.
type rumour struct {
	mu    sync.Mutex
	id    string
	moved chan struct{}
}

func (r *rumour) LeaderServer() consensus.Server {
	r.mu.Lock()
	defer r.mu.Unlock()
	return consensus.Server{ID: r.id}
}

func (r *rumour) LeaderMoved() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.moved
}

func (r *rumour) set(id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.moved)
	r.id, r.moved = id, make(chan struct{})
}

// TestACallWaitsForItsLeader: a server that missed heartbeats keeps waiting for its forwarded calls, which the leader
// continues. A replaced leader can still report their results. No call waits forever.
func TestACallWaitsForItsLeader(t *testing.T) {
	type says struct {
		after time.Duration
		id    string
	}
	for name, c := range map[string]struct {
		while time.Duration
		says  []says
		ends  time.Duration // 0: not within a minute
	}{
		"it leads":                        {lastWord, nil, 0},
		"heartbeats are missed":           {lastWord, []says{{time.Second, ""}, {5 * time.Second, "a"}}, 0},
		"nobody leads any more":           {lastWord, []says{{time.Second, ""}}, time.Second + patience},
		"another leads":                   {lastWord, []says{{time.Second, ""}, {2 * time.Second, "b"}}, 3*time.Second + lastWord},
		"it leads again":                  {lastWord, []says{{time.Second, "b"}, {time.Second, "a"}}, 0},
		"another leads, and may be asked": {0, []says{{time.Second, ""}, {2 * time.Second, "b"}}, 3 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := &rumour{id: "a", moved: make(chan struct{})}
				began := time.Now()
				ctx, cancel := whileLeads(t.Context(), r, "a", c.while)
				defer cancel()
				go func() {
					for _, s := range c.says {
						time.Sleep(s.after)
						r.set(s.id)
					}
				}()
				select {
				case <-ctx.Done():
					if took := time.Since(began); took != c.ends {
						t.Errorf("given up after %v, want %v", took, c.ends)
					}
				case <-time.After(time.Minute):
					if c.ends != 0 {
						t.Errorf("waited on, want an end after %v", c.ends)
					}
				}
			})
		})
	}
}
