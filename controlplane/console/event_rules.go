package console

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// ruleWarnings answers with the warnings about EventBridge rules that never fire, by the rules' names. AWS's responses have no
// member for that. The patterns come from the API, so the user needs permission to list the rules.
func (c *Console) ruleWarnings(w http.ResponseWriter, r *http.Request) {
	rules, err := client.All(r.Context(), c.asUser(r, r.PathValue("region")), &events.ListRulesRequest{},
		func(page *events.ListRulesResponse) []*events.Rule { return page.Rules })
	if err != nil {
		refuse(w, err)
		return
	}

	warnings := map[string]string{}
	for _, rule := range rules {
		if warning := c.cfg.RuleWarning(ptr.Val(rule.EventPattern)); warning != "" {
			warnings[ptr.Val(rule.Name)] = warning
		}
	}
	answer(w, warnings)
}
