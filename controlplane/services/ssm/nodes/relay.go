package nodes

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/xtaci/smux"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/datachannel"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// superviseEvery is how often a relay checks that its session may continue.
	superviseEvery = time.Second
	// sizeWait is how long a shell waits for the size of the client's terminal.
	sizeWait = time.Second
	// maxForwarded limits the simultaneous connections of a session. The metadata service admits 128 for each guest.
	maxForwarded = 32
)

var errSessionUsed = apierr.New("InvalidSession", "the session was already opened, or has ended")

// relay connects a session's client to its guest. It runs on the leader, to which the hosts are connected.
type relay struct {
	*service
	id        string
	settings  document.Session
	boot      *model.Boot
	client    *datachannel.Channel
	active    atomic.Bool  // data has passed since the last check
	forwarded atomic.Int32 // how many forwarded connections are open
}

// openSession implements kit.Env.OpenSession.
func (s *service) openSession(ctx context.Context, db store.DB, id string) (io.ReadWriteCloser, error) {
	if _, taken := s.sessions.LoadOrStore(id, true); taken {
		return nil, errSessionUsed
	}
	r := &relay{service: s, id: id}
	err := db.Update(ctx, store.Meta{Action: "ssm:OpenDataChannel", Actor: id}, func(tx *store.Tx) (err error) {
		row := ptr.Val(store.SSMSessions.Get(tx, id))
		if row.Status != ssm.SessionStatusConnecting || tx.Now().Sub(row.Started) > tokenLife {
			return errSessionUsed
		}
		if r.boot, err = s.sessionBoot(ctx, tx, row.Instance); err != nil {
			return err
		}
		row.Status, row.TokenDigest = ssm.SessionStatusConnected, nil
		if err := json.Unmarshal([]byte(row.Settings), &r.settings); err != nil {
			return err
		}
		return store.SSMSessions.Put(tx, &row)
	})
	if err != nil {
		s.sessions.Delete(id)
		return nil, err
	}
	near, far := net.Pipe()
	r.client = datachannel.New(near)
	go r.serve(context.WithoutCancel(ctx), db)
	return far, nil
}

// serve runs the session, and records its end.
func (r *relay) serve(ctx context.Context, db store.DB) {
	defer r.sessions.Delete(r.id)
	carrying, stop := context.WithCancel(ctx)
	ended, reason := make(chan error, 1), ""
	go func() { ended <- r.carry(carrying) }()
	if err := r.supervise(ctx, db, ended); err != nil {
		reason = note("%v", err)
	}
	stop()
	r.client.End(reason)
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	_ = db.Update(ctx, store.Meta{Action: "ssm:EndSession", Actor: "control"}, func(tx *store.Tx) error { // sessionLoop makes up for a failure
		return endSession(tx, store.SSMSessions.Get(tx, r.id), reason)
	})
}

// supervise waits until the session must end. It returns nil after a normal end, and otherwise the reason.
func (r *relay) supervise(ctx context.Context, db store.DB, ended <-chan error) error {
	began, used := time.Now(), time.Now()
	for {
		select {
		case err := <-ended:
			return err
		case <-r.client.Done():
			return nil
		case <-time.After(superviseEvery):
		}
		if r.active.Swap(false) {
			used = time.Now()
		}
		v := db.Stale()
		row := ptr.Val(store.SSMSessions.Get(v, r.id))
		switch b, err := r.sessionBoot(ctx, v.ReadOnly(), r.boot.Instance); {
		case row.Status != ssm.SessionStatusConnected:
			return errors.New(row.Details)
		case err != nil:
			return err
		case b.ID != r.boot.ID:
			return errors.New("the instance was restarted or moved to another host")
		case time.Since(used) > r.settings.Idle:
			return errors.New("the session was idle for too long")
		case r.settings.Longest > 0 && time.Since(began) > r.settings.Longest:
			return errors.New("the session reached its maximum duration")
		}
	}
}

