// Package failpoint lets a test end the process at a named point as a power cut would.
// Without MICA_FAILPOINT in the environment it does nothing.
package failpoint

import (
	"os"
	"strings"
)

// point and armed come from MICA_FAILPOINT=NAME@FILE. The failpoint fires only once FILE exists, so that startup does
// not trigger it. If NAME is empty, the file contains the name.
var point, armed, _ = strings.Cut(os.Getenv("MICA_FAILPOINT"), "@")

// Hit kills this process with SIGKILL if MICA_FAILPOINT names this point.
func Hit(name string) {
	if armed == "" || (point != "" && name != point) {
		return
	}
	named, err := os.ReadFile(armed)
	if err != nil || (point == "" && strings.TrimSpace(string(named)) != name) {
		return
	}
	if point == "" {
		_ = os.Remove(armed) // so that the restarted process does not fail here again
	}
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Kill()
	}
	select {} // wait for the signal
}
