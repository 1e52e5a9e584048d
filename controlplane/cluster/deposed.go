package cluster

import (
	"errors"
	"maps"
	"net/http"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/consensus"
)

var errPartlyDone = errors.New("the leader changed during the request, which may be partly done; check before you try again")

// serveAsLeader runs a handler on this server, which was the leader a moment ago. It returns false if the handler found
// that this server no longer leads, and the next leader can safely repeat the request. Nothing is then written to w.
func serveAsLeader(w http.ResponseWriter, r *http.Request, h http.Handler) (answered bool) {
	ctx, written := consensus.WatchWrites(r.Context())
	headers := w.Header().Clone()
	response := &leaderResponse{ResponseWriter: w}
	h.ServeHTTP(response, r.WithContext(ctx))
	if !response.deposed {
		return true
	}

	clear(w.Header())
	maps.Copy(w.Header(), headers)
	if written() && !repeatable(r) {
		operator.Refuse(w, http.StatusServiceUnavailable, errPartlyDone)
		return true
	}
	return false
}

// leaderResponse passes a response on, unless it is the refusal of a server that no longer leads.
type leaderResponse struct {
	http.ResponseWriter
	begun   bool
	deposed bool
}

func (w *leaderResponse) WriteHeader(status int) {
	if !w.begun && w.Header().Get(operator.CodeHeader) == operator.NotLeader {
		w.deposed = true
	}
	w.begun = true
	if !w.deposed {
		w.ResponseWriter.WriteHeader(status)
	}
}

func (w *leaderResponse) Write(b []byte) (int, error) {
	w.begun = true
	if w.deposed {
		return len(b), nil
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap lets handlers flush a stream, and take over a console's connection.
func (w *leaderResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }
