package store

import "github.com/micacloud/mica/controlplane/state/model"

var (
	// Classes are stored by name.
	Classes = Define("classes", func(r *model.Class) string { return r.Name }).Since(12)
	// ClassMembers are stored by account, and have the indexes "class" and "link".
	ClassMembers = Define("class_members", func(r *model.ClassMember) string { return r.Account },
		by("class", func(r *model.ClassMember) string { return r.Class }),
		unique("link", func(r *model.ClassMember) string { return r.LinkHash })).Since(12)
)
