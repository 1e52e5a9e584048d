// Package cephcluster stores the layout of the Ceph cluster that Mica manages, checks the operator's changes, and has the leader
// carry them out. Package ceph has the planner and the design.
package cephcluster

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts sends a command to a host's agent and waits for the reply.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// Layout returns the stored layout. It has no members if Mica manages no Ceph.
func Layout(r store.Reader) (l ceph.Layout, err error) {
	if row := store.Ceph.Get(r, model.CephID); row != nil && json.Unmarshal(row.Layout, &l) != nil {
		return l, errors.New("cannot read the layout of Ceph; this server's key file may lack a key")
	}
	return l, nil
}

var errChanged = apierr.New("IncorrectState", "Ceph's layout has just changed; try again")

// save replaces the layout of a generation with a later one.
func save(tx *store.Tx, was int64, l ceph.Layout) error {
	if old, err := Layout(tx); err != nil {
		return err
	} else if old.Generation != was {
		return errChanged
	}
	for _, h := range slices.Collect(store.Hosts.List(tx)) {
		next := *h
		next.CephMiB = 0
		if m := l.Member(h.ID); m != nil {
			next.CephMiB = m.MemoryMiB()
		}
		if next.CephMiB != h.CephMiB {
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	if len(l.Members) == 0 {
		return store.Ceph.Delete(tx, model.CephID)
	}

	text, err := json.Marshal(l)
	if err != nil {
		return err
	}
	row := &model.Ceph{ID: model.CephID, Layout: text, Status: ptr.Val(store.Ceph.Get(tx, model.CephID)).Status}
	if l.Buckets && !l.Dissolving {
		row.BucketStore = l.Storage()
	}
	return store.Ceph.Put(tx, row)
}

const questionLimit, stepLimit = time.Minute, 20 * time.Minute

func send(ctx context.Context, hosts Hosts, host string, limit time.Duration, r ceph.Request) (out ceph.Response, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	r.Limit = limit
	text, err := json.Marshal(r)
	if err != nil {
		return out, err
	}
	reply, err := hosts.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_Ceph{Ceph: &agentpb.CephRequest{Json: text}}})
	if err == nil {
		err = json.Unmarshal(reply.Data, &out)
	}
	return out, err
}

// known returns the part of a ceph.World that the replicated state has.
func known(r store.Reader, l ceph.Layout) ceph.World {
	w := ceph.World{Hosts: map[string]ceph.Host{}, Nodes: map[string]ceph.Node{}}
	for _, m := range l.Members {
		if h := store.Hosts.Get(r, m.Host); h != nil {
			w.Hosts[m.Name] = ceph.Host{HasVolumes: store.VolumesByHost.First(r, h.ID) != nil, Cordoned: h.Cordoned, Draining: h.Draining}
		}
	}
	w.HasBuckets = l.Dissolving && bucketIn(r, l) != ""
	return w
}

// bucketIn returns the name of any bucket that is in RGW or is moving there, or "".
func bucketIn(r store.Reader, l ceph.Layout) string {
	for b := range store.Buckets.List(r) {
		if j := store.BucketJobs.Get(r, b.Name); b.Store == l.Storage() || (j != nil && j.Ended.IsZero() && j.To == l.Storage()) {
			return b.Name
		}
	}
	return ""
}

// observation is a ceph.World, together with the other information that the members reported.
type observation struct {
	ceph.World
	newest ceph.Layout      // a member has a later one after the servers were restored from a backup
	silent map[string]error // by member
}

// observe sends the layout to all members, and asks what they have. The member that via names is the first to ask the monitors.
func observe(ctx context.Context, hosts Hosts, r store.Reader, l ceph.Layout, via string) observation {
	o := observation{known(r, l), l, map[string]error{}}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, m := range l.Members {
		all.Go(func() {
			out, err := ceph.Response{}, errors.New("it is down")
			if ptr.Val(store.Hosts.Get(r, m.Host)).Up {
				out, err = send(ctx, hosts, m.Host, questionLimit, ceph.Request{Step: ceph.Step{Op: ceph.Look, On: m.Name}, Layout: l})
			}

			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				o.silent[m.Name] = err
			} else {
				o.Nodes[m.Name] = out.Node
				if out.Layout != nil && out.Layout.Generation > o.newest.Generation {
					o.newest = *out.Layout
				}
			}
		})
	}
	all.Wait()

	tried := map[string]bool{}
	for _, name := range append([]string{via}, slices.Sorted(maps.Keys(o.Nodes))...) {
		if o.Report == nil && l.Founded && !l.Dissolving && o.Nodes[name].Configured && !tried[name] && len(tried) < ceph.Copies {
			// The plan says if no member reaches the monitors.
			out, _ := send(ctx, hosts, l.Member(name).Host, questionLimit, ceph.Request{Step: ceph.Step{Op: ceph.ReadReport}})
			o.Report, o.Via, tried[name] = out.Report, name, true
		}
	}
	return o
}
