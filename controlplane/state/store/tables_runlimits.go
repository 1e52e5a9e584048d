package store

import "github.com/micacloud/mica/controlplane/state/model"

// RunLimits has a row for each account whose instances the operator has limited. Its key is the account.
var RunLimits = Define("run_limits", func(r *model.RunLimit) string { return r.Account }).Since(12)

// runLimitTags lists an instance in the index "run_limit", under its account, while its tags may stop or terminate it.
func runLimitTags(i *model.Instance) string {
	if !i.HasRunLimitTags() {
		return ""
	}
	return i.Account
}
