package awsbackup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxSelections = 20
	maxCriteria   = 64 << 10 // bytes
	maxPatterns   = 30       // conditions, and ARNs with a wildcard
	tagPrefix     = "aws:ResourceTag/"
)

var backedUpARN = lazy.Regexp(`^(\*|arn:aws:(\*|(ec2|elasticfilesystem):.{1,200}))$`)

func checkCriteria(in *api.BackupSelection) error {
	if len(kit.Pack(in)) > maxCriteria {
		return invalid("A selection can have at most %d KiB.", maxCriteria>>10)
	}
	x := ptr.Val(in.Conditions)
	conditions := slices.Concat(x.StringEquals, x.StringNotEquals, x.StringLike, x.StringNotLike)
	for _, condition := range conditions {
		if !strings.HasPrefix(ptr.Val(condition.ConditionKey), tagPrefix) || len(ptr.Val(condition.ConditionValue)) > 4*kit.MaxTagValue {
			return invalid("A condition needs a key such as %sbackup, and a value that a tag can have.", tagPrefix)
		}
	}
	for _, name := range in.Resources {
		if !backedUpARN.MatchString(name) {
			return invalid("'%s' cannot be backed up. Specify the ARNs of instances, volumes or EFS file systems.", apierr.Clip(name))
		}
	}

	patterns := slices.DeleteFunc(slices.Concat(in.Resources, in.NotResources), func(name string) bool { return !strings.Contains(name, "*") })
	switch tests := len(conditions) + len(in.ListOfTags); {
	case tests+len(in.Resources) == 0:
		return invalid("A selection needs Resources, ListOfTags or Conditions.")
	case tests+len(patterns) > maxPatterns:
		return invalid("A selection can have at most %d tags, conditions and ARNs with wildcards.", maxPatterns)
	}
	return checkName(*in.SelectionName)
}

func like(pattern, text string) bool {
	return pattern == text || (strings.Contains(pattern, "*") && wire.Matches([]string{pattern}, text))
}

// selects applies AWS's rule: a resource must be in Resources or ListOfTags, meet all Conditions, and not be in NotResources.
// Resources may also name a volume that the resource has replaced.
func selects(in *api.BackupSelection, x *resource) bool {
	names := func(pattern string) bool { return like(pattern, x.arn) }
	namesOrNamed := func(pattern string) bool { return names(pattern) || slices.Contains(x.replaced, pattern) }
	tagIs := func(key, want *string, wildcards bool) bool {
		have, ok := x.tags[strings.TrimPrefix(strings.TrimPrefix(*key, tagPrefix), "ec2:ResourceTag/")]
		return ok && (have == ptr.Val(want) || (wildcards && like(ptr.Val(want), have)))
	}
	all := func(list []*api.ConditionParameter, wildcards, want bool) bool {
		return !slices.ContainsFunc(list, func(p *api.ConditionParameter) bool {
			return tagIs(p.ConditionKey, p.ConditionValue, wildcards) != want
		})
	}

	listed := len(in.Resources)+len(in.ListOfTags) == 0 || slices.ContainsFunc(in.Resources, namesOrNamed) ||
		slices.ContainsFunc(in.ListOfTags, func(t *api.Condition) bool { return tagIs(t.ConditionKey, t.ConditionValue, false) })
	c := ptr.Val(in.Conditions)
	return listed && !slices.ContainsFunc(in.NotResources, names) &&
		all(c.StringEquals, false, true) && all(c.StringNotEquals, false, false) && all(c.StringLike, true, true) && all(c.StringNotLike, true, false)
}

// assignment is a resource with the role of the first selection that has it.
type assignment struct {
	*resource
	role    string
	actsFor model.Delegation
}

// selected returns a plan's resources, and the ARNs in its selections that name no resource. It omits volumes that are
// already included in their instance's backup.
func selected(r store.Reader, p *model.VaultPlan) (out []assignment, missing []string) {
	return assign(resourcesOf(r, p.Owned), slices.Collect(store.VaultSelectionsByPlan.All(r, p.ID)))
}

