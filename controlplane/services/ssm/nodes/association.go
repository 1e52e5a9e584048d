package nodes

import (
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// shortestInterval is AWS's limit on an association's schedule.
const shortestInterval = 30 * time.Minute

func associationARN(a *model.SSMAssociation) string { return a.ARNOf("ssm", "association/"+a.ID) }

func associations(c *action.Call) iter.Seq[*model.SSMAssociation] {
	return store.SSMAssociationsByOwner.All(c, ownerKey(c.Owner()))
}

func findAssociation(c *action.Call, id string) (*model.SSMAssociation, error) {
	if a := store.SSMAssociations.Get(c, id); a != nil && a.Owned == c.Owner() {
		return a, nil
	}
	return nil, apierr.New("AssociationDoesNotExist", "The association does not exist.")
}

// namedAssociation finds an association by its ID, or else by the document and InstanceId with which it was created.
func namedAssociation(c *action.Call, id, doc, instance string) (*model.SSMAssociation, error) {
	if id == "" && instance != "" {
		for a := range associations(c) {
			if a.Document == documentName(c, doc) && slices.Contains(a.InstanceIDs, instance) {
				return a, nil
			}
		}
	}
	return findAssociation(c, id)
}

// nextRun returns when a schedule is next due, or the zero time if it is empty or has ended.
func nextRun(schedule string, after time.Time) (time.Time, error) {
	if schedule == "" {
		return time.Time{}, nil
	}
	parsed, err := cron.ParseSSM(schedule)
	if err != nil {
		return time.Time{}, apierr.New("InvalidSchedule", "The schedule is not valid: %v.", err)
	}
	return parsed.Next(after), nil
}

func checkSchedule(a *model.SSMAssociation, now time.Time) (first time.Time, err error) {
	if a.OnlyOnSchedule && !strings.HasPrefix(a.Schedule, "cron(") {
		return first, apierr.New("InvalidSchedule", "ApplyOnlyAtCronInterval needs a cron expression.")
	}
	first, err = nextRun(a.Schedule, now)
	for at, n := first, 0; !at.IsZero() && n < 4; n++ {
		next, _ := nextRun(a.Schedule, at)
		if !next.IsZero() && next.Sub(at) < shortestInterval {
			return first, apierr.New("InvalidSchedule", "An association can run at most every 30 minutes.")
		}
		at = next
	}
	return first, err
}

func (s *service) createAssociation(c *action.Call, in *ssm.CreateAssociationRequest) (*ssm.CreateAssociationResult, error) {
	if err := kit.CheckQuota(c, s.limits, &quotaAssociations, store.SSMAssociationsByOwner.Count(c, ownerKey(c.Owner()))); err != nil {
		return nil, err
	}
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	if other, _ := namedAssociation(c, "", *in.Name, ptr.Val(in.InstanceId)); other != nil {
		return nil, apierr.New("AssociationAlreadyExists", "The association %s has the same document and instance.", other.ID)
	}
	out, err := s.saveAssociation(c, &model.SSMAssociation{
		ID: ids.UUID(), Owned: c.Owner(), Created: c.Now(), Tags: tags, Permission: "ssm:CreateAssociation",
		Name: ptr.Val(in.AssociationName), Schedule: ptr.Val(in.ScheduleExpression), Severity: ptr.Val(in.ComplianceSeverity),
		OnlyOnSchedule: ptr.Val(in.ApplyOnlyAtCronInterval),
		RunRequest: model.RunRequest{
			Document: documentName(c, *in.Name), DocumentVersion: ptr.Or(in.DocumentVersion, "$DEFAULT"), Parameters: kit.Pack(in.Parameters),
			InstanceIDs: kit.Members(in, "InstanceId"), Targets: targetsOf(in.Targets),
			MaxConcurrency: ptr.Val(in.MaxConcurrency), MaxErrors: ptr.Val(in.MaxErrors),
		},
	})
	return &ssm.CreateAssociationResult{AssociationDescription: out}, err
}

// updateAssociation clears the optional members that the request omits, as AWS does. The document and targets stay.
func (s *service) updateAssociation(c *action.Call, in *ssm.UpdateAssociationRequest) (*ssm.UpdateAssociationResult, error) {
	was, err := findAssociation(c, *in.AssociationId)
	if err == nil {
		err = checkLatest(was, in.AssociationVersion)
	}
	if err != nil {
		return nil, err
	}
	a := *was
	a.Permission, a.Name, a.Severity = "ssm:UpdateAssociation", ptr.Val(in.AssociationName), ptr.Val(in.ComplianceSeverity)
	a.Schedule, a.OnlyOnSchedule = ptr.Val(in.ScheduleExpression), ptr.Val(in.ApplyOnlyAtCronInterval)
	a.Document, a.DocumentVersion = documentName(c, ptr.Or(in.Name, a.Document)), ptr.Or(in.DocumentVersion, "$DEFAULT")
	a.Parameters, a.MaxConcurrency, a.MaxErrors = kit.Pack(in.Parameters), ptr.Val(in.MaxConcurrency), ptr.Val(in.MaxErrors)
	if len(in.Targets) > 0 {
		a.InstanceIDs, a.Targets = nil, targetsOf(in.Targets)
	}
	out, err := s.saveAssociation(c, &a)
	return &ssm.UpdateAssociationResult{AssociationDescription: out}, err
}

func checkLatest(a *model.SSMAssociation, version *string) error {
	if v := ptr.Or(version, "$LATEST"); v != "$LATEST" && v != *decimal(a.Version) {
		return apierr.New("InvalidAssociationVersion", "Only the association's latest version, %d, is available.", a.Version)
	}
	return nil
}

// saveAssociation stores a new version, which acts for the caller.
func (s *service) saveAssociation(c *action.Call, a *model.SSMAssociation) (out *ssm.AssociationDescription, err error) {
	if a.Name != "" && !validName.MatchString(a.Name) {
		return nil, invalid("AssociationName must have 3 to 128 letters, digits and _.-")
	}
	if err := s.require(c, a.Permission, runResources(c, a.RunRequest)...); err != nil {
		return nil, err
	}
	if _, err := s.plan(c, a.RunRequest, ""); err != nil {
		return nil, err
	}
	if a.Due, err = checkSchedule(a, c.Now()); err != nil {
		return nil, err
	}
	if !a.OnlyOnSchedule {
		a.Due = c.Now()
	}
	if a.ActsFor, err = s.env.Delegate(c, "ssm.amazonaws.com", "", associationARN(a)); err != nil {
		return nil, err
	}
	a.Version, a.Updated, a.Problem = a.Version+1, c.Now(), ""
	if err := deleteResults(c.Tx, store.AssociationResultsByAssociation, a.ID); err != nil {
		return nil, err
	}
	return associationOf(c, a), store.SSMAssociations.Put(c.Tx, a)
}

func deleteResults(tx *store.Tx, index *store.Index[*model.AssociationResult], key string) (err error) {
	for r := range index.All(tx, key) {
		if err := store.AssociationResults.Delete(tx, r.ID); err != nil {
			return err
		}
	}
	return nil
}

func deleteAssociation(c *action.Call, in *ssm.DeleteAssociationRequest) (*ssm.DeleteAssociationResult, error) {
	a, err := namedAssociation(c, ptr.Val(in.AssociationId), ptr.Val(in.Name), ptr.Val(in.InstanceId))
	if err != nil {
		return nil, err
	}
	if err := deleteResults(c.Tx, store.AssociationResultsByAssociation, a.ID); err != nil {
		return nil, err
	}
	return nil, store.SSMAssociations.Delete(c.Tx, a.ID)
}

func startAssociationsOnce(c *action.Call, in *ssm.StartAssociationsOnceRequest) (*ssm.StartAssociationsOnceResult, error) {
	for _, id := range in.AssociationIds {
		a, err := findAssociation(c, id)
		if err != nil {
			return nil, err
		}
		next := *a
		next.Due = c.Now()
		if err := store.SSMAssociations.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	return nil, nil
}
