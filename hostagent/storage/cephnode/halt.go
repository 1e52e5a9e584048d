package cephnode

import (
	"context"
	"errors"
	"sync"
)

// Halt stops this host's clients of Ceph for a shutdown, and with daemons also the rest. All start again at the next boot.
func (n *Node) Halt(ctx context.Context, daemons bool) error {
	n.halted.Store(true)

	err := n.haltAll(ctx, daemon.isClient)
	if daemons {
		// The other daemons tell the monitors that they are leaving, so the monitor stops last.
		err = errors.Join(err, n.haltAll(ctx, func(d daemon) bool { return !d.isClient() && d.Kind != "mon" }))
		err = errors.Join(err, n.haltAll(ctx, func(d daemon) bool { return d.Kind == "mon" }))
	}
	return err
}

// isClient reports whether a daemon needs the OSDs of all hosts to exit cleanly.
func (d daemon) isClient() bool { return d.isMount() || d.Kind == "radosgw" }

func (n *Node) haltAll(ctx context.Context, chosen func(daemon) bool) error {
	daemons := n.state.Load().Daemons
	failures := make([]error, len(daemons))
	var all sync.WaitGroup
	for at, d := range daemons {
		if chosen(d) {
			all.Go(func() { failures[at] = n.system.halt(ctx, d) })
		}
	}
	all.Wait()
	return errors.Join(failures...)
}
