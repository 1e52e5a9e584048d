package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/dlm"

func init() {
	exempt["dlm"] = map[string]string{"* PolicyDetails.Actions.*.CmkArn": "event-based policies are refused, so the key is never used"}
	fixtures["dlm"] = func(w *world) {
		id := *do[dlm.CreateLifecyclePolicyResponse](w, "dlm:CreateLifecyclePolicy", &dlm.CreateLifecyclePolicyRequest{
			ExecutionRoleArn: &w.role, Description: new("all"), State: new("ENABLED"), DefaultPolicy: new("VOLUME"), Tags: map[string]string{"team": "a"},
		}).PolicyId
		w.set(map[string]string{"PolicyId": id, "ResourceArn": "arn:aws:dlm:" + region + ":" + account + ":policy/" + id})
	}
}
