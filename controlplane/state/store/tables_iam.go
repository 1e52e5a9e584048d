package store

import (
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of IAM, KMS and Secrets Manager.
var (
	// See IAMName for the keys of the indexes by name.
	Identities       = Define("identities", byQuota, func(r *model.Identity) string { return r.ID }).Since(2).Shown()
	IdentitiesByName = unique(Identities, "name",
		func(r *model.Identity) string { return IAMName(r.Account, r.Kind, r.Name) })
	IdentitiesByPolicy   = byEach(Identities, "policy", func(r *model.Identity) []string { return r.Attached })
	IdentitiesByGroup    = byEach(Identities, "group", func(r *model.Identity) []string { return r.Groups })
	IdentitiesByBoundary = by(Identities, "boundary", func(r *model.Identity) string { return r.Boundary })

	ManagedPolicies = Define("managed_policies", byQuota,
		func(r *model.ManagedPolicy) string { return r.ID }).Since(2)
	ManagedPoliciesByName = unique(ManagedPolicies, "name",
		func(r *model.ManagedPolicy) string { return IAMName(r.Account, "policy", r.Name) })

	InstanceProfiles = Define("instance_profiles", byQuota,
		func(r *model.InstanceProfile) string { return r.ID }).Since(2)
	InstanceProfilesByName = unique(InstanceProfiles, "name",
		func(r *model.InstanceProfile) string { return IAMName(r.Account, "instance-profile", r.Name) })
	InstanceProfilesByRole = by(InstanceProfiles, "role", func(r *model.InstanceProfile) string { return r.Role })

	// Logins are stored by Key(account, holder).
	Logins = Define("logins", byQuota, func(r *model.Login) string { return r.ID }).Since(2)

	MFADevices         = Define("mfa_devices", byQuota, func(r *model.MFADevice) string { return r.ID }).Since(2)
	MFADevicesByHolder = by(MFADevices, "holder", func(r *model.MFADevice) string {
		if r.Holder == "" {
			return ""
		}
		return Key(r.Account, r.Holder)
	})

	OIDCProviders = Define("oidc_providers", byQuota, func(r *model.OIDCProvider) string { return r.ID }).Since(2)

	SessionKeys = Define("session_keys", byOperator, func(r *model.SessionKey) string { return r.ID }).Since(2)

	ConsoleSessions = Define("console_sessions", byCountAndAge,
		func(r *model.ConsoleSession) string { return r.ID }).Since(3)
	ConsoleSessionsByUser = by(ConsoleSessions, "user",
		func(r *model.ConsoleSession) string { return Key(r.Account, r.User) })

	KMSKeys            = Define("kms_keys", byQuota, func(r *model.KMSKey) string { return r.ID }).Since(2)
	KMSKeysByOwner     = byOwner(KMSKeys)
	KMSKeysByBindsRoot = by(KMSKeys, "binds_root", func(r *model.KMSKey) string {
		if !r.BindsRoot {
			return ""
		}
		return BindsRoot
	})

	KMSAliases      = Define("kms_aliases", byQuota, func(r *model.KMSAlias) string { return r.ID }).Since(2)
	KMSAliasesByKey = by(KMSAliases, "key", func(r *model.KMSAlias) string { return r.Key })

	KMSGrants      = Define("kms_grants", byQuota, func(r *model.KMSGrant) string { return r.ID }).Since(2)
	KMSGrantsByKey = by(KMSGrants, "key", func(r *model.KMSGrant) string { return r.Key })

	// SecretsByPurge is ordered by the end of the recovery window.
	Secrets        = Define("secrets", byQuota, func(r *model.Secret) string { return r.ID }).Since(11).Shown()
	SecretsByName  = unique(Secrets, "name", func(r *model.Secret) string { return Key(r.Account, r.Region, r.Name) })
	SecretsByPurge = by(Secrets, "purge", func(r *model.Secret) string {
		if r.Purge.IsZero() {
			return ""
		}
		return Due(r.Purge)
	})

	SecretVersions = Define("secret_versions", byQuota,
		func(r *model.SecretVersion) string { return Key(r.Secret, r.Version) }).Since(11)
	SecretVersionsBySecret = by(SecretVersions, "secret", func(r *model.SecretVersion) string { return r.Secret })
)

// IAMName returns the key of an IAM resource in its table's index by name. Names that differ only in case have the same
// key. With an empty name, it returns the prefix of all keys of the kind.
func IAMName(account, kind, name string) string { return Key(account, kind, strings.ToLower(name)) }

// BindsRoot is the one key of the index "binds_root".
const BindsRoot = "yes"
