package assigned

import (
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// File returns the path of the file in which the agent with the given data directory saves its assignments: the guests,
// volumes and networks that the servers want on its host.
func File(dataDir string) string { return filepath.Join(dataDir, "agent", "assignments") }

// Saved reads the assignments that the agent with the given data directory last saved, by key.
func Saved(dataDir string) (map[string]*agentpb.Item, error) {
	a, err := Open(Options{Path: File(dataDir)})
	return a.All(), err
}

// KeptInstances reads the saved assignments in a data directory, and returns the IDs of the instances that the servers
// no longer assign to the host. The host keeps these because they were running, and the servers may only have lost
// their data.
func KeptInstances(dataDir string) ([]string, error) {
	all, err := Saved(dataDir)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, i := range all {
		if i.Kept && i.GetBoot() != nil {
			out = append(out, i.GetBoot().InstanceId)
		}
	}
	slices.Sort(out)
	return out, nil
}
