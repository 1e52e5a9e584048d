package guestexec

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"
)

// StreamPath is the HTTP path to which a script connects.
const StreamPath = "/mica/stream"

// Streams connects scripts in guests to their host. The guest agent cannot stream, so a script opens a TCP connection
// and identifies it with a token. A token works once, and only for its instance. The zero value is ready to use.
type Streams struct {
	waiting sync.Map // ticket to *waiter
}

type ticket struct{ instance, token string }

type waiter struct {
	arrived chan io.ReadWriteCloser
	gone    <-chan struct{}
}

// launcher detaches bash with setsid. With "&", the script and its children would ignore Ctrl-C.
const launcher = `command -v bash >/dev/null || { echo 'sessions need bash; install it' >&2; exit 1; }
printf %%s %s | setsid -f bash >/dev/null 2>&1 || { echo 'sessions need setsid; install util-linux' >&2; exit 1; }`

// Open starts a bash script in its own process group, and returns the other end of the script's descriptor 3. The script
// tries the addresses in order. An HTTP server there must pass requests for StreamPath to Accept.
func (s *Streams) Open(ctx context.Context, agent Agent, instance, script string, addresses ...netip.AddrPort) (io.ReadWriteCloser, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	t, w := ticket{instance, rand.Text()}, &waiter{make(chan io.ReadWriteCloser), ctx.Done()}
	s.waiting.Store(t, w)
	defer s.waiting.Delete(t)

	var connect strings.Builder
	for _, a := range addresses {
		fmt.Fprintf(&connect, "exec 3<>/dev/tcp/%s/%d || ", a.Addr(), a.Port())
	}
	fmt.Fprintf(&connect, `exit; printf 'GET %s HTTP/1.0\r\nAuthorization: %s\r\n\r\n' >&3`, StreamPath, t.token)
	if _, err := agent.Run(ctx, fmt.Sprintf(launcher, Quote("{\n"+connect.String()+"\n"+script+"\n} </dev/null\n"))); err != nil {
		return nil, err
	}
	select {
	case conn := <-w.arrived:
		return conn, nil
	case <-ctx.Done():
		return nil, errors.New("the guest did not connect to its host. Check that root in the guest can reach the instance metadata service")
	}
}

// Accept takes over the connection of a request from an instance. It returns false if nothing waits for the request.
func (s *Streams) Accept(w http.ResponseWriter, r *http.Request, instance string) bool {
	found, ok := s.waiting.LoadAndDelete(ticket{instance, r.Header.Get("Authorization")})
	if !ok {
		return false
	}
	conn, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return false
	}
	_ = conn.SetDeadline(time.Time{})
	stream := struct {
		io.Reader
		io.WriteCloser
	}{io.MultiReader(io.LimitReader(buffered, int64(buffered.Reader.Buffered())), conn), conn}
	select {
	case found.(*waiter).arrived <- stream:
	case <-found.(*waiter).gone:
		_ = conn.Close()
	}
	return true
}
