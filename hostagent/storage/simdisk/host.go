package simdisk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// The prefixes of a simulated host's file names. Each is followed by an ID or a tap's name.
const (
	Guests   = "guests/"   // as the hypervisor has them
	Boots    = "boots/"    // records of the instances' boots
	Consoles = "consoles/" // guests' console output
	Deleted  = "deleted/"  // instances whose root volume was deleted
	Taps     = "taps/"     // where each tap is
	Volumes  = "volumes/"  // the volumes on this host; the files are empty
)

// earlier lists where earlier versions stored these entries, as separate files in the host's data folder.
var earlier = []struct{ pattern, name string }{
	{"guests/*.json", Guests},
	{"instances/*/boot.json", Boots},
	{"instances/*/console.log", Consoles},
	{"instances/*/disk-deleted", Deleted},
	{"taps/*", Taps},
}

// OpenHost returns the disk of the simulated host whose data is in a folder. It imports the files that an earlier
// version left there, because they are newer than the disk's content.
func OpenHost(dir string) (*Disk, error) {
	d, err := Open(filepath.Join(dir, "disk"))
	if err != nil {
		return nil, err
	}
	files := map[string]File{}
	for _, e := range earlier {
		paths, err := filepath.Glob(filepath.Join(dir, e.pattern))
		if err != nil {
			return nil, err
		}
		for _, path := range paths {
			b, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			info, err := os.Stat(path)
			if err != nil {
				return nil, err
			}
			id := strings.TrimSuffix(filepath.Base(path), ".json")
			if e.name == Boots || e.name == Consoles || e.name == Deleted {
				id = filepath.Base(filepath.Dir(path))
			}
			files[e.name+id] = File{b, info.ModTime()}
		}
	}
	if len(files) == 0 {
		return d, nil
	}
	d.files, d.live = map[string]File{}, 0
	for name, f := range files {
		d.apply(change{name: name, file: f})
	}
	err = d.shrink()
	for _, old := range []string{"guests", "instances", "taps"} {
		if err == nil {
			err = os.RemoveAll(filepath.Join(dir, old))
		}
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return d, err
}
