package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of Secrets Manager.
var (
	// Secrets have an index "name" by Key(account, region, name), and "purge" by the end of the recovery window.
	Secrets = Define("secrets", func(r *model.Secret) string { return r.ID },
		unique("name", func(r *model.Secret) string { return Key(r.Account, r.Region, r.Name) }),
		by("purge", func(r *model.Secret) string {
			if r.Purge.IsZero() {
				return ""
			}
			return Due(r.Purge)
		})).Since(11)

	// SecretVersions are stored by Key(secret, version).
	SecretVersions = Define("secret_versions", func(r *model.SecretVersion) string { return Key(r.Secret, r.Version) },
		by("secret", func(r *model.SecretVersion) string { return r.Secret })).Since(11)
)
