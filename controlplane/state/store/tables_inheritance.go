package store

import "github.com/micacloud/mica/controlplane/state/model"

// Inheritances has a row only for an instance that has something to pass on.
var Inheritances = Define("inheritances", func(r *model.Inheritance) string { return r.ID }).Since(14)
