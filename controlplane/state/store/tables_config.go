package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of AWS Config.
var (
	Recorders = Define("recorders", byQuota, func(r *model.Recorder) string { return Key(r.Account, r.Region) }).Since(22)

	ConfigRules = Define("config_rules", byQuota, func(r *model.ConfigRule) string { return Key(r.Account, r.Region, r.Name) }).Since(22)

	ConfigResources = Define("config_resources", perResource,
		func(r *model.ConfigResource) string { return Key(r.Account, r.Region, r.Type, r.ID) }).Since(22)
)
