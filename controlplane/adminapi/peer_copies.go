package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathPeerCopies answers with a backup.PeerStatus, and takes backup.PeerSettings.
const PathPeerCopies = "/v1/peer-copies"

func (a *API) registerPeerCopies(handle func(pattern string, h http.HandlerFunc)) {
	change := func(r *http.Request, action string, do func(*store.Tx) error) (any, error) {
		if err := a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, do); err != nil {
			return nil, err
		}
		return a.Backups.PeerStatus(r.Context()), nil
	}

	handle("GET "+PathPeerCopies, answer(func(r *http.Request) (any, error) { return a.Backups.PeerStatus(r.Context()), nil }))
	handle("PUT "+PathPeerCopies, withBody(func(r *http.Request, in backup.PeerSettings) (any, error) {
		return change(r, "SetPeerCopies", func(tx *store.Tx) error { return backup.SetPeerCopies(tx, a.Backups.Operator, in) })
	}))
	handle("POST "+PathPeerCopies+"/verify", answer(func(r *http.Request) (any, error) {
		return change(r, "VerifyPeerCopies", backup.VerifyPeerCopies)
	}))
}
