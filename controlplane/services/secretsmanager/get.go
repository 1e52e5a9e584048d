package secretsmanager

import (
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func noValue(by, name string) error {
	return apierr.New("ResourceNotFoundException", "Secrets Manager can't find the specified secret value for %s: %s", by, name)
}

func (a *api) getValue(c *action.Call, in *sm.GetSecretValueRequest) (*sm.GetSecretValueResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	stage := ptr.Or(in.VersionStage, current)
	v := versionOf(c, s, ptr.Or(in.VersionId, s.Stages[stage]))
	switch {
	case v == nil && in.VersionId != nil:
		return nil, noValue("VersionId", *in.VersionId)
	case v == nil:
		return nil, noValue("staging label", stage)
	case in.VersionStage != nil && s.Stages[stage] != v.Version:
		return nil, apierr.New("InvalidRequestException", "The staging label %s is not attached to the version %s.", stage, v.Version)
	}

	// A version ID pins the value.
	if in.VersionId == nil {
		if err := a.useStage(c, s, stage); err != nil {
			return nil, err
		}
	}

	plain, err := a.decrypt(c, v)
	if err != nil {
		return nil, err
	}
	out := &sm.GetSecretValueResponse{ARN: &s.ID, Name: &s.Name, VersionId: &v.Version, VersionStages: stagesOf(s, v.Version), CreatedDate: &v.Created}
	if v.Binary {
		out.SecretBinary = plain
	} else {
		out.SecretString = new(string(plain))
	}
	return out, nil
}

// useStage limits background work to the rights of the user who has chosen the value of a label.
func (a *api) useStage(c *action.Call, s *model.Secret, stage string) error {
	if s.Account != c.Account {
		return a.env.UseInput(c, kit.EditFromOutside(s.Changed, s.Account, "the secret "+s.Name))
	}
	return a.env.UseInput(c, kit.PartOf(s.Edit, stage))
}

// batchGetValue authorizes GetSecretValue for each secret, and reports each failure in the response.
func (a *api) batchGetValue(c *action.Call, in *sm.BatchGetSecretValueRequest) (*sm.BatchGetSecretValueResponse, error) {
	wanted, next, err := batchIDs(c, in)
	if err != nil {
		return nil, err
	}
	out := &sm.BatchGetSecretValueResponse{SecretValues: []*sm.SecretValueEntry{}, Errors: []*sm.APIErrorType{}, NextToken: next}
	for _, id := range wanted {
		got, err := kit.Do[sm.GetSecretValueResponse](a.env, c, service+":GetSecretValue", &sm.GetSecretValueRequest{SecretId: &id})
		if e, ok := errors.AsType[*apierr.Error](err); ok {
			out.Errors = append(out.Errors, &sm.APIErrorType{SecretId: &id, ErrorCode: &sm.Service.Refusal(e).Code, Message: &e.Message})
			continue
		}
		if err != nil {
			return nil, err
		}
		out.SecretValues = append(out.SecretValues, (*sm.SecretValueEntry)(got))
	}
	return out, nil
}

func batchIDs(c *action.Call, in *sm.BatchGetSecretValueRequest) (wanted []string, next *string, err error) {
	switch {
	case (len(in.SecretIdList) > 0) == (len(in.Filters) > 0):
		return nil, nil, invalid("Specify either SecretIdList or Filters, but not both.")
	case len(in.Filters) > 0:
		rows, next, err := pageOfSecrets(c, 20, &sm.ListSecretsRequest{Filters: in.Filters, MaxResults: in.MaxResults, NextToken: in.NextToken})
		return kit.Map(rows, func(s *model.Secret) string { return s.ID }), next, err
	case in.MaxResults != nil || in.NextToken != nil:
		return nil, nil, invalid("MaxResults and NextToken can only be used with Filters.")
	}
	return in.SecretIdList, nil, nil
}
