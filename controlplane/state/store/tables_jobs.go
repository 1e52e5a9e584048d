package store

import "github.com/micacloud/mica/controlplane/state/model"

// Jobs that have not ended are in the index "active", by account, and in "lock", by the resources that they lock.
var Jobs = Define("jobs", func(r *model.Job) string { return r.ID },
	by("account", func(r *model.Job) string { return r.Account }),
	by("active", func(r *model.Job) string {
		if !r.Active() {
			return ""
		}
		return r.Account
	}),
	Index[*model.Job]{Name: "lock", Keys: func(r *model.Job) []string {
		if !r.Active() {
			return nil
		}
		return r.Locks
	}}).Since(13)
