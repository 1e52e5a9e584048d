package permissions

import (
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["config"] = func(w *world) {
		name, tags := new("fixture"), []*api.Tag{{Key: new("team"), Value: new("a")}}
		do[api.PutConfigurationRecorderResult](w, "config:PutConfigurationRecorder",
			&api.PutConfigurationRecorderRequest{ConfigurationRecorder: &api.ConfigurationRecorder{Name: name, RoleARN: &w.role}, Tags: tags})
		do[api.PutConfigRuleResult](w, "config:PutConfigRule", &api.PutConfigRuleRequest{Tags: tags, ConfigRule: &api.ConfigRule{
			ConfigRuleName: name, Source: &api.Source{Owner: new("AWS"), SourceIdentifier: new("EIP_ATTACHED")},
		}})
		rule := store.ConfigRules.Get(w.db.Stale(), store.Key(account, region, *name))
		w.set(map[string]string{"Name": *name, "ConfigRuleName": *name, "ResourceArn": rule.ARN()})
	}
}
