package store

import "github.com/micacloud/mica/controlplane/state/model"

// Buckets are keyed by name, and have an index "account".
var Buckets = Define("buckets", func(r *model.Bucket) string { return r.Name },
	by("account", func(r *model.Bucket) string { return r.Account })).Since(11)
