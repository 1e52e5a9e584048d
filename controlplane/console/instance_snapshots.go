package console

import (
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/client/instancesnapshot"
)

// snapshotRequest is the input of the handlers in this file. A POST has it as JSON, and other requests in the query.
type snapshotRequest struct{ Instance, Snapshot, Name string }

type snapshotHandler func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error)

// handleInstanceSnapshots adds the routes that take, list and delete instance snapshots, roll back, and clone.
func (c *Console) handleInstanceSnapshots(mux *http.ServeMux) {
	handle := func(method, path string, h snapshotHandler) {
		mux.HandleFunc(method+" "+prefix+path+"/{region}", c.signed(c.serveSnapshots(h)))
	}
	handle("GET", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return client.List(r.Context(), in.Instance)
	})
	handle("POST", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return client.Create(r.Context(), in.Instance, in.Name)
	})
	handle("DELETE", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return nil, client.Delete(r.Context(), in.Snapshot)
	})
	handle("GET", "rollback", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		plan, err := client.PlanRollback(r.Context(), in.Instance, in.Snapshot)
		if err != nil {
			return nil, err
		}
		return plan.Effects, nil
	})
	handle("POST", "rollback", startRollback)
	handle("POST", "clone", startClone)
	handle("GET", "instance-jobs", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		all, err := client.ListJobs(r.Context(), in.Instance)
		return shownJobs(all, c.cfg.Now()), err
	})
	handle("DELETE", "instance-jobs", dismissJob)
}

func (c *Console) serveSnapshots(h snapshotHandler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		in := snapshotRequest{Instance: r.URL.Query().Get("instance"), Snapshot: r.URL.Query().Get("snapshot")}
		if r.Method == http.MethodPost {
			if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<10)).Decode(&in); err != nil {
				http.Error(w, "the request is not valid JSON: "+err.Error(), http.StatusBadRequest)
				return
			}
		}
		out, err := h(r, c.snapshotClient(r), in)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		answer(w, out)
	}
}

// throttledTries is how often a call is made while the API asks to slow down.
const throttledTries = 8

// snapshotClient returns a client that calls the API as a request's user, in the region of its path.
func (c *Console) snapshotClient(r *http.Request) instancesnapshot.Client {
	return instancesnapshot.Client{
		EC2: func(ctx context.Context, action string, out any, params ...string) error {
			form := url.Values{"Action": {action}, "Version": {"2016-11-15"}}
			for n := 0; n < len(params); n += 2 {
				if params[n+1] != "" {
					form.Set(params[n], params[n+1])
				}
			}
			body, err := c.askAsUser(r.Clone(ctx), "ec2", action, "application/x-www-form-urlencoded", []byte(form.Encode()))
			if err != nil || out == nil {
				return err
			}
			return xml.Unmarshal(body, out)
		},
		Jobs: func(ctx context.Context, action string, in map[string]any, out any) error {
			body, err := json.Marshal(in)
			if err != nil {
				return err
			}
			call := r.Clone(ctx)
			call.Header.Set("X-Amz-Target", "MicaJobs."+action)
			if body, err = c.askAsUser(call, "jobs", action, "application/x-amz-json-1.1", body); err != nil || out == nil {
				return err
			}
			return json.Unmarshal(body, out)
		},
	}
}

// askAsUser calls an action, again if it is throttled, and returns the response. The context of r must be that of the user's
// request, or derived from it.
func (c *Console) askAsUser(r *http.Request, service, action, contentType string, body []byte) ([]byte, error) {
	for try, pause := 1, 250*time.Millisecond; ; try, pause = try+1, 2*pause {
		got := &responseRecorder{header: http.Header{}, code: http.StatusOK}
		err := r.Context().Err()
		if err == nil {
			err = c.ask(got, r, of(r).Temporary, r.PathValue("region"), service, "/", contentType, body)
		}
		if err == nil {
			err = errorOf(got)
		}
		if err == nil {
			return got.body.Bytes(), nil
		}

		throttled := apierr.Is(err, "RequestLimitExceeded") || apierr.Is(err, "ThrottlingException")
		if !throttled || try == throttledTries {
			return nil, fmt.Errorf("%s: %w", action, err)
		}
		backoff.Sleep(r.Context(), pause)
	}
}

// errorOf returns the error in a response, or nil.
func errorOf(got *responseRecorder) error {
	if got.code == http.StatusOK {
		return nil
	}
	if e := apierr.FromResponse(got.code, got.body.Bytes()); e != nil {
		return e
	}
	return errors.New(http.StatusText(got.code) + ": " + apierr.Clip(got.body.String()))
}
