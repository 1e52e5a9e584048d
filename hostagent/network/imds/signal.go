package imds

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// relayingSignal is longer than a server waits for an election.
const relayingSignal = 20 * time.Second

// relaySignal passes a PUT to a wait condition handle on to the API. The URL is the credential and reveals no metadata, so
// the instance's metadata options do not apply.
func (v *vpc) relaySignal(w http.ResponseWriter, r *http.Request, instance string) {
	body, err := io.ReadAll(io.LimitReader(r.Body, stacksignal.MaxBody+1)) // the server refuses the extra byte, with a message
	if err != nil {
		fail(w, http.StatusBadRequest)
		return
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), relayingSignal)
	defer cancel()
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(relayingSignal + time.Second))
	status, response, err := v.cfg.Put(ctx, v.id, callerIP(r), r.URL.Path, body)
	if err != nil {
		v.cfg.Log.Warn("cannot relay a signal to a wait condition handle", "instance_id", instance, "err", err)
		fail(w, http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/xml")
	w.WriteHeader(status)
	_, _ = w.Write(response)
}
