package store

import "github.com/micacloud/mica/controlplane/state/model"

// LANs are the owner's networks that guests can join.
var LANs = Define("lans", func(r *model.LAN) string { return r.ID },
	unique("name", func(r *model.LAN) string { return r.Name })).Since(10)
