package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/controlplane/logs"
	"github.com/micacloud/mica/controlplane/telemetry"
)

func (s *serverProcess) openTelemetry() (*telemetry.Metrics, *telemetry.Logs) {
	retention := func(ctx context.Context) (func(string) int64, error) {
		v, err := s.node.Read(ctx)
		return func(stream string) int64 { return logs.Oldest(v, stream, time.Now()) }, err
	}
	return telemetry.OpenMetrics(filepath.Join(s.cfg.DataDir, "metrics"), s.log), telemetry.OpenLogs(filepath.Join(s.cfg.DataDir, "log-events"), s.log, retention)
}

// remoteWriter returns nil unless samples are to go to a store of the operator's too.
func (s *serverProcess) remoteWriter() (*telemetry.Remote, error) {
	address, err := secretText("remote-write", s.cfg.RemoteWrite)
	if err != nil || address == "" {
		return nil, err
	}
	return telemetry.NewRemote(address, s.log)
}

// mirror keeps a store the same as the other servers', which ask each other at a path.
func (s *serverProcess) mirror(ctx context.Context, path string, m *telemetry.Mirror) {
	if s.cluster == nil {
		s.bg.wg.Go(func() { m.Run(ctx, func() map[string]telemetry.Peer { return nil }) })
		return
	}
	s.cluster.HandleServers("POST "+path, answering(m.Answer))
	peers := func() map[string]telemetry.Peer {
		out := map[string]telemetry.Peer{}
		for id, ask := range s.cluster.Others() {
			out[id] = func(ctx context.Context, q telemetry.Question) (a telemetry.Answer, err error) {
				ctx, cancel := context.WithTimeout(ctx, time.Minute)
				defer cancel()
				err = ask(ctx, path, q, &a)
				return a, err
			}
		}
		return out
	}
	s.bg.wg.Go(func() { m.Run(ctx, peers) })
}

// answering is the other end of a cluster.Ask.
func answering[Q, A any](answer func(context.Context, Q) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var q Q
		if err := json.NewDecoder(io.LimitReader(r.Body, 64<<10)).Decode(&q); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		a, err := answer(r.Context(), q)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_ = json.NewEncoder(w).Encode(a) // a caller who left hears nothing
	}
}
