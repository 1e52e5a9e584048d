package adminapi

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/retire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// registerHostData adds the routes that move or give up a host's data. A preview has its own route, because an older server
// would ignore a parameter and run the command.
func (a *API) registerHostData(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/hosts/{id}/removal", answer(a.losing("RemoveHost", a.removeHost)))
	handle("DELETE /v1/hosts/{id}", answer(a.losing("RemoveHost", a.removeHost)))
	handle("GET /v1/hosts/{id}/restore", answer(a.losing("RestoreHost", a.restoreHost)))
	handle("POST /v1/hosts/{id}/restore", answer(a.losing("RestoreHost", a.restoreHost)))
	handle("GET /v1/hosts/{id}/retire", answer(a.retirement))
	handle("POST /v1/hosts/{id}/retire", answer(a.retire))
	handle("POST /v1/volumes/{id}/move", answer(a.moveVolume))
	handle("GET /v1/volumes/{id}/move", answer(a.volumePlace))
	handle("GET "+PathCopies, answer(a.copies))
	handle("GET "+PathFileSystems, answer(a.fileSystems))
	handle("GET "+PathOutlook, answer(a.outlook))
}

// losing returns a handler for a command that can lose data. A GET runs the same code, and discards its changes.
func (a *API) losing(action string, change func(*http.Request, *store.Tx, *HostChange) error) func(*http.Request) (any, error) {
	return func(r *http.Request) (any, error) {
		var out HostChange
		err := a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) error {
			h, err := lifecycle.FindHost(tx, r.PathValue("id"))
			if err != nil {
				return err
			}
			out.Host, out.Absent = h.ID, a.absentHosts(tx, h.ID)
			if err := change(r, tx, &out); err != nil {
				return err
			}
			out.Digest = lossDigest(out.Loss)
			switch accepted := r.URL.Query().Get("accept"); {
			case r.Method == http.MethodGet:
				return errChecked
			case accepted != "" && accepted != out.Digest:
				return apierr.WithStatus(http.StatusConflict, "IncorrectState", "nothing was changed, because the list of affected data is no longer "+
					"the one that you confirmed; run the command again")
			}
			return nil
		})
		if errors.Is(err, errChecked) {
			err = nil
		}
		return out, err
	}
}

