package adminapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"time"

	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathAdvisories lists AdvisoryViews. Below it, a release takes an AdvisoryChange with PUT, and DELETE.
const PathAdvisories = "/v1/advisories"

// AdvisoryView describes Inspector's data for one release.
type AdvisoryView struct {
	Release string    `json:"release"`
	URL     string    `json:"url,omitempty"`
	Count   int       `json:"count"`
	Newest  time.Time `json:"newest,omitzero"`
	Loading bool      `json:"loading"`
	Problem string    `json:"problem,omitempty"`
}

// AdvisoryChange has imported data, or else starts a download. An empty URL keeps the feed's URL, or is that of osv.dev.
type AdvisoryChange struct {
	URL  string    `json:"url,omitempty"`
	Data *osv.Data `json:"data,omitempty"`
}

func (a *API) registerAdvisories(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathAdvisories, answer(a.advisories))
	handle("PUT "+PathAdvisories+"/{release}", answer(a.putAdvisories))
	handle("DELETE "+PathAdvisories+"/{release}", answer(a.deleteAdvisories))
}

func (a *API) advisories(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out, now := []AdvisoryView{}, v.Now()
	for f := range store.AdvisoryFeeds.List(v) {
		out = append(out, AdvisoryView{f.Release, f.URL, f.Count, f.Modified, f.URL != "" && f.Due.Sub(now) < time.Minute, cmp.Or(f.Problem, osv.Outdated(f, now))})
	}
	return out, nil
}

// changeFeed calls change with the feed that the path names, which may be new.
func (a *API) changeFeed(r *http.Request, change func(*store.Tx, model.AdvisoryFeed) error) (any, error) {
	release := osv.Release(r.PathValue("release"))
	if release == "" {
		return nil, apierr.New("InvalidParameterValue", "%.50q is not a release such as debian:12 or ubuntu:24.04", r.PathValue("release"))
	}
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetAdvisories", Actor: "operator"}, func(tx *store.Tx) error {
		if !tx.Knows(schema.Inspector) {
			return store.ErrUpgrading
		}
		return change(tx, ptr.Or(store.AdvisoryFeeds.Get(tx, release), model.AdvisoryFeed{Release: release}))
	})
	if err != nil {
		return nil, err
	}
	return a.advisories(r)
}

func (a *API) putAdvisories(r *http.Request) (any, error) {
	var in AdvisoryChange
	if err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, 2*osv.MaxData)).Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "cannot read the request: %v", err)
	}
	if u, err := url.Parse(in.URL); in.URL != "" && (err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.User != nil || len(in.URL) > 2048) {
		return nil, apierr.New("InvalidParameterValue", "the URL must begin with https:// or http://, and have no password; for a file, use `mica advisory import`")
	}

	return a.changeFeed(r, func(tx *store.Tx, f model.AdvisoryFeed) error {
		if in.Data == nil {
			f.URL, f.Due, f.Problem = cmp.Or(in.URL, f.URL, osv.DefaultURL(f.Release)), tx.Now(), ""
			return store.AdvisoryFeeds.Put(tx, &f)
		}
		if err := in.Data.Check(&f); err != nil {
			return apierr.New("InvalidParameterValue", "%v", err)
		}
		f.URL = ""
		return osv.Save(tx, f, in.Data)
	})
}

func (a *API) deleteAdvisories(r *http.Request) (any, error) {
	return a.changeFeed(r, func(tx *store.Tx, f model.AdvisoryFeed) error {
		if store.AdvisoryFeeds.Get(tx, f.Release) == nil {
			return apierr.WithStatus(http.StatusNotFound, "NotFound", "there are no advisories for %s; see `mica advisory list`", f.Release)
		}
		return errors.Join(osv.Save(tx, f, &osv.Data{}), store.AdvisoryFeeds.Delete(tx, f.Release))
	})
}
