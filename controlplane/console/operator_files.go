package console

import (
	"cmp"
	"net/http"
	"time"
)

// The routes of the operator's API that read files from a backup.
const (
	backupFilesRoute    = "backups/files"
	backupDownloadRoute = "backups/download"
)

// forwardBackupFiles passes a listing or a download on. The audit trail records a download, because it has an account's data.
func (c *Console) forwardBackupFiles(w http.ResponseWriter, r *http.Request, path string) {
	if path == backupDownloadRoute {
		c.forwardChange(&attachment{ResponseWriter: w, name: cmp.Or(r.URL.Query().Get("name"), "download")}, r, path)
		return
	}

	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // the first listing waits for libguestfs to start
	c.operator.ServeHTTP(w, r)
}
