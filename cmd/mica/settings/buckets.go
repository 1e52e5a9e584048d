package settings

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/controlplane/objects"
)

// BucketLocations returns where this server keeps S3 objects. The first location is that of the setting buckets.
func (c *Config) BucketLocations() (all []objects.Location, err error) {
	usual, err := filepath.Abs(filepath.Join(c.DataDir, "buckets"))
	if err != nil {
		return nil, err
	}
	for n, text := range slices.Concat([]string{cmp.Or(c.Buckets, usual)}, c.BucketStores, []string{usual}) {
		at, err := objects.ParseLocation(text)
		if slices.Contains(all, at) {
			continue
		}
		if at.Prefix != "" && slices.ContainsFunc(all, func(other objects.Location) bool { return other.Prefix == at.Prefix }) {
			err = fmt.Errorf("two stores have the prefix %s; give each store its own prefix", at.Prefix)
		}
		if err != nil && n == 0 {
			return nil, c.Named("buckets", err)
		} else if err != nil {
			return nil, c.Named("bucket-stores", err)
		}
		all = append(all, at)
	}
	return all, nil
}
