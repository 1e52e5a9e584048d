package engine

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/objects"
)

// restoreNoncurrent adds a restored version behind a newer current one. It never replaces a version. The caller holds the
// key's lock.
func (f *folder) restoreNoncurrent(o object, staged, id string) error {
	id = cmp.Or(id, objects.NullVersion)
	if existing, err := o.find(id); existing != nil || err != nil {
		return err
	}
	return f.archive(o, &version{path: staged, id: id})
}
