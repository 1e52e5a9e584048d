package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of other sites.
var (
	Sites = Define("sites", byOperator, func(r *model.Site) string { return r.Name }).Since(26)

	// SitePairs are stored by Key(site, here).
	SitePairs        = Define("site_pairs", onePerResource, func(r *model.SitePair) string { return Key(r.Site, r.Here) }).Since(26)
	SitePairsBySite  = by(SitePairs, "site", func(r *model.SitePair) string { return r.Site })
	SitePairsByThere = by(SitePairs, "there", func(r *model.SitePair) string { return Key(r.Site, r.There) })
)
