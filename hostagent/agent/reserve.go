package agent

import (
	"errors"
	"os"
	"slices"
	"sync"
	"syscall"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// The size of the disk reserve, and how much of it is freed at a time, in bytes. The steps are small, because the
// program that has filled the disk soon takes any space that is freed.
const (
	reserveSize = 32 << 20
	reserveStep = 128 << 10
)

// diskReserve is a preallocated file that sets aside disk space for emergencies. Stopping or migrating a guest writes a
// few small files, and must work on a full disk too.
type diskReserve struct {
	path string // empty on a simulated host
	mu   sync.Mutex
}

// refill restores the reserve if the disk has enough free space. There is no reserve on a file system that cannot
// preallocate.
func (r *diskReserve) refill(freeMiB int64) {
	r.mu.Lock()
	defer r.mu.Unlock()

	var stat syscall.Stat_t
	whole := syscall.Stat(r.path, &stat) == nil && stat.Blocks*512 >= reserveSize // a copy of the file may be sparse
	if whole || freeMiB<<20 < reserveSize+minFreeMiB<<20 {
		return
	}

	if f, err := os.OpenFile(r.path, os.O_WRONLY|os.O_CREATE, 0o600); err == nil {
		_ = syscall.Fallocate(int(f.Fd()), 0, 0, reserveSize)
		_ = f.Close()
	}
}

// freeIfFull shrinks the reserve by one step if err means that the disk is full, and reports whether the caller should
// try again. makesRoom says that the caller's work will free disk space; only such work may use the last half of the
// reserve.
func (r *diskReserve) freeIfFull(err error, makesRoom bool) bool {
	if full := errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || errors.Is(err, imagestore.ErrNoSpace); !full || r.path == "" {
		return false
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	info, err := os.Stat(r.path)
	if err != nil || info.Size() < reserveStep || (!makesRoom && info.Size() <= reserveSize/2) {
		return false
	}
	return os.Truncate(r.path, info.Size()-reserveStep) == nil
}

// isLeaving reports whether a guest must stop or migrate to another host.
func isLeaving(b *agentpb.Boot) bool {
	return b.GetWant() != agentpb.Boot_WANT_RUNNING || b.GetTo() != nil || b == nil
}

// freesDiskSpace reports whether an update from a server stops, moves or deletes something, and so will free disk
// space.
func freesDiskSpace(u *agentpb.Update) bool {
	return len(u.Del) > 0 || slices.ContainsFunc(u.Put, func(i *agentpb.Item) bool {
		return (i.GetBoot() != nil && isLeaving(i.GetBoot())) || i.GetVolume().GetDeleted() || i.GetVolume().GetTo() != "" || i.GetLine() != nil
	})
}
