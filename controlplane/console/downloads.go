package console

import (
	"net/http"
	"os"
	"runtime"
	"time"
)

// runningProgram is this server's binary, even after an upgrade has replaced the file in its directory.
const runningProgram = "/proc/self/exe"

// Downloads describes the files that the page "Command line" offers.
type Downloads struct {
	// Architecture has Go's name, such as amd64.
	Architecture string `json:"architecture"`
	Bytes        int64  `json:"bytes"`
	HasCA        bool   `json:"has_ca"`
}

func (c *Console) describeDownloads(w http.ResponseWriter, _ *http.Request) {
	program, err := os.Stat(runningProgram)
	if err != nil {
		http.Error(w, "the server cannot read its own program", http.StatusInternalServerError)
		return
	}

	_, err = c.cfg.CA()
	answer(w, Downloads{Architecture: runtime.GOARCH, Bytes: program.Size(), HasCA: err == nil})
}

// downloadProgram sends the server's binary, which is also the client.
func downloadProgram(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // a slow line needs minutes

	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="mica"`)
	http.ServeFile(w, r, runningProgram)
}