// carry moves the session's data until one side closes or ctx ends.
func (r *relay) carry(ctx context.Context) error {
	properties := map[string]string{"portNumber": strconv.Itoa(r.settings.Port)}
	if r.settings.Listens {
		properties["type"], properties["localPortNumber"] = "LocalPortForwarding", strconv.Itoa(r.settings.LocalPort)
	}
	kind := document.SessionShell // the plugin treats an interactive command as a shell
	if r.settings.Type == document.SessionPort {
		kind = document.SessionPort
	}
	if err := r.client.Handshake(kind, properties); err != nil {
		return err
	}
	if r.settings.Listens {
		return r.forward(ctx)
	}
	size := datachannel.Size{Cols: 80, Rows: 24}
	if kind == document.SessionShell {
		select {
		case size = <-r.client.Sizes():
		case <-time.After(sizeWait):
		}
	}
	conn, terminal, err := r.dial(ctx, size)
	if err != nil {
		return err
	}
	var input io.Reader = r.client
	if r.settings.Profile != "" {
		input = io.MultiReader(strings.NewReader(r.settings.Profile+"\n"), input)
	}
	if kind == document.SessionShell {
		go r.resize(ctx, terminal)
	}
	return r.join(ctx, conn, input, r.client)
}

// dial starts the session's script in the guest, and waits until the script is ready.
func (r *relay) dial(ctx context.Context, size datachannel.Size) (conn io.ReadWriteCloser, terminal string, err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*callTimeout)
	defer cancel()
	stream, err := r.env.GuestStream(ctx, r.boot.Host, scriptFor(r.boot, guest.SessionScript(r.settings, size)))
	if err != nil {
		return nil, "", err
	}
	defer context.AfterFunc(ctx, func() { _ = stream.Close() })()
	if terminal, err = guest.ReadGreeting(stream); err != nil {
		_ = stream.Close()
		return nil, "", err
	}
	return stream, terminal, nil
}

func (r *relay) resize(ctx context.Context, terminal string) {
	for {
		select {
		case size := <-r.client.Sizes():
			_, _ = r.run(ctx, r.boot, guest.ResizeScript(terminal, size)) // the shell still works with the old size
		case <-ctx.Done():
			return
		}
	}
}

// forward serves the connections that the plugin accepts on its local port.
func (r *relay) forward(ctx context.Context) error {
	config := smux.DefaultConfig()
	config.MaxReceiveBuffer = 512 << 10
	mux, err := smux.Server(struct {
		io.ReadCloser
		io.Writer
	}{io.NopCloser(r.client), r.client}, config)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = mux.Close() })
	for {
		stream, err := mux.AcceptStream()
		if err != nil {
			return nil // the client has left
		}
		if r.forwarded.Load() >= maxForwarded {
			_ = stream.Close()
			continue
		}
		r.forwarded.Add(1)
		go func() {
			defer r.forwarded.Add(-1)
			defer stream.Close()
			if conn, _, err := r.dial(ctx, datachannel.Size{}); err != nil {
				_ = r.client.ConnectFailed()
			} else {
				_ = r.join(ctx, conn, stream, stream) // the other connections continue
			}
		}()
	}
}

// join copies between a guest's connection and the client until either ends, and closes the connection.
func (r *relay) join(ctx context.Context, conn io.ReadWriteCloser, input io.Reader, output io.Writer) error {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	var clientLeft atomic.Bool
	go func() {
		// After a failed write, the guest's last output can still be read.
		if _, err := io.Copy(conn, activity{input, &r.active}); err == nil {
			clientLeft.Store(true)
			_ = conn.Close()
		}
	}()
	if _, err := io.Copy(output, activity{conn, &r.active}); err != nil && !clientLeft.Load() {
		return errors.New("the connection to the guest was lost")
	}
	return nil
}

// activity is a reader that notes when it is used.
type activity struct {
	r    io.Reader
	used *atomic.Bool
}

// Read implements io.Reader.
func (a activity) Read(p []byte) (int, error) {
	defer a.used.Store(true)
	return a.r.Read(p)
}
