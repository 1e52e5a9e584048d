package adminapi

import (
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Both paths take the parameters id, from, at, filesystem and path.
const (
	// PathBackupFiles answers with a backup.Listing. With entries=false, it omits a folder's entries.
	PathBackupFiles = "/v1/backups/files"
	// PathBackupDownload answers with a file's bytes, or with a folder as a tar archive.
	PathBackupDownload = "/v1/backups/download"
)

func (a *API) registerBackupFiles(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathBackupFiles, answer(a.listBackupFiles))
	handle("GET "+PathBackupDownload, a.downloadBackupFile)
}

// readBackupFiles also accepts the name of an instance that still exists.
func (a *API) readBackupFiles(r *http.Request, want agentpb.ReadFiles_Want, use func(*backup.Listing, io.Reader) error) (err error) {
	q := r.URL.Query()
	in := backup.FileRequest{ID: q.Get("id"), From: q.Get("from"), Filesystem: q.Get("filesystem"), Path: q.Get("path"), Want: want}
	if q.Has("at") {
		if in.At, err = time.Parse(time.RFC3339, q.Get("at")); err != nil {
			return apierr.New("InvalidRequest", "Invalid time: %v", err)
		}
	}

	if !ids.Valid(ids.Instance, in.ID) && !strings.HasPrefix(in.ID, "vol-") && !ids.Valid(ids.FileSystem, in.ID) {
		id, err := instanceOrFileSystem(a.DB.Stale(), in.ID)
		if err != nil {
			return err
		}
		in.ID = id
	}
	return a.Backups.ReadFiles(r.Context(), in, use)
}

// instanceOrFileSystem returns the ID of the instance with a Name tag, or else that of the file system.
func instanceOrFileSystem(r store.Reader, name string) (string, error) {
	if i, err := find(r, name); !apierr.Is(err, "InvalidInstanceID.NotFound") {
		return ptr.Val(i).ID, err
	}

	var found []string
	for f := range store.FileSystems.List(r) {
		if f.Tags["Name"] == name && name != "" && !f.Deleting {
			found = append(found, f.ID)
		}
	}
	switch len(found) {
	case 0:
		return "", apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound",
			"no instance or file system has the Name tag %q; one that was deleted needs its ID, which the console's page Backups shows", name)
	case 1:
		return found[0], nil
	}
	return "", apierr.New("InvalidParameterValue", "%d file systems are named %q; specify one by ID: %s", len(found), name, strings.Join(found, ", "))
}

func (a *API) listBackupFiles(r *http.Request) (out any, err error) {
	want := agentpb.ReadFiles_ENTRIES
	if r.URL.Query().Get("entries") == "false" {
		want = agentpb.ReadFiles_STAT
	}
	err = a.readBackupFiles(r, want, func(l *backup.Listing, rest io.Reader) error {
		out = l
		_, err := io.Copy(io.Discard, rest) // closing the tunnel before its end would end the appliance
		return err
	})
	return out, err
}

func (a *API) downloadBackupFile(w http.ResponseWriter, r *http.Request) {
	begun := false
	err := a.readBackupFiles(r, agentpb.ReadFiles_CONTENT, func(_ *backup.Listing, content io.Reader) error {
		begun = true
		w.Header().Set("Content-Type", "application/octet-stream")
		_, err := io.Copy(w, content)
		return err
	})

	if err != nil && begun {
		// Only a broken connection tells the client that its file is incomplete.
		a.Log.Warn("a download from a backup failed", "err", err)
		panic(http.ErrAbortHandler)
	} else if err != nil {
		refuse(w, err)
	}
}
