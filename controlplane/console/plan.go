package console

import (
	"bytes"
	"context"
	"net/http"
	"net/url"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/console/equivalent"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Preview decodes a call and reports what it would do, without changing anything.
type Preview interface {
	equivalent.API
	Decode(service string, form url.Values) (request any, err error)
	Launch(ctx context.Context, v store.View, who action.Identity, form url.Values) ([]store.Change, error)
}

// LaunchPlan describes what a launch would create.
type LaunchPlan struct {
	Instances int         `json:"instances"`
	Volumes   int         `json:"volumes"`
	GiB       int         `json:"gib"`
	Zone      string      `json:"zone"`
	Price     launchPrice `json:"price"`
	// Hosts has the number of instances that each host would get. Only the operator sees it, and the reason why the
	// first host was chosen.
	Hosts map[string]int `json:"hosts,omitempty"`
	Why   string         `json:"why,omitempty"`
}

// mostPlanned is the launch form's limit. It bounds the work that one keystroke there causes.
const mostPlanned = 100

// formOf reads a call from a request's body.
func formOf(w http.ResponseWriter, r *http.Request) (url.Values, bool) {
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	if err := r.ParseForm(); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return nil, false
	}
	return r.PostForm, true
}

// planLaunch responds with what a RunInstances call would create, or why it would be refused. A dry run in the API
// checks the user's permissions.
func (c *Console) planLaunch(w http.ResponseWriter, r *http.Request) {
	form, ok := formOf(w, r)
	if !ok {
		return
	}
	if n, err := strconv.Atoi(form.Get("MaxCount")); err != nil || n > mostPlanned {
		http.Error(w, "a launch preview supports at most "+strconv.Itoa(mostPlanned)+" instances", http.StatusBadRequest)
		return
	}
	s, region := of(r), r.PathValue("region")
	form.Set("DryRun", "true")
	tried := &responseRecorder{header: w.Header()}
	if err := c.forward(tried, r, []byte(form.Encode())); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if tried.code != http.StatusPreconditionFailed || !bytes.Contains(tried.body.Bytes(), []byte("DryRunOperation")) {
		tried.send(w, false)
		return
	}
	w.Header().Del("Content-Length")
	form.Del("DryRun")
	v := c.cfg.DB.Stale()
	changes, err := c.cfg.Preview.Launch(r.Context(), v, action.Identity{Account: s.Account, User: s.User, Region: region}, form)
	if err != nil {
		e := apierr.From(err)
		http.Error(w, e.Message, http.StatusBadRequest)
		return
	}
	answer(w, planOf(v, changes, c.isOperator(s)))
}

func planOf(v store.View, changes []store.Change, operator bool) LaunchPlan {
	p := LaunchPlan{Hosts: map[string]int{}, Price: priceOf(price.Current(v), changes)}
	for _, change := range changes {
		if change.Before != nil {
			continue
		}
		switch row := change.After.(type) {
		case *model.Instance:
			p.Instances, p.Zone = p.Instances+1, row.Zone
		case *model.Volume:
			p.Volumes, p.GiB = p.Volumes+1, p.GiB+row.SizeGiB
		case *model.Boot:
			if h := store.Hosts.Get(v, row.Host); h != nil && operator {
				p.Hosts[h.Name]++
				if p.Why == "" {
					p.Why = row.Placement
				}
			}
		}
	}
	return p
}

// mostCPUs responds with the CPUs of a region's largest host, so that the launch form suggests no size above that. Every
// user may know this number: it says nothing about other accounts, and a refused launch reveals it too.
func (c *Console) mostCPUs(w http.ResponseWriter, r *http.Request) {
	most := 0
	for h := range store.Hosts.List(c.cfg.DB.Stale()) {
		if h.RunsGuests() && h.Region == r.PathValue("region") && h.Arch == r.PathValue("arch") {
			most = max(most, h.VCPUs)
		}
	}
	answer(w, most)
}
