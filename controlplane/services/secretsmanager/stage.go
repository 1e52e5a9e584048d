package secretsmanager

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The staging labels that have a meaning.
const (
	current  = "AWSCURRENT"
	previous = "AWSPREVIOUS"
	pending  = "AWSPENDING"
)

// maxStages is AWS's limit for the labels of all versions of a secret.
const maxStages = 20

// stagesOf returns a version's labels in order, or nil.
func stagesOf(s *model.Secret, version string) (stages []string) {
	for stage, holder := range s.Stages {
		if holder == version {
			stages = append(stages, stage)
		}
	}
	slices.Sort(stages)
	return stages
}

// moveStage gives a label to a version. The version that loses AWSCURRENT gets AWSPREVIOUS.
func moveStage(c *action.Call, s *model.Secret, stage, version string) error {
	edit, err := editOf(c, s)
	if err != nil {
		return err
	}

	if was := s.Stages[stage]; stage == current && was != "" && was != version {
		s.Stages[previous] = was
		s.Edit = kit.WithPart(s.Edit, previous, kit.PartOf(s.Edit, current), edit)
	}

	s.Stages[stage] = version
	s.Edit = kit.WithPart(s.Edit, stage, edit)
	if len(s.Stages) > maxStages {
		return apierr.New("LimitExceededException", "A secret can have at most %d staging labels. Remove a label first.", maxStages)
	}
	return nil
}

// editOf returns the record of the caller's change to a secret.
func editOf(c *action.Call, s *model.Secret) (model.Edit, error) {
	input := "the secret " + s.Name
	if c.Account != s.Account {
		return kit.EditFromOutside(c.Now(), c.Account, input), nil
	}
	return kit.EditBy(c, input)
}

func updateStage(c *action.Call, in *sm.UpdateSecretVersionStageRequest) (*sm.UpdateSecretVersionStageResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	stage, from, to := *in.VersionStage, ptr.Val(in.RemoveFromVersionId), ptr.Val(in.MoveToVersionId)
	switch holder := s.Stages[stage]; {
	case from == "" && to == "":
		err = invalid("Specify MoveToVersionId, RemoveFromVersionId or both.")
	case from != "" && from != holder:
		err = invalid("The staging label %s is not attached to the version %s.", stage, from)
	case from == "" && holder != "" && holder != to:
		err = invalid("The staging label %s is attached to the version %s. To move it, specify that version in RemoveFromVersionId.", stage, holder)
	case to == "" && stage == current:
		err = invalid("The staging label %s cannot be removed. You can only move it to another version.", current)
	case to == "":
		delete(s.Stages, stage)
		s.Edit = kit.WithPart(s.Edit, stage)
	case versionOf(c, s, to) == nil:
		err = noValue("VersionId", to)
	default:
		err = moveStage(c, s, stage, to)
	}
	if err != nil {
		return nil, err
	}
	return &sm.UpdateSecretVersionStageResponse{ARN: &s.ID, Name: &s.Name}, save(c, s)
}
