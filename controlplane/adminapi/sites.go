package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	// PathSites answers with a site.Status for each site. The paths of one site follow it.
	PathSites = "/v1/sites"
	// PathSiteLoss answers with a site.Fire.
	PathSiteLoss = "/v1/site-loss"
	// PathRecoveryKey answers with a RecoveryKey.
	PathRecoveryKey = "/v1/recovery-key"
)

// RecoveryKey is the key with which another site recovers this cloud's instances.
type RecoveryKey struct {
	Key string `json:"key"`
}

func (a *API) registerSites(handle func(pattern string, h http.HandlerFunc)) {
	const one = PathSites + "/{name}"
	name := func(r *http.Request) string { return r.PathValue("name") }
	named := func(r *http.Request, in site.Settings) site.Settings {
		in.Name = name(r)
		return in
	}

	handle("GET "+PathSites, answer(func(r *http.Request) (any, error) {
		v, err := a.read(r)
		if err != nil {
			return nil, err
		}
		return a.Sites.List(v), nil
	}))
	handle("GET "+PathSiteLoss, answer(func(*http.Request) (any, error) { return a.Sites.Fire(a.DB.Stale()), nil }))
	handle("POST "+PathRecoveryKey, answer(func(*http.Request) (any, error) {
		key, err := a.Sites.RecoveryKey(a.DB.Stale())
		return RecoveryKey{key}, err
	}))

	handle("GET "+one, answer(func(r *http.Request) (any, error) { return a.Sites.Status(a.DB.Stale(), name(r)) }))
	handle("PUT "+one, withBody(func(r *http.Request, in site.Settings) (any, error) { return a.Sites.Add(r.Context(), named(r, in)) }))
	handle("PATCH "+one, withBody(func(r *http.Request, in site.Settings) (any, error) { return a.Sites.Set(r.Context(), named(r, in)) }))
	handle("DELETE "+one, answer(func(r *http.Request) (any, error) {
		return nil, a.Sites.Remove(r.Context(), name(r), r.URL.Query().Get("discard") == "true")
	}))
	handle("POST "+one+"/invitation", withBody(func(r *http.Request, in site.Settings) (any, error) {
		return a.Sites.Invite(r.Context(), named(r, in))
	}))

	handle("GET "+one+"/copies", answer(func(r *http.Request) (any, error) { return a.Sites.Copies(r.Context(), name(r)) }))
	handle("GET "+one+"/blobs/{digest}", a.siteBlob)
	handle("POST "+one+"/copy", answer(func(r *http.Request) (any, error) { return a.Sites.CopyNow(r.Context(), name(r)) }))
	handle("POST "+one+"/verify", answer(func(r *http.Request) (any, error) { return a.Sites.Verify(r.Context(), name(r)) }))
	handle("POST "+one+"/seed", withBody(func(r *http.Request, in site.Disk) (any, error) { return a.Sites.Seed(r.Context(), name(r), in) }))
	handle("POST "+one+"/import", withBody(func(r *http.Request, in site.Disk) (any, error) { return a.Sites.Import(r.Context(), name(r), in) }))

	handle("POST "+one+"/recover", withBody(func(r *http.Request, in site.Request) (any, error) {
		return a.Sites.Recover(r.Context(), name(r), in)
	}))
	handle("POST "+one+"/move", withBody(a.moveToSite))
	handle("GET "+one+"/jobs/{id}", answer(func(r *http.Request) (any, error) { return a.Sites.Job(a.DB.Stale(), name(r), r.PathValue("id")) }))
}

// moveToSite also accepts the names of instances.
func (a *API) moveToSite(r *http.Request, in site.MoveRequest) (any, error) {
	for n, name := range in.Instances {
		i, err := find(a.DB.Stale(), name)
		if err != nil {
			return nil, err
		}
		in.Instances[n] = i.ID
	}
	return a.Sites.Move(r.Context(), r.PathValue("name"), in)
}

func (a *API) siteBlob(w http.ResponseWriter, r *http.Request) {
	digest, err := sitecopy.ParseDigest(r.PathValue("digest"))
	if err != nil {
		refuse(w, apierr.New("InvalidRequest", "%v", err))
		return
	}
	blob, err := a.Sites.Blob(r.Context(), r.PathValue("name"), digest)
	if err != nil {
		refuse(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	_, _ = w.Write(blob) // the client checks the digest
}
