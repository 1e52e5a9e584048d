package adminapi

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathFileSystems answers with a FileSystemView for each EFS file system.
const PathFileSystems = "/v1/file-systems"

// FileSystemView is a file system as the operator sees it.
type FileSystemView struct {
	ID        string `json:"id"`
	Name      string `json:"name,omitempty"`
	Account   string `json:"account"`
	State     string `json:"state"`
	Problem   string `json:"problem,omitempty"`
	SizeGiB   int    `json:"size_gib"`
	UsedBytes int64  `json:"used_bytes"`
	// Leaving says that it moves to another host, or is about to.
	Leaving bool `json:"leaving,omitempty"`
}

func (a *API) fileSystems(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return fileSystemViews(v, slices.Collect(store.FileSystems.List(v))), nil
}

func fileSystemViews(r store.Reader, all []*model.FileSystem) []FileSystemView {
	views := []FileSystemView{}
	for _, f := range all {
		view := FileSystemView{ID: f.ID, Name: f.Tags["Name"], Account: f.Account, UsedBytes: f.Server.UsedBytes}
		view.State, view.Problem = lifecycle.FileSystemState(r, f)
		if v := store.Volumes.Get(r, f.Volume); v != nil {
			view.SizeGiB, view.Leaving = v.SizeGiB, f.MoveTo != "" || v.From != "" || lifecycle.DrainDestination(r, v) != ""
			if view.Problem == "" && v.Made && lifecycle.ShouldServeFiles(f, v) && (!f.Server.Serving || f.Server.Host != v.Host) {
				view.Problem = "its server has not started yet, so its clients wait"
			}
		}
		views = append(views, view)
	}
	return views
}
