package store

import "github.com/micacloud/mica/controlplane/state/model"

// CloudSettings has the values that are stored for model.CloudOptions.
var CloudSettings = Define("cloud_settings", byOperator, func(r *model.CloudSetting) string { return r.Name }).Since(23)

// CloudSetting returns the value of an option that is in force.
func CloudSetting(r Reader, option model.CloudOption) string {
	if s := CloudSettings.Get(r, option.Name); s != nil {
		return s.Value
	}
	return option.Values[0]
}
