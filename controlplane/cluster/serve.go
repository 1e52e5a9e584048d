package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

type callerKey struct{}

// callerOf returns the member that sent a request, or nil if the caller has no certificate.
func callerOf(r *http.Request) *pki.Identity {
	who, _ := r.Context().Value(callerKey{}).(*pki.Identity)
	return who
}

// serversOnly refuses callers that are not servers.
func serversOnly(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if who := callerOf(r); who == nil || who.Role != pki.RoleServer {
			http.Error(w, "only servers of the cluster may make this request", http.StatusForbidden)
			return
		}
		h(w, r)
	}
}

// membersOnly refuses callers without a certificate.
func membersOnly(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if callerOf(r) == nil {
			http.Error(w, "only members of the cluster may make this request", http.StatusForbidden)
			return
		}
		h(w, r)
	}
}

// handlers registers the HTTP paths of the cluster port. Each handler must restrict its own callers, or it is open to
// everybody. Only joining, and asking whether a member was removed, are open to everybody.
func (c *Cluster) handlers() {
	c.mux.HandleFunc("POST "+join.PathJoin, c.onLeader(c.join))
	c.mux.HandleFunc("POST "+join.PathStanding, c.tellStanding)
	c.mux.HandleFunc("POST "+join.PathRenew, membersOnly(c.renew))
	c.mux.HandleFunc("GET "+pathReadIndex, serversOnly(func(w http.ResponseWriter, r *http.Request) {
		rev, err := c.node.Load().ReadIndex(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_, _ = io.WriteString(w, strconv.FormatInt(rev, 10))
	}))
	c.mux.HandleFunc("GET "+pathStatus, serversOnly(func(w http.ResponseWriter, r *http.Request) { writeJSON(w, c.status()) }))
	c.mux.HandleFunc("GET "+pathNextAuthority, serversOnly(c.giveNext))
	c.mux.HandleFunc("POST "+join.PathAdopted, membersOnly(c.adopted))
	c.mux.HandleFunc("GET "+pathSealKeys, serversOnly(c.giveSealKeys))
	c.mux.HandleFunc("GET "+pathRoster, serversOnly(c.tellRoster))
	c.mux.HandleFunc("POST "+pathTryAddress, serversOnly(c.tried))
	c.mux.HandleFunc("POST "+pathKey, serversOnly(c.onLeader(c.keyListed)))
	c.mux.HandleFunc("POST "+pathAnnounce, serversOnly(c.onLeader(c.announced)))
	c.mux.HandleFunc("POST "+pathReplace, serversOnly(c.onLeader(c.replaced)))
}

// HandleMembers registers a handler that only members of the cluster may call.
func (c *Cluster) HandleMembers(pattern string, h http.HandlerFunc) {
	c.mux.HandleFunc(pattern, membersOnly(h))
}

// HandleLeader registers a handler that runs on the leader. Servers may send the request to any server, which relays
// it.
func (c *Cluster) HandleLeader(pattern string, h http.HandlerFunc) {
	c.mux.HandleFunc(pattern, serversOnly(c.onLeader(h)))
}

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v) // an error means that the caller is gone
}

// serve serves HTTP on one of the port's protocols until ctx is done.
func (c *Cluster) serve(ctx context.Context, proto string, handler http.Handler) {
	web := &http.Server{
		Handler:           handler,
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    32 << 10,
		ErrorLog:          slog.NewLogLogger(c.cfg.Log.Handler(), slog.LevelDebug),
		ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, callerKey{}, conn.(*Conn).Caller)
		},
	}
	stop := context.AfterFunc(ctx, func() { _ = web.Close() })
	defer stop()
	if err := web.Serve(c.port.Listener(proto)); err != nil && !errors.Is(err, http.ErrServerClosed) && !errors.Is(err, net.ErrClosed) {
		c.cfg.Log.Error("the cluster's HTTP server stopped", "err", err)
	}
}
