package console

import (
	"context"
	"net/http"
	"net/url"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// hasMachineAccess reports whether a session may use the routes that amount to root on the machines.
//
// The permission is in the session's row and not in its credentials, so credentials that are derived from them lack it.
func (c *Console) hasMachineAccess(s *session) bool {
	v := c.cfg.DB.Stale()
	if s.command || !c.isOperator(s) || c.machineAccessWaits() {
		return false
	}

	// Anybody can put credentials from STS or from `mica login` into a cookie, but that makes no browser session.
	row := store.ConsoleSessions.Get(v, s.AccessKey)
	if row == nil || row.Ended || row.Agent == commandAgent {
		return false
	}

	return row.FromLink || store.CloudSetting(v, model.OptionMachineAccess) == model.MachineAccessAny
}

// machineAccessWaits reports whether the active schema is too old to record how a session has begun.
func (c *Console) machineAccessWaits() bool {
	return !c.cfg.DB.Stale().Knows(schema.LinkSessions)
}

// refuseMachines answers a request that lacks machine access. It records the attempt, which can reveal a leaked key.
func (c *Console) refuseMachines(w http.ResponseWriter, r *http.Request, route operator.Route) {
	refusal := route.MachineRefusal()
	if of(r).command {
		refusal = route.Refusal()
	}
	out := &outcome{ResponseWriter: w}
	operator.Refuse(out, http.StatusForbidden, refusal)

	attempt := r.Clone(r.Context())
	attempt.URL = &url.URL{Path: "/v1/" + r.PathValue("path")}
	c.audit(of(r).identity(r), attempt, nil, out)
}

type usedLinkKey struct{}

// withUsedLink marks a sign-in whose link from `mica console-login` was valid.
func withUsedLink(r *http.Request) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), usedLinkKey{}, true))
}

func usedLink(r *http.Request) bool { return r.Context().Value(usedLinkKey{}) != nil }
