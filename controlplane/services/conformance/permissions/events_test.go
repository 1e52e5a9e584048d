package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
)

func init() {
	fixtures["events"] = func(w *world) {
		const pattern = `{"source":["a"],"detail-type":["b"],"detail":{"service":["c"],"eventTypeCode":["d"],"userIdentity":{"principalId":["e"]}}}`
		rule := *do[events.PutRuleResponse](w, "events:PutRule", &events.PutRuleRequest{
			Name: new("all"), EventPattern: new(pattern), Tags: []*events.Tag{{Key: new("team"), Value: new("a")}},
		}).RuleArn
		w.set(map[string]string{"Name": "all", "Rule": "all", "ResourceARN": rule, "EventPattern": pattern})
	}
}