// assign implements selected. The instances must come before the volumes.
func assign(resources []*resource, selections []*model.VaultSelection) (out []assignment, missing []string) {
	taken, known := map[string]bool{}, map[string]bool{}
	criteria := kit.Map(selections, criteriaOf)
	for _, x := range resources {
		known[x.arn] = true
		for _, name := range x.replaced {
			known[name] = true
		}

		n := slices.IndexFunc(criteria, func(in *api.BackupSelection) bool { return selects(in, x) })
		if n >= 0 && (x.kind != typeVolume || !taken[x.volume.Instance]) {
			out, taken[x.id] = append(out, assignment{x, *criteria[n].IamRoleArn, selections[n].ActsFor}), x.volume != nil
		}
	}

	for _, in := range criteria {
		for _, name := range in.Resources {
			if !known[name] && !strings.Contains(name, "*") {
				missing, known[name] = append(missing, name), true
			}
		}
	}
	return out, missing
}

func criteriaOf(x *model.VaultSelection) *api.BackupSelection {
	return kit.Unpack[api.BackupSelection](x.Criteria)
}

func (s *service) createSelection(c *action.Call, in *api.CreateBackupSelectionInput) (*api.CreateBackupSelectionOutput, error) {
	p, err := findPlan(c, *in.BackupPlanId)
	if err = cmp.Or(err, checkCriteria(in.BackupSelection)); err != nil {
		return nil, err
	}
	if store.VaultSelectionsByPlan.Count(c, p.ID) >= maxSelections {
		return nil, apierr.New(overLimit, "A plan can have at most %d selections.", maxSelections)
	}

	x := &model.VaultSelection{ID: ids.UUID(), Owned: p.Owned, Plan: p.ID, Criteria: kit.Pack(in.BackupSelection), Created: c.Now()}
	if x.ActsFor, err = s.env.Delegate(c, principal, *in.BackupSelection.IamRoleArn, vaultARN(p.Owned, p.Rules[0].Vault)); err != nil {
		return nil, err
	}
	return &api.CreateBackupSelectionOutput{SelectionId: &x.ID, BackupPlanId: &p.ID, CreationDate: &x.Created}, store.VaultSelections.Put(c.Tx, x)
}

func findSelection(c *action.Call, plan, id string) (*model.VaultSelection, error) {
	if x := store.VaultSelections.Get(c, id); x != nil && x.Owned == c.Owner() && x.Plan == plan {
		return x, nil
	}
	return nil, notFound("backup selection", id)
}

func getSelection(c *action.Call, in *api.GetBackupSelectionInput) (*api.GetBackupSelectionOutput, error) {
	x, err := findSelection(c, *in.BackupPlanId, *in.SelectionId)
	if err != nil {
		return nil, err
	}
	return &api.GetBackupSelectionOutput{BackupSelection: criteriaOf(x), SelectionId: &x.ID, BackupPlanId: &x.Plan, CreationDate: &x.Created}, nil
}

func listSelections(c *action.Call, in *api.ListBackupSelectionsInput) (*api.ListBackupSelectionsOutput, error) {
	p, err := findPlan(c, *in.BackupPlanId)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.VaultSelection]{
		Name: "ListBackupSelections", Rows: store.VaultSelectionsByPlan.All(c, p.ID), Key: store.VaultSelections.KeyOf,
	})

	list := kit.Map(rows, func(x *model.VaultSelection) *api.BackupSelectionsListMember {
		out := kit.Unpack[api.BackupSelectionsListMember](x.Criteria)
		out.SelectionId, out.BackupPlanId, out.CreationDate = &x.ID, &x.Plan, &x.Created
		return out
	})
	return &api.ListBackupSelectionsOutput{BackupSelectionsList: list, NextToken: next}, err
}

func deleteSelection(c *action.Call, in *api.DeleteBackupSelectionInput) (*api.DeleteBackupSelectionResult, error) {
	x, err := findSelection(c, *in.BackupPlanId, *in.SelectionId)
	if err != nil {
		return nil, err
	}
	return nil, store.VaultSelections.Delete(c.Tx, x.ID)
}
