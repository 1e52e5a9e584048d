package blockserver

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/internal/socket"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/filelock"
)

// control is the socket in the server's folder where the agent connects.
const control = "control"

// CacheBytes bounds the blocks that the server keeps in memory.
const CacheBytes = 64 << 20

// Server serves snapshots. It ends by itself when nobody needs it.
type Server struct {
	Folder string
	Log    *slog.Logger
	Idle   time.Duration // how long it runs without any connection; default 5 s

	cache   *repository.Cache
	clients atomic.Int64 // connections of agents and of guests
	serving sync.WaitGroup

	mu           sync.Mutex
	disks        map[string]*disk
	repositories map[string]*repository.Repository // by location, id and login
}

// Run serves until ctx ends, or until nobody has been connected for a while. It returns at once if another server has
// the folder.
func (s *Server) Run(ctx context.Context) error {
	lock, err := filelock.Try(filepath.Join(s.Folder, "lock"), filelock.Create)
	if errors.Is(err, filelock.ErrLocked) {
		return nil
	} else if err != nil {
		return err
	}
	defer lock.Close()

	l, err := blocks.Listen(filepath.Join(s.Folder, control))
	if err != nil {
		return err
	}
	s.cache, s.disks, s.repositories = repository.NewCache(CacheBytes), map[string]*disk{}, map[string]*repository.Repository{}
	if s.Idle == 0 {
		s.Idle = 5 * time.Second
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var all sync.WaitGroup
	defer s.serving.Wait() // sockets are removed with their listeners
	defer all.Wait()
	defer cancel()
	all.Go(func() { s.idle(ctx, cancel) })
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()
	s.Log.Info("serving snapshot blocks for volumes that are still loading", "folder", s.Folder)
	for {
		c, err := l.Accept()
		if ctx.Err() != nil {
			return nil
		} else if err != nil {
			return err
		}
		s.clients.Add(1)
		all.Go(func() {
			defer s.clients.Add(-1)
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			defer func() { _ = c.Close() }()
			s.agent(ctx, c)
		})
	}
}

// idle ends the server when it had no connection for a while.
func (s *Server) idle(ctx context.Context, end func()) {
	tick := time.NewTicker(s.Idle / 5)
	defer tick.Stop()
	for last := time.Now(); time.Since(last) < s.Idle; {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		if s.clients.Load() > 0 {
			last = time.Now()
		}
	}
	end()
}

// agent answers an agent's requests.
func (s *Server) agent(ctx context.Context, c net.Conn) {
	in, out := json.NewDecoder(c), json.NewEncoder(c)
	for {
		var r request
		if in.Decode(&r) != nil {
			return
		}
		var a answer
		if r.Serve != nil {
			for _, v := range r.Environment {
				if name, value, ok := strings.Cut(v, "="); ok {
					_ = os.Setenv(name, value)
				}
			}
			problem, err := s.serve(ctx, *r.Serve)
			a.Problem = problem
			if err != nil {
				a.Error = err.Error()
			}
		} else {
			s.drop(r.Drop)
		}
		if out.Encode(a) != nil {
			return
		}
	}
}

// serve starts serving a disk, or updates it to match want.
func (s *Server) serve(ctx context.Context, want Disk) (problem string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.disks[want.Name]
	if d == nil || !d.is(want) {
		// A read that fails is reported and tried again by disk.try, for as long as it takes.
		reading, end := context.WithCancel(repository.WithShortRetries(ctx))
		late := time.AfterFunc(answerLimit/2, end)
		from, err := s.open(reading, want)
		if !late.Stop() && err == nil {
			err = context.DeadlineExceeded
		}
		if err != nil {
			end()
			return "", err
		}
		if d == nil {
			d = newDisk(s.Log)
			s.disks[want.Name] = d
		}
		d.set(want, from, end)
	}
	for _, path := range want.Sockets {
		if err := s.listen(ctx, d, path, slices.Contains(want.Open, path)); err != nil {
			return "", err
		}
	}
	d.leave(want.Sockets)
	return d.problem(), nil
}

// open opens a snapshot, and checks that the repository's ID has not changed.
func (s *Server) open(ctx context.Context, want Disk) (*repository.Disk, error) {
	key := want.Location + " " + want.Repository + " " + string(want.Login)
	r := s.repositories[key]
	if r == nil {
		var err error
		if r, err = want.OpenRepository(ctx); err != nil {
			return nil, err
		}
		s.repositories[key] = r
	}
	line, err := r.Lineage(want.Key)
	if err != nil {
		return nil, err
	}
	return line.Disk(ctx, want.Snapshot, s.cache)
}

// listen serves a disk on a socket, unless it is already served there.
func (s *Server) listen(ctx context.Context, d *disk, path string, open bool) error {
	if d.sockets[path] != nil {
		return nil
	}
	l, err := blocks.Listen(path)
	if err != nil {
		return err
	}
	if open {
		if err := socket.Admit(path); err != nil {
			_ = l.Close()
			return err
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	d.sockets[path] = cancel
	server := &blocks.Server{Log: s.Log, HideZeros: open, Open: func(context.Context, string) (blocks.Disk, error) { return reader{ctx, d}, nil }}
	s.serving.Go(func() {
		if err := server.Run(ctx, counted{l, &s.clients}); err != nil {
			s.Log.Error("stopped serving a snapshot", "socket", path, "err", err)
		}
	})
	return nil
}

func (s *Server) drop(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if d := s.disks[name]; d != nil {
		d.close()
		delete(s.disks, name)
	}
}

// counted counts a listener's connections.
type counted struct {
	net.Listener
	n *atomic.Int64
}

// Accept implements net.Listener.
func (l counted) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	l.n.Add(1)
	return &countedConn{Conn: c, n: l.n}, nil
}

type countedConn struct {
	net.Conn
	n    *atomic.Int64
	once sync.Once
}

// Close implements net.Conn.
func (c *countedConn) Close() error {
	c.once.Do(func() { c.n.Add(-1) })
	return c.Conn.Close()
}
