package store

import "github.com/micacloud/mica/controlplane/state/model"

// The table of the deleted resources that are still listed.
var (
	DeletedResources = Define("deleted_resources", byCountAndAge,
		func(r *model.DeletedResource) string { return r.ID }).Since(23)
	DeletedResourcesByAccount = byAccount(DeletedResources)
)
