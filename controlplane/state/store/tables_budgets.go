package store

import "github.com/micacloud/mica/controlplane/state/model"

// Budgets are stored by Key(account, name), and have an index "account".
var Budgets = Define("budgets", func(r *model.Budget) string { return Key(r.Account, r.Name) },
	by("account", func(r *model.Budget) string { return r.Account })).Since(12)
