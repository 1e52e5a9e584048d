package adminapi

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ImportHere makes a follower import an image's file before next forwards the request to the leader, because the file is on the
// follower's machine. The other servers fetch the image later.
func (a *API) ImportHere(next http.Handler, leads func() bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || r.URL.Path != "/v1/images" || leads() {
			next.ServeHTTP(w, r)
			return
		}
		in, err := a.Received(r)
		if err == nil && !in.Check {
			in, err = a.Import(r.Context(), in)
		}
		if err == nil && !a.DB.Stale().Knows(schema.Peripherals) {
			err = forOlderLeader(&in)
		}
		if err != nil {
			operator.Refuse(w, http.StatusBadRequest, err)
			return
		}
		if !a.DB.Stale().Knows(schema.ImageOptions) {
			in.Source = "" // a leader of an earlier version refuses unknown fields
		}
		if !a.DB.Stale().Knows(schema.ImportOptions) {
			in.Note = ""
		}
		b, err := json.Marshal(in)
		if err != nil {
			operator.Refuse(w, http.StatusInternalServerError, err)
			return
		}
		out := r.Clone(r.Context())
		out.Body, out.ContentLength = io.NopCloser(bytes.NewReader(b)), int64(len(b))
		next.ServeHTTP(w, out)
	})
}

// forOlderLeader removes the fields that a leader before schema 10 would refuse. It fails if the image depends on them.
func forOlderLeader(in *Image) error {
	if in.ImagePlatform() != "" || (in.OVA != nil && len(in.OVA.Data) > 0) {
		return store.ErrUpgrading
	}
	in.Platform, in.OVA = "", nil
	return nil
}
