package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of Inspector.
var (
	Inspectors = Define("inspectors", byQuota, func(r *model.Inspector) string { return Key(r.Account, r.Region) }).Since(22).Shown()

	AdvisoryFeeds = Define("advisory_feeds", byOperator, func(r *model.AdvisoryFeed) string { return r.Release }).Since(22)
	AdvisorySets  = Define("advisory_sets", byOperator, func(r *model.AdvisorySet) string { return Key(r.Release, r.Source) }).Since(22)
)

func init() {
	removeWithAccount(Automation, inTable(Inspectors))
}
