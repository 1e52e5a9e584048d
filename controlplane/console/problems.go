package console

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/monitor/problem"
)

// listProblems answers a page or a command with the leader's list. Everybody but the operator gets only the problems of their own
// account that their policies let them see. It does not call the API, because pages poll it, and would fill the audit trail.
func (c *Console) listProblems(w http.ResponseWriter, r *http.Request) {
	asked := r.URL.Query()
	query := url.Values{"subject": {asked.Get("subject")}}
	isOperator := c.isOperator(of(r))
	if isOperator {
		query["limit"], query["account"], query["fresh"] = asked["limit"], asked["account"], asked["fresh"]
	} else {
		query.Set("view", "tenant")
		query.Set("account", of(r).Account)
	}

	var list problem.List
	said, err := c.askOperator(r.Context(), http.MethodGet, operator.PathProblems+"?"+query.Encode(), nil)
	if err == nil {
		err = json.Unmarshal(said, &list)
	}
	switch {
	case err != nil && err.Error() == "404 page not found":
		http.Error(w, "The cluster's leader runs an older version of Mica, which does not list problems.", http.StatusNotFound)
	case err != nil && isOperator:
		http.Error(w, "The problems cannot be read: "+err.Error(), http.StatusServiceUnavailable)
	case err != nil: // the error may name a server
		http.Error(w, "The problems cannot be read now.", http.StatusServiceUnavailable)
	case isOperator:
		answer(w, list)
	default:
		limit, _ := strconv.Atoi(asked.Get("limit")) // 0 is the default
		answer(w, problem.ListOf(c.visibleProblems(r, list.Problems), limit))
	}
}

// policyIdentity returns a request's user as the API would see it, for the evaluation of policies. It has no region.
func policyIdentity(r *http.Request) action.Identity {
	s := of(r)
	who := s.identity(r)
	who.Secure = r.TLS != nil
	if address, zone, fromGuest := strings.Cut(who.From, "%vpc-"); fromGuest {
		who.From = address
		who.VPC, who.Endpoint, _ = strings.Cut("vpc-"+zone, "+")
	}
	if s.Token != "" {
		who.Session = &s.Session
	}
	if s.Role != "" {
		who.User = ""
	}
	return who
}

// visibleProblems removes the problems whose resources the user may not describe.
func (c *Console) visibleProblems(r *http.Request, all []problem.Problem) []problem.Problem {
	who, v := policyIdentity(r), c.cfg.DB.Stale()
	return slices.DeleteFunc(all, func(p problem.Problem) bool {
		who.Region = cmp.Or(p.Region, c.cfg.Regions[0])
		allows := func(resource string) bool { return c.cfg.Allows(r.Context(), v, who, p.Needs, resource) }
		return p.Needs == "" || !allows("*") || (strings.HasPrefix(p.Subject, "arn:") && !allows(p.Subject))
	})
}
