package adminapi

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/micacloud/mica/internal/upkeep"
)

// The handlers in this file answer other members on the cluster port. The daemon registers each for the roles that may call it.

// PeerHandler serves a function that another server calls with cluster.Ask.
func PeerHandler[Q, A any](answer func(context.Context, Q) (A, error)) http.HandlerFunc {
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
		_ = json.NewEncoder(w).Encode(a) // the caller may have left
	}
}

// ConsoleOutput is the response of ConsoleHandler.
type ConsoleOutput struct {
	Data []byte
	At   time.Time
}

// ConsoleHandler gives another server the console output of a guest. It runs on the leader, to which the hosts are connected.
func ConsoleHandler(hosts Hosts) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		q := r.URL.Query()
		data, at, err := hosts.Console(r.Context(), q.Get("host"), q.Get("instance"), q.Get("latest") == "true")
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		_ = json.NewEncoder(w).Encode(ConsoleOutput{data, at})
	}
}

// ContactHandler makes the leader contact all hosts for a server that changes its address, and sends their replies.
func ContactHandler[Reply any](contact func(ctx context.Context, address string) []Reply) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		writeJSON(w, contact(r.Context(), r.URL.Query().Get("try")))
	}
}

// UpkeepHandler runs a step of an operator's job on this machine for the leader.
func UpkeepHandler(machine *upkeep.Machine) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<16))
		if err == nil {
			text, err = machine.ServeJSON(r.Context(), text)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_, _ = w.Write(text) // the leader asks again
	}
}

// Files finds the files that members fetch from this server by their digests.
type Files struct {
	OpenPackage, OpenUpload func(digest string) (*os.File, error)
	ImagePath               func(digest string) (path string, ok bool)
}

// Serve sends the package, upload or image that the path value "digest" names.
func (files Files) Serve(w http.ResponseWriter, r *http.Request) {
	digest := r.PathValue("digest")
	if f, err := files.OpenPackage(digest); err == nil {
		defer f.Close()
		http.ServeContent(w, r, "", time.Time{}, f)
		return
	}

	f, err := files.OpenUpload(digest)
	if err != nil {
		path, ok := files.ImagePath(digest)
		if !ok {
			http.NotFound(w, r)
			return
		}
		f, err = os.Open(path)
	}
	if err != nil {
		http.Error(w, "cannot read the image", http.StatusInternalServerError)
		return
	}
	defer f.Close()

	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(w, r, "", time.Time{}, f)
}
