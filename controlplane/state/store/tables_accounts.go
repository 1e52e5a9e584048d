package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of accounts, their quotas, and classes.
var (
	Accounts        = Define("accounts", byOperator, func(r *model.Account) string { return r.ID })
	AccountsByAlias = unique(Accounts, "alias", func(r *model.Account) string { return r.Alias })

	AccessKeys          = Define("access_keys", byQuota, func(r *model.AccessKey) string { return r.ID })
	AccessKeysByAccount = by(AccessKeys, "account", func(r *model.AccessKey) string { return r.Account })

	ClientTokens           = Define("client_tokens", byQuota, func(r *model.ClientToken) string { return r.ID })
	ClientTokensByResource = by(ClientTokens, "resource", func(r *model.ClientToken) string { return r.Resource })

	// Quotas are stored by Key(account, region, name).
	Quotas = Define("quotas", byQuota, func(r *model.Quota) string { return r.ID }).Since(2)

	QuotaRequests = Define("quota_requests", byCountAndAge,
		func(r *model.QuotaRequest) string { return r.ID }).Since(2)
	QuotaRequestsByQuota = by(QuotaRequests, "quota",
		func(r *model.QuotaRequest) string { return Key(r.Account, r.Region, r.Name) })

	// RunLimits has a row for each account whose instances the operator has limited.
	RunLimits = Define("run_limits", byOperator, func(r *model.RunLimit) string { return r.Account }).Since(12)

	Classes = Define("classes", byOperator, func(r *model.Class) string { return r.Name }).Since(12)

	ClassMembers = Define("class_members", byOperator,
		func(r *model.ClassMember) string { return r.Account }).Since(12)
	ClassMembersByClass = by(ClassMembers, "class", func(r *model.ClassMember) string { return r.Class })
	ClassMembersByLink  = unique(ClassMembers, "link", func(r *model.ClassMember) string { return r.LinkHash })

	AccountLinks       = Define("account_links", byOperator, func(r *model.AccountLink) string { return r.Account }).Since(25)
	AccountLinksByHash = unique(AccountLinks, "hash", func(r *model.AccountLink) string { return r.Hash })

	SingleSignOn = Define("single_sign_on", byOperator, func(r *model.SingleSignOn) string { return r.ID }).Since(20)

	// CourseSteps has the progress of each account in the course. Resetting an account keeps these rows.
	CourseSteps = Define("course_steps", byQuota,
		func(r *model.CourseStep) string { return Key(r.Account, r.Step) }).Since(12)
	CourseStepsByAccount = by(CourseSteps, "account", func(r *model.CourseStep) string { return r.Account })

	// Only jobs that have not ended are in JobsByActive and JobsByLock.
	Jobs          = Define("jobs", byQuota, func(r *model.Job) string { return r.ID }).Since(13)
	JobsByAccount = byAccount(Jobs)
	JobsByEnded   = by(Jobs, "ended", func(r *model.Job) string { return endedKey(r.Owned, r.Ended) })
	JobsByActive  = by(Jobs, "active", func(r *model.Job) string {
		if !r.Active() {
			return ""
		}
		return r.Account
	})
	JobsByLock = byEach(Jobs, "lock", func(r *model.Job) []string {
		if !r.Active() {
			return nil
		}
		return r.Locks
	})
)
