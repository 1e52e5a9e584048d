// Package writes has three faults for TestNoWriteFollowsACheckInCmpOr, and two calls that are right.
package writes

import (
	"cmp"
	"os"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func check() error { return nil }

func save(tx *store.Tx) error { return store.Hosts.Put(tx, new(model.Host)) }

func examples(tx *store.Tx) []error {
	return []error{
		cmp.Or(check(), store.Hosts.Delete(tx, "host")),
		cmp.Or(check(), save(tx)),
		cmp.Or(check(), os.WriteFile("file", nil, 0o600)),

		cmp.Or(check(), check()),
		cmp.Or(save(tx), check()),
	}
}
