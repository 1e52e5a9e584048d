package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of AWS Config.
var (
	Recorders = Define("recorders", byQuota, func(r *model.Recorder) string { return Key(r.Account, r.Region) }).Since(22).Shown()

	ConfigRules = Define("config_rules", byQuota, func(r *model.ConfigRule) string { return Key(r.Account, r.Region, r.Name) }).Since(22).Shown()

	ConfigResources = Define("config_resources", perResource,
		func(r *model.ConfigResource) string { return Key(r.Account, r.Region, r.Type, r.ID) }).Since(22).Shown()
)

func init() {
	removeWithAccount(Observers,
		inTable(Recorders).listedAs("Config recorders"),
		inTable(ConfigRules).listedAs("Config rules"),
		inTable(ConfigResources),
	)
}
