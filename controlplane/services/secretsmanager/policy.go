package secretsmanager

import (
	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

const publicPolicy = `The policy allows the principal "*" without a condition that limits it to known accounts or networks.`

// policyOf implements kit.Service.ResourcePolicy.
func policyOf(c *action.Call, a arn.ARN) (owner, document string) {
	return a.Account, ptr.Val(store.Secrets.Get(c, a.String())).Policy
}

// readPolicy returns the stored form of a policy, and whether the policy is public.
func readPolicy(c *action.Call, document string) (bound string, public bool, err error) {
	const malformed = "MalformedPolicyDocumentException"
	parsed, err := policy.Parse(policy.Resource, document)
	if err != nil {
		return "", false, apierr.New(malformed, "The resource policy is not valid: %.500s", err.Error())
	}
	if bound, err = iam.BindPolicy(c, policy.Resource, document); err != nil {
		return "", false, apierr.New(malformed, "This resource policy contains an unsupported principal. %v does not exist.", err)
	}
	return bound, parsed.Public(), nil
}

func putPolicy(c *action.Call, in *sm.PutResourcePolicyRequest) (*sm.PutResourcePolicyResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	bound, public, err := readPolicy(c, *in.ResourcePolicy)
	if err != nil {
		return nil, err
	}
	if public && ptr.Val(in.BlockPublicPolicy) {
		return nil, apierr.New("PublicPolicyException", "%s Name the principals, or turn BlockPublicPolicy off.", publicPolicy)
	}
	s.Policy = bound
	return &sm.PutResourcePolicyResponse{ARN: &s.ID, Name: &s.Name}, save(c, s)
}

func getPolicy(c *action.Call, in *sm.GetResourcePolicyRequest) (*sm.GetResourcePolicyResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	return &sm.GetResourcePolicyResponse{ARN: &s.ID, Name: &s.Name, ResourcePolicy: optional(iam.ShowPolicy(c, policy.Resource, s.Policy))}, nil
}

// deletePolicy also works during the recovery window, because the policy may deny RestoreSecret.
func deletePolicy(c *action.Call, in *sm.DeleteResourcePolicyRequest) (*sm.DeleteResourcePolicyResponse, error) {
	s, err := find(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	s.Policy = ""
	return &sm.DeleteResourcePolicyResponse{ARN: &s.ID, Name: &s.Name}, save(c, s)
}

func validatePolicy(c *action.Call, in *sm.ValidateResourcePolicyRequest) (*sm.ValidateResourcePolicyResponse, error) {
	if in.SecretId != nil {
		if _, err := findActive(c, *in.SecretId); err != nil {
			return nil, err
		}
	}
	_, public, err := readPolicy(c, *in.ResourcePolicy)
	out := &sm.ValidateResourcePolicyResponse{PolicyValidationPassed: new(!public), ValidationErrors: []*sm.ValidationErrorsEntry{}}
	if public {
		out.ValidationErrors = append(out.ValidationErrors, &sm.ValidationErrorsEntry{CheckName: new("BlockPublicPolicy"), ErrorMessage: new(publicPolicy)})
	}
	return out, err
}
