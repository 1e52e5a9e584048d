package adminapi

import (
	"context"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) explain(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if s, err := findStray(v, r.PathValue("id")); err == nil {
		return a.explainStray(r, v, s)
	}
	i, err := find(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	out := Explanation{Instance: a.view(v, i), Reason: model.StateReasonOf(i), Volume: store.Volumes.Get(v, i.RootVolume)}
	out.LoginUser = publisher.User(v, a.Access.Account, store.Images.Get(v, i.ImageID))
	record := *i
	record.UserData = nil // may hold secrets, and the explanation does not need it
	out.Record = &record
	out.Boots, out.Rebalanced = bootsOf(v, i.ID), moveViews(v, rebalance.MovesOf(v, i.ID, v.Now()))
	for _, id := range i.Interfaces {
		n := store.Interfaces.Get(v, id)
		if n == nil {
			continue
		}
		out.Interfaces = append(out.Interfaces, n)
		for _, g := range n.Groups {
			if row := store.SecurityGroups.Get(v, g); row != nil {
				view := GroupView{SecurityGroup: *row}
				for rule := range store.SecurityRulesByGroup.All(v, g) {
					view.Rules = append(view.Rules, rule)
				}
				out.Groups = append(out.Groups, view)
			}
		}
	}
	if out.Instance.Host != "" {
		out.Host = store.Hosts.Get(v, out.Instance.Host)
		a.explainOnHost(r.Context(), &out)
	}
	return out, nil
}

// explainOnHost adds what the host's agent says.
func (a *API) explainOnHost(ctx context.Context, out *Explanation) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	b, err := a.Hosts.Explain(ctx, out.Instance.Host, out.Instance.ID)
	if err != nil {
		out.OnHostErr = err.Error()
		return
	}
	out.OnHost = b
}
