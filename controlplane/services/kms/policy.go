package kms

import (
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// policyName is the name of a key's only policy.
const policyName = "default"

// maxPolicy is how many bytes a policy may have.
const maxPolicy = 32 << 10

// setPolicy checks a policy and gives it to a key, which the caller then stores.
func setPolicy(c *action.Call, k *model.KMSKey, document string, bypassLockoutCheck *bool) (err error) {
	const malformed = "MalformedPolicyDocumentException"
	if len(document) > maxPolicy {
		return apierr.New("LimitExceededException", "The policy is %d bytes long. The maximum is %d.", len(document), maxPolicy)
	}
	k.Policy, err = iam.BindPolicy(c, policy.Resource, document)
	if _, syntax := errors.AsType[*policy.SyntaxError](err); syntax {
		return apierr.New(malformed, "The policy is not valid: %s", apierr.Clip(err.Error()))
	}
	if err != nil {
		return apierr.New(malformed, "Policy contains a statement with one or more invalid principals. Invalid principal in policy: %v", err)
	}
	k.BindsRoot = k.Policy != envelope.DefaultPolicy(k.Account)
	if ptr.Val(bypassLockoutCheck) {
		return nil
	}
	ok, err := iam.MayPutKeyPolicy(c, k)
	if err == nil && !ok {
		return apierr.New(malformed, "The new key policy will not allow you to update the key policy in the future. "+
			"Allow yourself kms:PutKeyPolicy, or set BypassPolicyLockoutSafetyCheck.")
	}
	return err
}

func checkPolicyName(name *string) error {
	if name != nil && *name != policyName {
		return apierr.New("NotFoundException", "No such policy exists. The only valid policy name is %s.", policyName)
	}
	return nil
}

func (a *API) putKeyPolicy(c *action.Call, in *kms.PutKeyPolicyRequest) (*kms.PutKeyPolicyResult, error) {
	if err := checkPolicyName(in.PolicyName); err != nil {
		return nil, err
	}
	return nil, edit(c, in.KeyId, func(k *model.KMSKey) error {
		return setPolicy(c, k, ptr.Val(in.Policy), in.BypassPolicyLockoutSafetyCheck)
	})
}

func (a *API) getKeyPolicy(c *action.Call, in *kms.GetKeyPolicyRequest) (*kms.GetKeyPolicyResponse, error) {
	if err := checkPolicyName(in.PolicyName); err != nil {
		return nil, err
	}
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	return &kms.GetKeyPolicyResponse{Policy: new(iam.ShowPolicy(c, policy.Resource, k.Policy)), PolicyName: new(policyName)}, nil
}

func (a *API) listKeyPolicies(c *action.Call, in *kms.ListKeyPoliciesRequest) (*kms.ListKeyPoliciesResponse, error) {
	if _, err := key(c, in.KeyId); err != nil {
		return nil, err
	}
	return &kms.ListKeyPoliciesResponse{PolicyNames: []string{policyName}, Truncated: new(false)}, nil
}
