package adminapi

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

func (a *API) registerBackups(handle func(pattern string, h http.HandlerFunc)) {
	a.registerPeerCopies(handle)
	handle("GET /v1/backups", answer(func(r *http.Request) (any, error) { return a.Backups.Status(r.Context()) }))
	handle("PUT /v1/backups", withBody(a.turnOnBackups))
	handle("POST /v1/backups/key", answer(func(r *http.Request) (any, error) { return a.Backups.ShowKey(r.Context()) }))
	handle("GET /v1/backups/summary", answer(func(r *http.Request) (any, error) { return a.Backups.Summary(r.Context()) }))
	handle("GET /v1/backups/{id}/contents", answer(func(r *http.Request) (any, error) { return a.Backups.Contents(r.Context(), r.PathValue("id")) }))
	handle("PUT /v1/backups/schedule", withBody(func(r *http.Request, in backup.Settings) (any, error) {
		key, err := a.Backups.Schedule(r.Context(), in)
		return map[string]string{"key": key}, err
	}))
	handle("DELETE /v1/backups", answer(func(r *http.Request) (any, error) { return nil, a.Backups.Off(r.Context()) }))
	handle("POST /v1/backups/now", answer(func(r *http.Request) (any, error) {
		b, err := a.Backups.Now(r.Context(), r.URL.Query().Get("full") == "true")
		if err != nil {
			return nil, err
		}
		return backup.ViewOf(a.DB.Stale(), b), nil
	}))
	handle("POST /v1/backups/verify", answer(func(r *http.Request) (any, error) { return a.Backups.Verify(r.Context(), r.URL.Query().Get("volume")) }))
	handle("PUT /v1/backups/copy", withBody(func(r *http.Request, in backup.Settings) (any, error) {
		if err := a.Backups.CopyTo(r.Context(), in); err != nil {
			return nil, err
		}
		return a.Backups.Status(r.Context())
	}))
	handle("DELETE /v1/backups/copy", answer(func(r *http.Request) (any, error) { return nil, a.Backups.EndCopy(r.Context()) }))
	handle("POST /v1/backups/restore", withBody(a.restoreFromBackup))
	a.registerBackupFiles(handle)
	handle("GET /v1/backups/progress", answer(func(*http.Request) (any, error) { return a.Backups.Progress(), nil }))
}

// BackupsTurnedOn is the answer to turning backups on. The console removes the status's key, so a page gets only NewKey.
type BackupsTurnedOn struct {
	*backup.Status
	// NewKey is set only if this request has created the key.
	NewKey string `json:"new_key,omitempty"`
}

func (a *API) turnOnBackups(r *http.Request, in backup.Settings) (any, error) {
	key, err := a.Backups.Schedule(r.Context(), in)
	if err != nil {
		return nil, err
	}

	status, err := a.Backups.Status(r.Context())
	return BackupsTurnedOn{Status: status, NewKey: key}, err
}

// restoreFromBackup also accepts the name of an instance that still exists.
func (a *API) restoreFromBackup(r *http.Request, in backup.Request) (any, error) {
	if !ids.Valid(ids.Instance, in.ID) && !strings.HasPrefix(in.ID, "vol-") && !ids.Valid(ids.FileSystem, in.ID) {
		i, err := find(a.DB.Stale(), in.ID)
		if err != nil {
			return nil, err
		}
		in.ID = i.ID
	}
	return a.Backups.Restore(r.Context(), in)
}

// withBody is answer for a request with a small body of JSON.
func withBody[In any](fn func(*http.Request, In) (any, error)) http.HandlerFunc {
	return answer(func(r *http.Request) (any, error) {
		var in In
		if err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, 1<<16)).Decode(&in); err != nil {
			return nil, apierr.New("InvalidRequest", "Invalid request: %v", err)
		}
		return fn(r, in)
	})
}
