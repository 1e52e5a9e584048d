package adminapi

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// PathPools answers with a PoolView for each pool of each host.
const PathPools = "/v1/pools"

func (a *API) registerPools(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathPools, answer(a.pools))
	handle("POST /v1/hosts/{id}/pools/{name}", withBody(a.addPool))
	handle("PATCH /v1/hosts/{id}/pools/{name}", withBody(a.setPool))
	handle("DELETE /v1/hosts/{id}/pools/{name}", answer(a.removePool))
	handle("POST /v1/volumes/{id}/pool/{pool}", answer(a.moveVolume))
	handle("GET /v1/hosts/{id}/pools/{name}/plan", answer(a.planPool))
	handle("GET /v1/hosts/{id}/volumes", answer(a.hostVolumes))
	handle("GET /v1/volumes/{id}/move-plan", answer(a.planVolumeMove))
	handle("GET "+PathVolumeSizes, answer(a.volumeSizes))
	handle("POST /v1/volumes/{id}/trim", answer(a.trimVolume))
	handle("GET /v1/volume-moves", answer(a.volumeMoves))
	handle("GET "+PathImportTargets+"/{id}", answer(a.importTarget))
}

// PoolView is a pool as `mica storage list` shows it.
type PoolView struct {
	Host      string   `json:"host"`
	HostName  string   `json:"host_name"`
	Name      string   `json:"name"`
	Path      string   `json:"path,omitempty"` // empty for the default pool
	Types     []string `json:"types"`
	DiskMiB   int      `json:"size_mib"` // 0 if it is unknown
	FreeMiB   int      `json:"free_mib"`
	GrowthMiB int      `json:"growth_mib"`
	Volumes   []string `json:"volumes"`
	Problem   string   `json:"problem,omitempty"`
}

func (a *API) pools(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []PoolView{}
	for h := range store.Hosts.List(v) {
		out = append(out, poolViews(v, h)...)
	}
	return out, nil
}

func poolViews(r store.Reader, h *model.Host) (out []PoolView) {
	volumes := map[string][]string{}
	for v := range store.VolumesByHost.All(r, h.ID) {
		pool := cmp.Or(v.Pool, model.DefaultPool)
		if v.Host == h.ID && v.From == "" {
			volumes[pool] = append(volumes[pool], v.ID)
		}
	}

	pools := h.AllPools()
	pools[0].Types = slices.DeleteFunc(slices.Clone(model.VolumeTypes), func(t string) bool { return model.PoolsFor(pools, t, "")[0] != 0 })
	for _, p := range pools {
		if !h.Up {
			p.Problem = "the host is down"
		}
		out = append(out, PoolView{
			Host: h.ID, HostName: h.Name, Name: p.Name, Path: p.Path, Types: append([]string{}, p.Types...), Volumes: append([]string{}, volumes[p.Name]...),
			DiskMiB: p.DiskMiB, FreeMiB: p.FreeMiB, GrowthMiB: p.GrowthMiB, Problem: p.Problem,
		})
	}
	return out
}

// PoolSettings describe a new pool, or change one. Nil and empty fields change nothing.
type PoolSettings struct {
	Path  string    `json:"path,omitempty"`
	Types *[]string `json:"types,omitempty"`
}

// PoolChange is the answer to a change of a pool.
type PoolChange struct {
	Host  string   `json:"host"`
	Path  string   `json:"path,omitempty"`
	Types []string `json:"types,omitempty"`
	// OnDefaultDisk says that the path is on the same file system as the default pool.
	OnDefaultDisk bool `json:"on_default_disk,omitempty"`
}

// types returns the sorted volume types, which people may type in capitals or with spaces.
func (s PoolSettings) types() (out []string, err error) {
	if s.Types == nil {
		return nil, nil
	}
	for t := range strings.FieldsSeq(strings.ToLower(strings.Join(*s.Types, " "))) {
		if !slices.Contains(model.VolumeTypes, t) {
			return nil, apierr.New("InvalidParameterValue", "%q is not a volume type; the types are %s", apierr.Clip(t), strings.Join(model.VolumeTypes, ", "))
		}
		out = append(out, t)
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}

func (a *API) addPool(r *http.Request, in PoolSettings) (any, error) {
	types, err := in.types()
	if err != nil {
		return nil, err
	}
	return a.changePool(r, &agentpb.ChangePool{Kind: agentpb.ChangePool_ADD, Path: in.Path, Types: types})
}

func (a *API) setPool(r *http.Request, in PoolSettings) (out any, err error) {
	types, err := in.types()
	if err == nil && in.Path == "" && in.Types == nil {
		err = apierr.New("MissingParameter", "give the pool's new path or types")
	}
	if err == nil && in.Path != "" {
		out, err = a.changePool(r, &agentpb.ChangePool{Kind: agentpb.ChangePool_RELOCATE, Path: in.Path})
	}
	if err == nil && in.Types != nil {
		out, err = a.changePool(r, &agentpb.ChangePool{Kind: agentpb.ChangePool_SET_TYPES, Types: types})
	}
	return out, err
}

func (a *API) removePool(r *http.Request) (any, error) {
	if r.URL.Query().Get("lost") == "true" {
		return a.changePool(r, &agentpb.ChangePool{Kind: agentpb.ChangePool_REMOVE_LOST})
	}
	return a.changePool(r, &agentpb.ChangePool{Kind: agentpb.ChangePool_REMOVE})
}

// changePool sends a change to a host. The state has the change when the host has reported its pools again.
func (a *API) changePool(r *http.Request, c *agentpb.ChangePool) (PoolChange, error) {
	v, err := a.read(r)
	if err != nil {
		return PoolChange{}, err
	}
	c.Name = r.PathValue("name")
	h, err := checkPoolChange(v, r.PathValue("id"), c)
	if err != nil {
		return PoolChange{}, err
	}

	reply, err := a.Hosts.Command(r.Context(), h.ID, &agentpb.Command{Kind: &agentpb.Command_ChangePool{ChangePool: c}})
	var changed agentpb.PoolChanged
	if err == nil {
		err = proto.Unmarshal(reply.Data, &changed)
	}
	if err != nil {
		return PoolChange{}, apierr.New("IncorrectState", "%v", err)
	}
	return PoolChange{Host: h.ID, Path: changed.Path, Types: changed.Types, OnDefaultDisk: changed.OnDefaultDisk}, nil
}

// checkPoolChange makes the checks that do not need the host's answer, and returns the host.
func checkPoolChange(v store.View, host string, c *agentpb.ChangePool) (*model.Host, error) {
	h, err := lifecycle.FindHost(v, host)
	switch {
	case err != nil:
		return nil, err
	case !v.Knows(schema.StoragePools):
		return nil, store.ErrUpgrading
	case !h.Up:
		return nil, apierr.New("IncorrectState", "host %s is down", h.Name)
	case !slices.Contains(h.Features, model.FeaturePools):
		return nil, apierr.New("UnsupportedOperation", "host %s cannot have pools, because it is simulated or runs an older release", h.Name)
	case c.Kind == agentpb.ChangePool_ADD && h.Storage != "":
		return nil, apierr.New("IncorrectState", "host %s cannot have pools, because it uses Ceph or shared storage, "+
			"and other hosts could not reach a pool's volumes", h.Name)
	case c.Kind == agentpb.ChangePool_REMOVE:
		return h, lifecycle.CheckPoolUnused(v, h, c.Name)
	}
	return h, nil
}
