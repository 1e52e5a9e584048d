package imds

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// signalTimeout is how long relaySignal waits for the API. It is long enough for the control plane to elect a new
// leader meanwhile.
const signalTimeout = 20 * time.Second

// relaySignal forwards to the cloud's API the PUT request with which a guest tells a waiting CloudFormation stack that
// it is ready. The request's secret URL (a wait condition handle) authorizes it, and the response reveals no metadata.
// It therefore needs no token, and works even if the instance's metadata access is disabled.
func (v *vpcServer) relaySignal(w http.ResponseWriter, r *http.Request, instance string) {
	// One extra byte lets the API reject an oversized body with its own message.
	body, err := io.ReadAll(io.LimitReader(r.Body, stacksignal.MaxBody+1))
	if err != nil {
		fail(w, http.StatusBadRequest)
		return
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), signalTimeout)
	defer cancel()
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(signalTimeout + time.Second))
	status, response, err := v.cfg.RelayPut(ctx, v.id, callerIP(r), r.URL.Path, body)
	if err != nil {
		v.cfg.Log.Warn("cannot relay a signal to a wait condition handle", "instance_id", instance, "err", err)
		fail(w, http.StatusServiceUnavailable)
		return
	}

	w.Header().Set("Content-Type", "text/xml")
	w.WriteHeader(status)
	_, _ = w.Write(response)
}
