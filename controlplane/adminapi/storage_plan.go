package adminapi

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// poolChanges are the values of a plan's parameter "change".
var poolChanges = map[string]agentpb.ChangePool_Kind{
	"add":         agentpb.ChangePool_ADD,
	"set":         agentpb.ChangePool_SET_TYPES,
	"remove":      agentpb.ChangePool_REMOVE,
	"remove-lost": agentpb.ChangePool_REMOVE_LOST,
}

// planPool makes the server's checks of a change, and returns the host's pools as they would be. Only the host can check a
// directory and its files, and it does so when it makes the change.
func (a *API) planPool(r *http.Request) (any, error) {
	query, name := r.URL.Query(), r.PathValue("name")
	kind, known := poolChanges[query.Get("change")]
	if !known {
		return nil, apierr.New("InvalidParameterValue", "change must be add, set, remove or remove-lost")
	}
	types, err := PoolSettings{Types: new(query["type"])}.types()
	if err != nil {
		return nil, err
	}

	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	h, err := checkPoolChange(v, r.PathValue("id"), &agentpb.ChangePool{Kind: kind, Name: name})
	if err != nil {
		return nil, err
	}

	after := *h
	after.Pools = slices.Clone(h.Pools)
	n := slices.IndexFunc(h.Pools, func(p model.StoragePool) bool { return p.Name == name })
	switch {
	case kind == agentpb.ChangePool_ADD && h.Pool(name) != nil:
		return nil, apierr.New("IncorrectState", "host %s already has a pool %q; choose another name", h.Name, name)
	case kind == agentpb.ChangePool_ADD:
		after.Pools = append(after.Pools, model.StoragePool{Name: name, Types: types})
	case n < 0:
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "host %s has no added pool %q", h.Name, apierr.Clip(name))
	case kind == agentpb.ChangePool_SET_TYPES:
		after.Pools[n].Types = types
	default:
		after.Pools = slices.Delete(after.Pools, n, n+1)
	}
	return poolViews(v, &after), nil
}

// planVolumeMove rehearses a move to the pool or the host that the parameter "pool" or "to" names.
func (a *API) planVolumeMove(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	var out VolumePlace
	_, err = store.Rehearse(v, func(tx *store.Tx) (err error) {
		out, err = a.beginVolumeMove(tx, r, r.URL.Query().Get("pool"))
		return err
	})
	return out, err
}

// HostVolume is a volume of any account, with its place.
type HostVolume struct {
	VolumePlace
	// Name is the volume's Name tag, or else its instance's.
	Name    string `json:"name,omitempty"`
	Account string `json:"account"`
	Device  string `json:"device,omitempty"`
	SizeGiB int    `json:"size_gib"`
}

func hostVolumeOf(r store.Reader, v *model.Volume) HostVolume {
	out := HostVolume{VolumePlace: placeOf(r, v), Name: v.Tags["Name"], Account: v.Account, Device: v.Device, SizeGiB: v.SizeGiB}
	if i := store.Instances.Get(r, v.Instance); i != nil && out.Name == "" {
		out.Name = i.Tags["Name"]
	}
	return out
}

func (a *API) hostVolumes(r *http.Request) (any, error) {
	view, err := a.read(r)
	if err != nil {
		return nil, err
	}
	h, err := lifecycle.FindHost(view, r.PathValue("id"))
	if err != nil {
		return nil, err
	}

	out := []HostVolume{}
	for v := range store.VolumesByHost.All(view, h.ID) {
		if v.Host == h.ID && v.State != model.VolumeDeleting {
			out = append(out, hostVolumeOf(view, v))
		}
	}
	return out, nil
}

// volumeMoves lists the volumes that are moving, and those whose last move to a pool has failed.
func (a *API) volumeMoves(r *http.Request) (any, error) {
	view, err := a.read(r)
	if err != nil {
		return nil, err
	}

	out := []HostVolume{}
	for v := range store.Volumes.List(view) {
		if v.From != "" || v.PoolMove.Running || v.PoolMove.Failure != "" {
			out = append(out, hostVolumeOf(view, v))
		}
	}
	return out, nil
}
