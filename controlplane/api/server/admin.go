package server

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

// Admin is HTTP on a unix socket for the operator's tools on this machine. Other
// packages add their handlers to it before Serve.
type Admin struct {
	mux     *http.ServeMux
	handler http.Handler
	log     *slog.Logger

	// Patterns has what HandleFunc was called with.
	Patterns []string
}

// NewAdmin returns an Admin that serves only GET /healthz.
func NewAdmin(log *slog.Logger) *Admin {
	a := &Admin{mux: http.NewServeMux(), log: log}
	a.handler = a.mux
	a.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	return a
}

// HandleFunc adds a function under a pattern of http.ServeMux.
func (a *Admin) HandleFunc(pattern string, h http.HandlerFunc) {
	a.mux.HandleFunc(pattern, h)
	a.Patterns = append(a.Patterns, pattern)
}

// Through wraps the handler in middleware. Call it before Serve.
func (a *Admin) Through(wrap func(http.Handler) http.Handler) { a.handler = wrap(a.handler) }

// Listen creates the socket with mode 0600. It replaces a stale socket. It fails if the socket is in use, or if the
// path is another kind of file.
func Listen(path string) (net.Listener, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, err
	}
	switch info, err := os.Lstat(path); {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, err
	case info.Mode().Type() != fs.ModeSocket:
		return nil, fmt.Errorf("%s exists and is not a socket", path)
	default:
		if c, err := net.DialTimeout("unix", path, time.Second); err == nil {
			_ = c.Close()
			return nil, fmt.Errorf("%s is in use: another mica process is using this run directory", path)
		}
		if err := os.Remove(path); err != nil {
			return nil, err
		}
	}
	// Create the socket under a temporary name and rename it after its mode is set, so that other users can never
	// connect.
	tmp := fmt.Sprintf("%s.%d", path, os.Getpid())
	_ = os.Remove(tmp)
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: tmp, Net: "unix"})
	if err != nil {
		return nil, err
	}
	l.SetUnlinkOnClose(false)
	if err := errors.Join(os.Chmod(tmp, 0o600), os.Rename(tmp, path)); err != nil {
		_ = os.Remove(tmp)
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// Serve answers on the listener until ctx ends. Callers that are neither root nor
// this process's own user are refused, whatever the socket's mode says.
func (a *Admin) Serve(ctx context.Context, l net.Listener) error {
	web := &http.Server{
		Handler:           http.HandlerFunc(a.serveHTTP),
		ReadHeaderTimeout: headLimit,
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, peerKey{}, peerOf(c))
		},
	}
	return serve(ctx, web, time.Second, l)
}

type peerKey struct{}

// peer identifies the caller at the other end of the socket.
type peer struct {
	uid uint32
	err error
}

func (a *Admin) serveHTTP(w http.ResponseWriter, r *http.Request) {
	p, ok := r.Context().Value(peerKey{}).(peer)
	if !ok || p.err != nil || (p.uid != 0 && p.uid != uint32(os.Geteuid())) {
		http.Error(w, "only root may use this socket", http.StatusForbidden)
		return
	}
	defer func() {
		v := recover()
		if v == http.ErrAbortHandler {
			panic(v) // a truncated response must not look complete
		}
		if v != nil {
			a.log.Error("admin request panicked", "path", r.URL.Path, "panic", v)
			http.Error(w, fmt.Sprintf("internal error: %v", v), http.StatusInternalServerError)
		}
	}()
	a.handler.ServeHTTP(w, r)
}
