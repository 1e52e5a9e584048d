package store

import "github.com/micacloud/mica/controlplane/state/model"

// IdentityKeys has the keys for the identity of guests.
var IdentityKeys = Define("identity_keys", byOperator, func(r *model.IdentityKey) string { return r.ID }).Since(23)
