package adminapi

import (
	"context"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Adopted is the answer to the adoption of a stray guest.
type Adopted struct {
	Instance string
	Notes    []string // what could not be preserved
}

func (a *API) strayView(s *model.Stray) StrayView {
	out := StrayView{Instance: s.Instance, Host: s.Host, Phase: s.Phase.String(), Epoch: s.Epoch, Account: s.Account, Since: s.Since}
	if rows, err := a.Hosts.Adoption(s); err == nil {
		out.Name, out.Type, out.PrivateIP = rows.Instance.Tags["Name"], rows.Instance.Type, rows.Interfaces[0].PrivateIP.String()
		if public := rows.Interfaces[0].PublicIP; public.IsValid() {
			out.PublicIP = public.String()
		}
	}
	return out
}

func (a *API) strays(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []StrayView{}
	for s := range store.Strays.List(v) {
		out = append(out, a.strayView(s))
	}
	return out, nil
}

func findStray(r store.Reader, instance string) (*model.Stray, error) {
	for s := range store.StraysByInstance.All(r, instance) {
		return s, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound", "%q is not among the unknown guests; `mica host list` shows them", instance)
}

// adopt makes a stray guest an instance.
func (a *API) adopt(r *http.Request) (any, error) {
	var out Adopted
	err := a.DB.Update(r.Context(), store.Meta{Action: "AdoptGuest", Actor: "operator"}, func(tx *store.Tx) error {
		s, err := findStray(tx, r.PathValue("id"))
		if err != nil {
			return err
		}
		rows, err := a.Hosts.Adoption(s)
		if err != nil {
			return apierr.WithStatus(http.StatusConflict, "IncorrectState", "%v", err)
		}
		out.Instance = s.Instance
		out.Notes, err = lifecycle.Adopt(tx, s, rows)
		return err
	})
	return out, err
}

// endStray asks a stray guest's host to stop it. The row is deleted when the host reports that the guest is gone.
func (a *API) endStray(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	s, err := findStray(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), 10*time.Second)
	defer cancel()
	return struct{}{}, a.Hosts.EndStray(ctx, s.Host, s.Instance, r.URL.Query().Get("volume") == "true")
}

// explainStray describes a guest that has no instance.
func (a *API) explainStray(r *http.Request, v store.View, s *model.Stray) (any, error) {
	rows, err := a.Hosts.Adoption(s)
	if err != nil {
		return nil, apierr.WithStatus(http.StatusConflict, "IncorrectState", "%v", err)
	}
	view := a.strayView(s)
	out := Explanation{
		Stray: &view, Record: &rows.Instance, Boots: []*model.Boot{&rows.Boot}, Volume: &rows.Volume, Host: store.Hosts.Get(v, s.Host),
		Instance: InstanceView{ID: s.Instance, Name: view.Name, State: "unknown", Account: s.Account, Region: s.Region, Host: s.Host, PrivateIP: view.PrivateIP, PublicIP: view.PublicIP},
	}
	rows.Instance.UserData = nil
	for n := range rows.Interfaces {
		out.Interfaces = append(out.Interfaces, &rows.Interfaces[n])
	}
	a.explainOnHost(r.Context(), &out)
	return out, nil
}
