// Package telemetry keeps metrics and log events on every server, outside of the Raft log. See DESIGN.md.
//
// The storage engines run in child processes. A program that imports this package can act as such a child: see serve.go.
package telemetry

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// minFree is the room that is left to the engines' merges, and to the Raft log.
const minFree = 256 << 20

var (
	// ErrFull says that nothing is accepted because the disk is nearly full.
	ErrFull   = fmt.Errorf("the server's disk has less than %d MiB free", minFree>>20)
	errClosed = errors.New("the server is shutting down")
)

// room returns ErrFull unless size bytes can be written to dir while minFree bytes stay free.
func room(dir string, size int64) error {
	var fs unix.Statfs_t
	if err := unix.Statfs(dir, &fs); err != nil {
		return err
	}
	if fs.Bavail*uint64(fs.Bsize) < uint64(minFree+size) {
		return ErrFull
	}
	return nil
}

// blamesMachine reports whether an error message is about the machine's resources or settings, and not about the data.
// The engines report errors only as text.
func blamesMachine(message string) bool {
	texts := []string{"out of memory", "failed to create new OS thread", "cannot acquire lock"}
	for _, errno := range []unix.Errno{
		unix.ENOSPC, unix.EDQUOT, unix.EFBIG, unix.EROFS, unix.ENOMEM, unix.EMFILE, unix.ENFILE, unix.EAGAIN, unix.EACCES, unix.EPERM,
	} {
		texts = append(texts, errno.Error())
	}
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(message, text) })
}

// engine is an open VictoriaMetrics or VictoriaLogs storage. It exists only in a child process.
type engine interface {
	// handle answers a request. An error that damaged data may have caused wraps errSuspect.
	handle(context.Context, *request) (reply, error)
	// verify reads all data and, if merge is set, merges it. It changes the folder, so it runs only on a copy.
	verify(merge bool) error
	close()
}

var errSuspect = errors.New("cannot read stored data")

// operation selects what a request does. Parent and child are the same binary, so the numbers may change.
type operation int

const (
	opWrite   operation = iota // Batch, Again
	opFlush                    // makes everything that was written readable
	opSearch                   // samples of the metrics Names, or of all metrics, in [From, To)
	opList                     // metrics of the scope Text in [From, To]
	opEvents                   // log events that the query Text selects
	opExtents                  // extents of the streams that the filter Text selects
	opDelete                   // deletes the log events that the filter Text selects
	opScopes                   // the scopes that have samples before To
	opErase                    // deletes the samples of the scope Text, except those in [From, To)
	opCancel                   // cancels the request with the same ID; has no reply
	opClose                    // writes everything to disk and exits; has no reply
)

// request is a message from the server to a child. Every operation can be repeated safely.
type request struct {
	ID       uint64
	Op       operation
	Batch    []byte
	Again    bool // part of Batch may be stored already
	Text     string
	Names    []string
	From, To int64 // milliseconds since 1970
}

// Reply IDs that answer no request.
const (
	idHeartbeat = iota
	idReady     // the engine is open and the journal is replayed
	idFirstRequest
)

// reply is a message from a child to the server.
type reply struct {
	ID      uint64
	Series  []packedSeries
	Metrics []model.Metric
	Scopes  []string
	Events  []model.LogEvent
	Extents map[string]model.LogExtent
	Err     *engineError
}

// engineError carries an error between the processes, with the sentinels that callers test for.
type engineError struct {
	Message        string
	Query, Suspect bool
}

func (e *engineError) Error() string { return e.Message }

func (e *engineError) Is(target error) bool {
	return (e.Query && target == metric.ErrQuery) || (e.Suspect && target == errSuspect)
}
