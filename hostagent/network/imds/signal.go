package imds

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// signalTimeout limits the relay of one signal. It is longer than the time for which the control plane waits for a
// leader election.
const signalTimeout = 20 * time.Second

// relaySignal forwards a guest's PUT request for a CloudFormation wait condition handle to the API. The URL itself is
// the credential and the response reveals no metadata, so the instance's metadata options do not apply.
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
