package console

import (
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"time"
)

// runningProgram is this server's binary, even after an upgrade has replaced the file in its directory.
const runningProgram = "/proc/self/exe"

// licensesName is the name that `make dist` gives the licences of the binary.
const licensesName = "mica-linux-" + runtime.GOARCH + ".licenses.txt"

// Downloads describes the files that the page "Command line" offers.
type Downloads struct {
	// Architecture has Go's name, such as amd64.
	Architecture string `json:"architecture"`
	Bytes        int64  `json:"bytes"`
	HasCA        bool   `json:"has_ca"`
	HasLicenses  bool   `json:"has_licenses"`
}

func (c *Console) describeDownloads(w http.ResponseWriter, _ *http.Request) {
	program, err := os.Stat(runningProgram)
	if err != nil {
		http.Error(w, "the server cannot read its own program", http.StatusInternalServerError)
		return
	}

	_, err = c.cfg.CA()
	answer(w, Downloads{Architecture: runtime.GOARCH, Bytes: program.Size(), HasCA: err == nil, HasLicenses: ownLicenses() != ""})
}

// downloadProgram sends the server's binary, which is also the client.
func downloadProgram(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // a slow line needs minutes

	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="mica"`)
	http.ServeFile(w, r, runningProgram)
}

// downloadLicenses sends the licences and notices of the software in the server's binary.
func downloadLicenses(w http.ResponseWriter, r *http.Request) {
	file := ownLicenses()
	if file == "" {
		http.Error(w, "the server was installed without "+licensesName, http.StatusNotFound)
		return
	}

	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="`+licensesName+`"`)
	http.ServeFile(w, r, file)
}

// ownLicenses returns the path of this program's licences, or "".
func ownLicenses() string {
	program, err := os.Executable()
	if err != nil {
		return ""
	}
	return findLicenses(program)
}

// findLicenses returns the file that deploy/packaging has collected for a program, or "". The file is beside a plain binary, and
// among the documents of a package. Both places are relative to the program, because another installation's file may list other modules.
func findLicenses(program string) string {
	for _, place := range []string{licensesName, "../share/doc/mica/licenses.txt"} {
		file := filepath.Join(filepath.Dir(program), place)
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file
		}
	}
	return ""
}
