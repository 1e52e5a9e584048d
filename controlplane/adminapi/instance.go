package adminapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (a *API) view(r store.Reader, i *model.Instance) InstanceView {
	out := InstanceView{ID: i.ID, Name: i.Tags["Name"], State: lifecycle.State(r, i).Name, Account: i.Account, Region: i.Region, VPC: i.VPCID, KeyName: i.KeyName, ImageID: i.ImageID}
	out.OutsideIPv6 = outsideAddresses(r, i)
	if b := lifecycle.Boot(r, i); b != nil {
		out.Host = b.Host
	}
	// A stopped instance is where its disks are. They may have moved since its last boot.
	if out.State == model.StateStopped.Name {
		if home := lifecycle.RootVolumeHost(r, i); home != nil {
			out.Host = home.ID
		}
	}
	if len(i.Interfaces) > 0 {
		if n := store.Interfaces.Get(r, i.Interfaces[0]); n != nil && !n.IPv6Only() {
			out.PrivateIP = n.PrivateIP.String()
			if n.PublicIP.IsValid() {
				out.PublicIP = n.PublicIP.String()
			}
		}
	}
	return out
}

func (a *API) instances(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if r.URL.Query().Has("details") {
		return a.listedInstances(v), nil
	}

	out := []InstanceView{}
	for i := range store.Instances.List(v) {
		out = append(out, a.view(v, i))
	}
	return out, nil
}

// find returns the instance with an ID, or the only live instance with that Name tag.
func find(r store.Reader, name string) (*model.Instance, error) {
	if i := store.Instances.Get(r, name); i != nil {
		return i, nil
	}
	var found []*model.Instance
	for i := range store.Instances.List(r) {
		if i.Tags["Name"] == name && i.Effective() != model.WantTerminated {
			found = append(found, i)
		}
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return nil, apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound", "no instance has the ID or Name tag %q", name)
	}
	var ids []string
	for _, i := range found {
		owner := i.Account
		if account := store.Accounts.Get(r, i.Account); account != nil && account.Name != "" {
			owner = account.Name
		}
		ids = append(ids, i.ID+" (account "+owner+")")
	}
	slices.Sort(ids)
	return nil, apierr.New("InvalidParameterValue", "%d instances are named %q; specify one by ID: %s", len(found), name, strings.Join(ids, ", "))
}
