package adminapi

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Fleet is the instances of all accounts, except terminated instances.
type Fleet struct {
	// Tag identifies the content. If the request's "tag" parameter is still current, the other fields are omitted.
	Tag       string
	Accounts  map[string]string `json:",omitzero"` // names by ID
	Instances []FleetInstance   `json:",omitzero"`
}

// FleetInstance is one row of the operator's list. It has no tags or user data, which can contain an account's secrets.
type FleetInstance struct {
	ID, Name, State, Type string
	Account, Host         string
	PrivateIP, PublicIP   string
	// Code and Reason are the state reason.
	Code, Reason string `json:",omitempty"`
	// Impaired is why the instance's status check fails, for example because its guest is paused.
	Impaired string `json:",omitempty"`
	// DrainedFrom is the host whose drain stopped the instance.
	DrainedFrom string `json:",omitempty"`
}

func (a *API) fleet(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := Fleet{Accounts: map[string]string{}, Instances: []FleetInstance{}}
	for row := range store.Accounts.List(v) {
		out.Accounts[row.ID] = row.Name
	}
	for i := range store.Instances.List(v) {
		view, reason := a.view(v, i), model.StateReasonOf(i)
		if view.State == model.StateTerminated.Name {
			continue
		}
		_, check := lifecycle.StatusChecks(v, lifecycle.Boot(v, i))
		out.Instances = append(out.Instances, FleetInstance{
			ID: i.ID, Name: view.Name, State: view.State, Type: i.Type, Account: i.Account, Host: view.Host,
			PrivateIP: view.PrivateIP, PublicIP: view.PublicIP, Code: reason.Code, Reason: reason.Message, DrainedFrom: drainedFrom(v, i),
			Impaired: check.Reason,
		})
	}
	sum := sha256.New()
	if err := json.NewEncoder(sum).Encode(out); err != nil {
		return nil, err
	}
	if out.Tag = hex.EncodeToString(sum.Sum(nil)[:16]); out.Tag == r.FormValue("tag") {
		return Fleet{Tag: out.Tag}, nil
	}
	return out, nil
}

// drainedFrom returns the host whose drain stopped an instance, or "" if the instance is not stopped for that reason.
func drainedFrom(r store.Reader, i *model.Instance) string {
	if i == nil || model.StateReasonOf(i).Code != lifecycle.DrainReason.Code || lifecycle.State(r, i) != model.StateStopped {
		return ""
	}
	if b := lifecycle.Boot(r, i); b != nil {
		return b.Host
	}
	if root := store.Volumes.Get(r, i.RootVolume); root != nil {
		return root.Host
	}
	return ""
}
