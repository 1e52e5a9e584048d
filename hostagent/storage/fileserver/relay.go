package fileserver

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"time"

	"golang.org/x/net/netutil"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
)

// maxConnections is the limit for each mount target.
const maxConnections = 1000

// relay carries connections from the mount targets' namespaces to Ganesha's.
type relay struct {
	ganesha   *os.File // its namespace
	diskWorks func() bool
	targets   map[uint64]func() // closes a listener and its connections, by the inode of the namespace
}

// newRelay must run in Ganesha's network namespace.
func newRelay(diskWorks func() bool) (*relay, error) {
	ns, err := netns.Current()
	return &relay{ganesha: ns, diskWorks: diskWorks}, err
}

func (r *relay) close() {
	_ = r.listen(nil)
	_ = r.ganesha.Close()
}

// listen accepts clients in the given namespaces that exist, and disconnects the clients of all other namespaces.
func (r *relay) listen(namespaces []string) (err error) {
	before := r.targets
	r.targets = map[uint64]func(){}

	// Another goroutine is in the host's mount namespace, which has the names.
	var outside sync.WaitGroup
	outside.Go(func() {
		for _, name := range namespaces {
			var ns unix.Stat_t
			if !netns.Exists(name) || unix.Stat("/run/netns/"+name, &ns) != nil {
				continue
			}
			if stop := before[ns.Ino]; stop != nil {
				r.targets[ns.Ino] = stop
				delete(before, ns.Ino)
				continue
			}
			err = errors.Join(err, netns.In(name, func() error { return r.open(ns.Ino) }))
		}
	})
	outside.Wait()

	for _, stop := range before {
		stop()
	}
	return err
}

// open listens in the calling thread's namespace.
func (r *relay) open(namespace uint64) error {
	var config net.ListenConfig
	config.SetMultipathTCP(false)
	l, err := config.Listen(context.Background(), "tcp4", ":2049")
	if err != nil {
		return err
	}

	ctx, disconnect := context.WithCancel(context.Background())
	r.targets[namespace] = func() {
		_ = l.Close()
		disconnect()
	}
	go accept(netutil.LimitListener(l, maxConnections), func(c net.Conn) { r.forward(ctx, c) })
	return nil
}

func (r *relay) forward(ctx context.Context, client net.Conn) {
	var server net.Conn
	err := netns.OnThread(func() (err error) {
		if err = unix.Setns(int(r.ganesha.Fd()), unix.CLONE_NEWNET); err == nil {
			server, err = net.Dial("tcp4", ganeshaAddress)
		}
		return err
	})
	if err != nil {
		return // the client tries again
	}
	defer server.Close()
	defer context.AfterFunc(ctx, func() { _ = client.Close() })()

	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()

	// Without its disk, Ganesha replies with errors. A client that gets no reply repeats its request after the restart instead.
	for reply := make([]byte, 64<<10); ; {
		n, err := server.Read(reply)
		if err != nil || !r.diskWorks() {
			return
		}
		if _, err := client.Write(reply[:n]); err != nil {
			return
		}
	}
}

// accept handles and closes each connection of a listener, until the listener is closed.
func accept(l net.Listener, handle func(net.Conn)) {
	for {
		c, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		} else if err != nil {
			time.Sleep(tick)
			continue
		}

		go func() {
			defer c.Close()
			handle(c)
		}()
	}
}