func lossDigest(loss []copies.Item) string {
	sum := sha256.New()
	for _, i := range loss {
		fmt.Fprintln(sum, i.ID, i.Snapshot, i.Backup, i.Stopped != "")
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// staying returns the data that only a host has, apart from that of the instances that leave it.
func staying(r store.Reader, host string, leaving []string) []copies.Item {
	return slices.DeleteFunc(copies.Without(r, copies.Machine{Host: host}), func(i copies.Item) bool {
		return slices.Contains(leaving, i.ID) || slices.Contains(leaving, i.Instance)
	})
}

func (a *API) removeHost(r *http.Request, tx *store.Tx, out *HostChange) (err error) {
	if r.URL.Query().Get("lost") == "true" {
		out.Loss, err = lifecycle.RemoveLost(tx, out.Host, a.Placement)
	} else {
		err = lifecycle.Remove(tx, out.Host)
	}
	if err != nil || a.ShutOut == nil {
		return err
	}
	return a.ShutOut(tx, out.Host)
}

func (a *API) restoreHost(_ *http.Request, tx *store.Tx, out *HostChange) (err error) {
	if len(out.Absent) > 0 {
		return apierr.WithStatus(http.StatusConflict, "IncorrectState", "host %s has not connected since the server was restored, and may have "+
			"these volumes with newer data; start it, or run `mica host remove %[1]s --lost` first", out.Absent[0])
	}
	out.Loss, err = lifecycle.RestoreMissing(tx, out.Host, a.Placement)
	return err
}

// absentHosts returns the names of the other hosts that a restored server still waits for.
func (a *API) absentHosts(r store.Reader, but string) []string {
	if a.Backups == nil {
		return nil
	}
	return slices.DeleteFunc(a.Backups.Absent(r), func(name string) bool { return name == store.Hosts.Get(r, but).Name })
}

func (a *API) retire(r *http.Request) (any, error) {
	var out HostChange
	err := a.DB.Update(r.Context(), store.Meta{Action: "RetireHost", Actor: "operator"}, func(tx *store.Tx) error {
		h, err := hostToDrain(tx, r.PathValue("id"))
		if err != nil {
			return err
		}
		did, err := retire.Begin(tx, h.ID, a.Placement)
		out = HostChange{Host: h.ID, Stopped: slices.Sorted(maps.Keys(did.Stopped)), Moving: did.Moving, Waiting: did.Waiting, Why: did.Stopped}
		return err
	})
	return out, err
}

func (a *API) retirement(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	h, err := lifecycle.FindHost(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	return retire.StatusOf(v, h), nil
}

// VolumePlace is where a volume's file is.
type VolumePlace struct {
	Volume   string `json:"volume"`
	Host     string `json:"host"`
	HostName string `json:"host_name,omitempty"`
	// From is the host that it is still being copied from, and Problem says why that does not advance.
	From    string `json:"from,omitempty"`
	Problem string `json:"problem,omitempty"`
	Pool    string `json:"pool"`
	// ToPool is the pool to which it is still moving. PoolFailure says why its last such move has failed.
	ToPool      string `json:"to_pool,omitempty"`
	Percent     int    `json:"percent,omitempty"`
	PoolFailure string `json:"pool_failure,omitempty"`
	// FileSystem is set if the volume has the data of a file system.
	FileSystem string `json:"file_system,omitempty"`
}

// findVolume returns the volume with an ID or a Name tag, or the volume of such a file system.
func findVolume(r store.Reader, name string) (*model.Volume, error) {
	id := name
	if f := store.FileSystems.Get(r, name); f != nil {
		id = f.Volume
	}
	if v := store.Volumes.Get(r, id); v != nil && v.State != model.VolumeDeleting {
		return v, nil
	}

	var named []string
	for v := range store.Volumes.List(r) {
		if v.Tags["Name"] == name && v.State != model.VolumeDeleting {
			named = append(named, v.ID)
		}
	}
	for f := range store.FileSystems.List(r) {
		if f.Tags["Name"] == name {
			named = append(named, f.ID)
		}
	}
	switch {
	case len(named) == 0 || name == "" || named[0] == name:
		return nil, apierr.WithStatus(http.StatusNotFound, "InvalidVolume.NotFound", "no volume has the ID or Name tag %q", name)
	case len(named) > 1:
		return nil, apierr.New("InvalidParameterValue", "%d volumes are named %q; specify one by ID: %s", len(named), name, strings.Join(named, ", "))
	}
	return findVolume(r, named[0])
}

func (a *API) volumePlace(r *http.Request) (any, error) {
	view, err := a.read(r)
	if err != nil {
		return nil, err
	}
	v, err := findVolume(view, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	return placeOf(view, v), nil
}

func placeOf(r store.Reader, v *model.Volume) VolumePlace {
	out := VolumePlace{Volume: v.ID, Host: v.Host, From: v.From, Problem: v.Fault, Pool: cmp.Or(v.Pool, model.DefaultPool), PoolFailure: v.PoolMove.Failure}
	if v.PoolMove.Running {
		out.ToPool, out.Percent = v.PoolMove.To, v.PoolMove.Percent
	}
	if f := lifecycle.FileSystemOf(r, v); f != nil {
		out.FileSystem = f.ID
		if f.MoveTo != "" {
			out.Host, out.From = f.MoveTo, v.Host
		}
	}
	if h := store.Hosts.Get(r, out.Host); h != nil {
		out.HostName = h.Name
	}
	return out
}

func (a *API) moveVolume(r *http.Request) (any, error) {
	var out VolumePlace
	err := a.DB.Update(r.Context(), store.Meta{Action: "MoveVolume", Actor: "operator"}, func(tx *store.Tx) (err error) {
		out, err = a.beginVolumeMove(tx, r, r.PathValue("pool"))
		return err
	})
	return out, err
}

// beginVolumeMove moves a request's volume to a pool of its host. Without a pool, it moves the volume to another host.
func (a *API) beginVolumeMove(tx *store.Tx, r *http.Request, pool string) (VolumePlace, error) {
	v, err := findVolume(tx, r.PathValue("id"))
	if err != nil {
		return VolumePlace{}, err
	}

	to, err := requestedHost(tx, r)
	if pool != "" {
		err = lifecycle.MoveToPool(tx, v, pool, a.Placement)
	} else if err == nil {
		_, err = lifecycle.MoveVolume(tx, v, to)
	}
	return placeOf(tx, store.Volumes.Get(tx, v.ID)), err
}

// requestedHost returns the ID of the host that a request's parameter "to" names, or "".
func requestedHost(r store.Reader, request *http.Request) (string, error) {
	to := request.URL.Query().Get("to")
	if to == "" {
		return "", nil
	}
	h, err := lifecycle.FindHost(r, to)
	if err != nil {
		return "", err
	}
	return h.ID, nil
}

// PathCopies answers with a MachineData for each host and server.
const PathCopies = "/v1/copies"

// MachineData is what the loss of a host or a server would cost.
type MachineData struct {
	Role string `json:"role"` // host or server
	ID   string `json:"id"`
	Name string `json:"name"`
	// Only is the data that has no current copy elsewhere. Missing is what a host should have, and does not find.
	Only    []copies.Item `json:"only,omitempty"`
	Missing []copies.Item `json:"missing,omitempty"`
}

func (a *API) copies(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []MachineData{}
	for s := range store.Servers.List(v) {
		out = append(out, MachineData{Role: "server", ID: s.ID, Name: s.Name, Only: copies.Without(v, copies.Machine{Server: s.ID})})
	}
	for h := range store.Hosts.List(v) {
		if h.Hypervisor != "sim" { // it has no data, and there may be thousands
			out = append(out, MachineData{"host", h.ID, h.Name, copies.Without(v, copies.Machine{Host: h.ID}), copies.Missing(v, h.ID)})
		}
	}
	return out, nil
}
