package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// addSystemPath lets Mica find programs such as iptables. Debian's su without a dash keeps the user's PATH, which lacks the
// sbin directories, and so does cron. They go last, so that the caller's own choices still win.
func addSystemPath() {
	path := filepath.SplitList(os.Getenv("PATH"))
	for _, dir := range []string{"/usr/local/sbin", "/usr/sbin", "/sbin"} {
		if !slices.Contains(path, dir) {
			path = append(path, dir)
		}
	}

	_ = os.Setenv("PATH", strings.Join(path, ":")) // the name and the value are valid
}
