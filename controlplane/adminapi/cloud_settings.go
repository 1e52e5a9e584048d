package adminapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathCloudSettings returns a list of CloudSetting on GET. The path of one setting continues with its name, and takes a
// CloudSettingChange on PUT.
const PathCloudSettings = "/v1/cloud-settings"

// CloudSetting is a setting of the whole cloud, with the value in force.
type CloudSetting struct {
	Name   string   `json:"name"`
	Value  string   `json:"value"`
	Values []string `json:"allowed_values"`
	About  string   `json:"description"`
}

// CloudSettingChange has a setting's new value.
type CloudSettingChange struct {
	Value string `json:"value"`
}

func cloudSettingOf(r store.Reader, option model.CloudOption) CloudSetting {
	return CloudSetting{Name: option.Name, Value: store.CloudSetting(r, option), Values: option.Values, About: option.About}
}

func cloudOptionNamed(name string) (model.CloudOption, error) {
	var names []string
	for _, option := range model.CloudOptions {
		if option.Name == name {
			return option, nil
		}
		names = append(names, option.Name)
	}

	return model.CloudOption{}, apierr.WithStatus(http.StatusNotFound, "NotFound",
		"no cloud setting is named %q; the settings are %s", apierr.Clip(name), strings.Join(names, ", "))
}

func (a *API) cloudSettings(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	var all []CloudSetting
	for _, option := range model.CloudOptions {
		all = append(all, cloudSettingOf(v, option))
	}
	return all, nil
}

func (a *API) cloudSetting(r *http.Request) (any, error) {
	option, err := cloudOptionNamed(r.PathValue("name"))
	if err != nil {
		return nil, err
	}
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	return cloudSettingOf(v, option), nil
}

func (a *API) setCloudSetting(r *http.Request, in CloudSettingChange) (any, error) {
	option, err := cloudOptionNamed(r.PathValue("name"))
	if err != nil {
		return nil, err
	}
	if !slices.Contains(option.Values, in.Value) {
		return nil, apierr.New("InvalidParameterValue", "invalid value %q for %s; use %s",
			apierr.Clip(in.Value), option.Name, strings.Join(option.Values, " or "))
	}

	err = a.DB.Update(r.Context(), store.Meta{Action: "SetCloudSetting", Actor: "operator"}, func(tx *store.Tx) error {
		// A server of an older release would let any access key of the operator change this setting.
		if option.Name == model.OptionMachineAccess.Name && !tx.Knows(schema.LinkSessions) {
			return store.ErrUpgrading
		}
		return store.CloudSettings.Put(tx, &model.CloudSetting{Name: option.Name, Value: in.Value})
	})
	if err != nil {
		return nil, err
	}

	return a.cloudSetting(r)
}
