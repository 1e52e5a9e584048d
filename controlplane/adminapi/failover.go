package adminapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// registerFailover adds the failover's routes. A failover of chosen instances has its own route, because an older server would
// ignore the choice and fail all instances over.
func (a *API) registerFailover(handle func(pattern string, h http.HandlerFunc)) {
	failOver := answer(a.failOverMachine)
	handle("GET /v1/hosts/{id}/failover", failOver)
	handle("POST /v1/hosts/{id}/failover", failOver)
	handle("GET /v1/hosts/{id}/failover-chosen", failOver)
	handle("POST /v1/hosts/{id}/failover-chosen", failOver)
}

// failOverMachine fails over a host, and the buckets of the machine's server if their store does not answer.
func (a *API) failOverMachine(r *http.Request) (any, error) {
	server, buckets, err := a.strandedBuckets(r)
	if err != nil {
		return nil, err
	}
	return a.losing("FailOverHost", func(r *http.Request, tx *store.Tx, out *HostChange) error {
		if len(buckets) > 0 {
			items, err := backup.FailOverBuckets(tx, server, buckets)
			if err != nil {
				return err
			}
			out.addBuckets(items)
		}
		return a.failOver(r, tx, out)
	})(r)
}

// strandedBuckets returns the server on the machine of a request's host, and the buckets that are out of reach with it.
func (a *API) strandedBuckets(r *http.Request) (server string, buckets []string, err error) {
	v, err := a.read(r)
	if err != nil {
		return "", nil, err
	}
	h, err := lifecycle.FindHost(v, r.PathValue("id"))
	if err != nil || h.Up || r.URL.Query().Has("only") || a.Backups == nil {
		return "", nil, err
	}

	for _, m := range machines(v) {
		if m.Host == h.ID {
			server = m.Server
		}
	}
	answers := map[string]bool{} // by store
	for _, item := range copies.Without(v, copies.Machine{Server: server}) {
		b := store.Buckets.Get(v, item.ID)
		if item.Kind != copies.Bucket {
			continue
		}
		if _, asked := answers[b.Store]; !asked {
			answers[b.Store] = a.storeAnswers(r.Context(), b)
		}
		if !answers[b.Store] {
			buckets = append(buckets, b.Name)
		}
	}
	return server, buckets, nil
}

func (c *HostChange) addBuckets(items []copies.Item) {
	for _, item := range items {
		if item.Lost() {
			item.Left = "no other server can restore it from a copy"
			c.Left = append(c.Left, item)
		} else {
			c.Loss = append(c.Loss, item)
		}
	}
}

// failOver relies on the operator's confirmation that the host is off, or else on the host's guardian. The parameter
// all=true includes what is not replicated, and each parameter only=NAME chooses an instance or a file system.
func (a *API) failOver(r *http.Request, tx *store.Tx, out *HostChange) error {
	query, name := r.URL.Query(), store.Hosts.Get(tx, out.Host).Name
	isOff := query.Get("off") == "true"
	request := lifecycle.FailoverRequest{
		All:        query.Get("all") == "true",
		HasStopped: func(guarded bool) bool { return isOff || (guarded && a.Hosts.Fenced(out.Host)) },
		Policy:     a.Placement,
	}
	for _, word := range query["only"] {
		id, err := findResident(tx, out.Host, word)
		if err != nil {
			return err
		}
		request.Only = append(request.Only, id)
	}

	result, err := lifecycle.FailOverHost(tx, out.Host, request)
	if err != nil {
		return err
	}
	out.Loss = append(result.FailedOver, out.Loss...)
	out.Left = append(result.Left, out.Left...)

	// The owner has asked for each chosen item, so leaving one is a failure.
	if len(request.Only) > 0 && len(out.Left) > 0 {
		return apierr.New("IncorrectState", "nothing was changed, because %s", describeLeft(out.Left))
	}
	if len(out.Loss) > 0 || (r.Method == http.MethodGet && len(out.Left) > 0) {
		return nil
	}
	if len(out.Left) == 0 {
		return apierr.New("IncorrectState", "host %s has nothing that could fail over", name)
	}
	return apierr.New("IncorrectState", "nothing was failed over: %s; `mica status %s` names the command for each", describeLeft(out.Left), name)
}

// describeLeft says why a failover leaves the first of some items.
func describeLeft(left []copies.Item) string {
	const most = 3
	var parts []string
	for _, item := range left[:min(len(left), most)] {
		parts = append(parts, string(item.Kind)+" "+item.ID+" stays: "+item.Left)
	}
	if len(left) > most {
		parts = append(parts, "more stay too")
	}
	return strings.Join(parts, "; ")
}

// findResident returns the ID of the instance or the file system of a host that has an ID or a Name tag.
func findResident(r store.Reader, host, word string) (string, error) {
	var named []string
	instances, fileSystems := lifecycle.ResidentsOf(r, host)
	for _, i := range instances {
		if i.ID == word || i.Tags["Name"] == word {
			named = append(named, i.ID)
		}
	}
	for _, f := range fileSystems {
		if f.ID == word || f.Tags["Name"] == word {
			named = append(named, f.ID)
		}
	}

	name := store.Hosts.Get(r, host).Name
	switch {
	case slices.Contains(named, word): // any account can use another's ID as a name
		return word, nil
	case len(named) == 0 || word == "":
		return "", apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound",
			"host %s has no instance or file system with the ID or name %q; `mica status %[1]s` lists them", name, word)
	case len(named) > 1:
		return "", apierr.New("InvalidParameterValue", "several instances or file systems of %s are named %q; specify one by ID: %s",
			name, word, strings.Join(named, ", "))
	}
	return named[0], nil
}
