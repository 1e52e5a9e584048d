package instanceconnect

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	// port0 is the suffix of the SSH user name, which is an instance id followed by its only serial port.
	port0 = ".port0"
	// mostVisitors limits concurrent connections, including unauthenticated connections.
	mostVisitors = 64
	// welcome is the time limit for logging in.
	welcome = 20 * time.Second
)

// SerialConsole is an SSH server for the serial consoles of instances. It admits clients whose key was sent to the
// instance's serial console.
type SerialConsole struct {
	DB      store.DB
	HostKey ssh.Signer
	Now     func() time.Time
	Log     *slog.Logger
	// Open connects to an instance's serial port.
	Open func(ctx context.Context, instance string) (io.ReadWriteCloser, error)

	busy sync.Map // the ids of the instances whose console is in use: as on EC2, only one session may use it
}

var errNoKey = errors.New("this key was not sent to the instance's serial console in the last minute")

// allowed reports whether a key opens the serial console of an instance now.
func (s *SerialConsole) allowed(ctx context.Context, instance string, key ssh.PublicKey) error {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return err
	}
	i := store.Instances.Get(v, instance)
	if i == nil || store.Accounts.Get(v, i.Account).Locked() || !store.Accounts.Get(v, i.Account).SerialConsole(i.Region) {
		return errNoKey
	}
	line := strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key)))
	for k := range store.ConnectKeysByInstance.All(v, instance) {
		if k.User == "" && k.Line == line && s.Now().Before(k.Ends) {
			return nil
		}
	}
	return errNoKey
}

// Serve answers on a listener until ctx ends. It closes the listener and all connections.
func (s *SerialConsole) Serve(ctx context.Context, l net.Listener) error {
	cfg := &ssh.ServerConfig{
		MaxAuthTries: 6,
		PublicKeyCallback: func(c ssh.ConnMetadata, key ssh.PublicKey) (*ssh.Permissions, error) {
			id, ok := strings.CutSuffix(c.User(), port0)
			if !ok {
				return nil, errNoKey
			}
			ctx, cancel := context.WithTimeout(ctx, welcome)
			defer cancel()
			return &ssh.Permissions{Extensions: map[string]string{"instance": id}}, s.allowed(ctx, id, key)
		},
	}
	cfg.AddHostKey(s.HostKey)
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()
	places := make(chan struct{}, mostVisitors)
	var wg sync.WaitGroup
	defer wg.Wait()
	for {
		c, err := l.Accept()
		if err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
		select {
		case places <- struct{}{}:
		default:
			_ = c.Close()
			continue
		}
		wg.Go(func() {
			defer func() { <-places }()
			defer c.Close()
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			if err := s.visit(ctx, c, cfg); err != nil {
				s.Log.Debug("serial console connection closed", "from", c.RemoteAddr(), "err", err)
			}
		})
	}
}

// visit serves one connection: one session with a shell, which is the console.
func (s *SerialConsole) visit(ctx context.Context, c net.Conn, cfg *ssh.ServerConfig) error {
	_ = c.SetDeadline(time.Now().Add(welcome))
	conn, channels, requests, err := ssh.NewServerConn(c, cfg)
	if err != nil {
		return err
	}
	_ = c.SetDeadline(time.Time{})
	go ssh.DiscardRequests(requests)
	instance := conn.Permissions.Extensions["instance"]
	for ch := range channels {
		if ch.ChannelType() != "session" {
			_ = ch.Reject(ssh.UnknownChannelType, "this endpoint supports only serial console sessions")
			continue
		}
		session, asked, err := ch.Accept()
		if err != nil {
			return err
		}
		go func() {
			begun := false
			for r := range asked {
				begins := r.Type == "shell" && !begun
				_ = r.Reply(begins || r.Type == "pty-req" || r.Type == "window-change" || r.Type == "env", nil)
				if begins {
					begun = true
					go func() {
						s.join(ctx, session, instance)
						_ = conn.Close()
					}()
				}
			}
		}()
	}
	return nil
}

func (s *SerialConsole) join(ctx context.Context, session ssh.Channel, instance string) {
	defer session.Close()
	say := func(text string) { _, _ = io.WriteString(session.Stderr(), text+"\r\n") }
	if _, taken := s.busy.LoadOrStore(instance, true); taken {
		say("another session is already connected to the serial console of " + instance)
		return
	}
	defer s.busy.Delete(instance)
	guest, err := s.Open(ctx, instance)
	if err != nil {
		say(err.Error())
		return
	}
	defer guest.Close()
	go func() {
		_, _ = io.Copy(guest, session)
		_ = guest.Close()
	}()
	_, _ = io.Copy(session, guest)
}
