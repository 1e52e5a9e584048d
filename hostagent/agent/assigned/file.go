package assigned

import (
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// File is where the agent of a data directory keeps its set.
func File(dataDir string) string { return filepath.Join(dataDir, "agent", "assignments") }

// Saved returns the last assignments of the host of a data directory, by key.
func Saved(dataDir string) (map[string]*agentpb.Item, error) {
	a, err := Open(Options{Path: File(dataDir)})
	return a.All(), err
}

// Kept returns the instances on the host of a data directory that no server assigns to it, as
// its agent last saved them.
func Kept(dataDir string) ([]string, error) {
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
