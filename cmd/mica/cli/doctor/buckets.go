package doctor

import (
	"fmt"
	"os"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// storeCopyChecks warns of two stores in this machine's settings that have the same ID. A server uses the first of them, which
// may be the outdated copy.
func storeCopyChecks(cfg *settings.Config) (checks []doctor.Check) {
	all, _ := cfg.BucketLocations() // the command has checked the settings
	used := map[string]objects.Location{}
	for _, at := range all {
		id, _ := at.StoreID() // the server reports a store that it cannot read
		first, seen := used[id]
		if !seen {
			used[id] = at
		} else if id != "" && !isSameDirectory(first.Dir, at.Dir) {
			checks = append(checks, warning("buckets",
				fmt.Sprintf("%s and %s both have the store ID %s; this server uses only %[1]s", first, at, id),
				"stop the server, and move the outdated copy to a place that is not in the server's settings"))
		}
	}
	return checks
}

// isSameDirectory recognizes symbolic links and bind mounts.
func isSameDirectory(a, b string) bool {
	first, _ := os.Stat(a) // SameFile is false for nil
	second, _ := os.Stat(b)
	return os.SameFile(first, second)
}
