package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/rbin"

func init() {
	fixtures["rbin"] = func(w *world) {
		rule := do[rbin.CreateRuleResponse](w, "rbin:CreateRule", &rbin.CreateRuleRequest{
			ResourceType: new("EBS_SNAPSHOT"), RetentionPeriod: &rbin.RetentionPeriod{RetentionPeriodValue: new(int64(7))},
			Tags: []*rbin.Tag{{Key: new("team"), Value: new("a")}},
		})
		w.set(map[string]string{"Identifier": *rule.Identifier, "ResourceArn": *rule.RuleArn})
	}
}
