package replication

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// isBetweenHosts reports whether some volumes of an instance or a file system have yet to arrive on the host of the others.
func isBetweenHosts(x lifecycle.Replicated) bool {
	return x.Home != nil && slices.ContainsFunc(x.Volumes, func(v *model.Volume) bool {
		return v.From != "" || (v.Host != "" && v.Host != x.Home.ID)
	})
}

// isStillHeld reports whether a host must keep the disks that a move has left there. point is the recovery point, and may be nil.
func isStillHeld(v store.Reader, x lifecycle.Replicated, held, point lifecycle.Replica) bool {
	if h := store.Hosts.Get(v, held[0].Host); h != nil && h.Retiring && conversionProblem(held) != "" {
		return false // the retirement would wait forever for a replica that ends with it
	}
	if point != nil {
		return point[0].Moment == held[0].Moment
	}
	return x.Home == nil || held.IsIn(copies.Repositories(v, x.Home.ID))
}

// awaitsConversion reports whether the next replica waits until a recovery point is no longer held, so that it needs only the changes.
// It does not wait for a conversion that has a problem, because another pool or another host may have room.
func awaitsConversion(v store.Reader, x lifecycle.Replicated, point lifecycle.Replica, now time.Time) bool {
	if !point.IsHeld() || isMisplaced(v, x, point) || conversionProblem(point) != "" {
		return false
	}
	h := store.Hosts.Get(v, point[0].Host)
	return h != nil && !h.Retiring && (h.Up || now.Sub(h.UpChanged) < peerPatience)
}

// isConversionBlocked reports whether a replica has held disks that nothing is converting now.
func isConversionBlocked(v store.Reader, replica lifecycle.Replica) bool {
	if !replica.IsHeld() {
		return false
	}
	h := store.Hosts.Get(v, replica[0].Host)
	return h == nil || !h.Up || conversionProblem(replica) != ""
}

// conversionProblem says why a replica's held disks are not being converted, or returns "".
func conversionProblem(replica lifecycle.Replica) string {
	for _, s := range replica {
		if s.IsHeld() && s.Message != "" {
			return s.Message
		}
	}
	return ""
}
