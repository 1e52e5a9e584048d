package telemetry

// This file is the main program of a child process.

import (
	"bufio"
	"context"
	"encoding/gob"
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"os/signal"
	"runtime/debug"
	"sync"
	"syscall"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"

	"github.com/micacloud/mica/controlplane/monitor/metric"
)

// childName is a child's argv[0]. Its arguments are a mode, the engine's name, the engine's folder and the journal's folder.
const childName = "mica-telemetry"

// The modes of a child. All but modeServe are probes, which exit with 0 if the data passes.
const (
	modeServe = "serve" // answer requests on file descriptor 3
	modeOpen  = "open"  // open the folder
	modeRead  = "read"  // open it and read everything
	modeMerge = "merge" // open it, replay the journal, and read and merge everything
)

// exitUnrelated is the exit code for a failure that says nothing about the data.
const exitUnrelated = 3

const (
	heartbeatEvery = time.Second
	queryLimit     = time.Minute
)

// init turns the process into a child if it was started as one. This happens here and not in a subcommand, so that
// tests and benchmarks run the same processes as the server does.
func init() {
	if len(os.Args) != 5 || os.Args[0] != childName {
		return
	}
	err := runChild(os.Args[1], os.Args[2], os.Args[3], os.Args[4])
	if err == nil {
		os.Exit(0)
	}
	fmt.Fprintln(os.Stderr, "fatal:", err)
	if errors.Is(err, errSuspect) {
		os.Exit(1)
	}
	os.Exit(exitUnrelated)
}

func runChild(mode, name, dir, journalDir string) error {
	// systemd and terminals signal all processes at once, but the server must close its engines last.
	signal.Ignore(syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	// Both are optional: the name is for ps, and the score makes the kernel kill an engine before the server or a guest.
	_ = os.WriteFile("/proc/self/comm", []byte(childName), 0)
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("500"), 0)
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(200) // as in the server; the engines' libraries set 30
	}
	storage.SetDedupInterval(time.Millisecond)
	err := flag.CommandLine.Parse([]string{"-memory.allowedBytes=256MiB", "-loggerLevel=WARN", "-loggerDisableTimestamps"})
	if err != nil {
		return err
	}
	if mode == modeServe {
		return serve(name, dir, journalDir)
	}
	return runProbe(mode, name, dir, journalDir)
}

// openEngine opens the engine with the given name. With keepAll it ignores the retention.
func openEngine(name, dir string, keepAll bool) (engine, error) {
	if name == eventsName {
		return openLogsEngine(dir)
	}
	for i, t := range tiers {
		if t.name == name {
			return openMetricsEngine(dir, i, keepAll), nil
		}
	}
	return nil, fmt.Errorf("unknown engine %q", name)
}

// replay writes the journal's batches to an engine. The server has already reported the batches that cannot be decoded.
func replay(e engine, journalDir string) error {
	names, err := journalFiles(journalDir)
	if err != nil {
		return err
	}
	for _, name := range names {
		batches, _, err := readJournal(name)
		if err != nil && !errors.Is(err, os.ErrNotExist) { // the server drops old files at any time
			return err
		}
		for _, b := range batches {
			if _, err := e.handle(context.Background(), &request{Op: opWrite, Batch: b, Again: true}); errors.Is(err, errSuspect) {
				return err
			}
		}
	}
	_, err = e.handle(context.Background(), &request{Op: opFlush}) // what was readable before a restart must stay so
	return err
}

// session is a child's end of the connection to the server.
type session struct {
	sending sync.Mutex
	out     *gob.Encoder
	running sync.WaitGroup
	idle    chan func() // to the goroutines that wait for a job
	cancels sync.Map    // context.CancelFunc by request ID
}

func (s *session) send(r reply) {
	s.sending.Lock()
	defer s.sending.Unlock()
	_ = s.out.Encode(&r) // if the server is gone, the next read fails
}

// serve answers requests until the server asks it to close. It recovers from no panic, because an engine's state is
// unknown afterwards.
func serve(name, dir, journalDir string) error {
	file := os.NewFile(3, "server")
	conn, err := net.FileConn(file)
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	s := &session{out: gob.NewEncoder(conn), idle: make(chan func())}
	go every(context.Background(), heartbeatEvery, func() { s.send(reply{ID: idHeartbeat}) })
	e, err := openEngine(name, dir, false)
	if err == nil {
		err = replay(e, journalDir)
	}
	if err != nil {
		return err
	}
	s.send(reply{ID: idReady})

	all, cancelAll := context.WithCancel(context.Background())
	defer cancelAll()
	for in := gob.NewDecoder(bufio.NewReader(conn)); ; {
		q := new(request)
		if err := in.Decode(q); err != nil {
			return fmt.Errorf("lost the connection to the server: %w", err)
		}
		switch q.Op {
		case opClose:
			cancelAll()
			close(s.idle)
			s.running.Wait()
			e.close()
			return nil
		case opCancel:
			if cancel, ok := s.cancels.Load(q.ID); ok {
				cancel.(context.CancelFunc)()
			}
		default:
			s.start(all, e, q)
		}
	}
}

// run passes a job to an idle goroutine, or starts one. Goroutines are reused because growing a new stack costs more
// than a small search.
func (s *session) run(job func()) {
	select {
	case s.idle <- job:
	default:
		s.running.Go(func() {
			for ok := true; ok; job, ok = <-s.idle {
				job()
			}
		})
	}
}

// start answers a request in the background.
func (s *session) start(ctx context.Context, e engine, q *request) {
	ctx, cancel := context.WithTimeout(ctx, queryLimit)
	s.cancels.Store(q.ID, cancel)
	s.run(func() {
		defer cancel()
		defer s.cancels.Delete(q.ID)
		r, err := e.handle(ctx, q)
		if errors.Is(ctx.Err(), context.Canceled) {
			return // the caller has left, or will repeat the request with the next child
		}
		if err != nil {
			r = reply{Err: &engineError{err.Error(), errors.Is(err, metric.ErrQuery), errors.Is(err, errSuspect)}}
		}
		r.ID = q.ID
		s.send(r)
	})
}
