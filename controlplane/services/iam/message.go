package iam

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// items is how DecodeAuthorizationMessage writes lists.
type items[T any] struct {
	Items []T `json:"items"`
}

// condition is a condition key with its values.
type condition struct {
	Key    string       `json:"key"`
	Values items[value] `json:"values"`
}

type value struct {
	Value string `json:"value"`
}

// statement is a policy statement that contributed to a denial.
type statement struct {
	ID     string `json:"statementId"`
	Effect string `json:"effect"`
	Policy string `json:"policy"`
}

// explained returns the details of a denial in the format of STS's documentation.
func explained(who *caller, r wire.Resource, ctx policy.Context, d policy.Decision) []byte {
	var out struct {
		Allowed      bool             `json:"allowed"`
		ExplicitDeny bool             `json:"explicitDeny"`
		Matched      items[statement] `json:"matchedStatements"`
		Failures     items[value]     `json:"failures"`
		Context      struct {
			Principal struct {
				ID   string `json:"id"`
				Name string `json:"name"`
				ARN  string `json:"arn"`
			} `json:"principal"`
			Action     string           `json:"action"`
			Resource   string           `json:"resource"`
			Conditions items[condition] `json:"conditions"`
		} `json:"context"`
	}
	out.ExplicitDeny = d.Effect == policy.ExplicitDeny
	out.Matched.Items = kit.Map(d.By, func(m policy.Match) statement { return statement{m.Statement.Sid, "DENY", m.Policy} })
	out.Failures.Items = []value{}
	if d.Missing != "" {
		out.Failures.Items = append(out.Failures.Items, value{d.String()})
	}
	p := &out.Context.Principal
	p.ID, p.Name, p.ARN = who.Principal.ID, who.Principal.Name, who.SessionARN()
	out.Context.Action, out.Context.Resource = r.Action, r.ARN
	for _, key := range slices.Sorted(maps.Keys(ctx)) {
		c := condition{Key: key}
		for _, v := range ctx[key] {
			c.Values.Items = append(c.Values.Items, value{v})
		}
		out.Context.Conditions.Items = append(out.Context.Conditions.Items, c)
	}
	b, _ := json.Marshal(out) // strings always encode
	return b
}
