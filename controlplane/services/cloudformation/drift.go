package cloudformation

import (
	"cmp"
	"context"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The drift statuses of resources and stacks.
const (
	notChecked   = "NOT_CHECKED"
	inSync       = "IN_SYNC"
	driftUnknown = "UNKNOWN"
)

// observation is the result of drift detection, which runs before the transaction, with the caller's permissions.
type observation struct {
	stack  *model.Stack
	drifts []*api.StackResourceDrift
}

func (s *Service) observeStack(ctx context.Context, in *api.DetectStackDriftInput) (any, error) {
	return s.observe(action.Of(ctx), *in.StackName, in.LogicalResourceIds)
}

func (s *Service) observeResource(ctx context.Context, in *api.DetectStackResourceDriftInput) (any, error) {
	return s.observe(action.Of(ctx), *in.StackName, []string{*in.LogicalResourceId})
}

func (s *Service) observe(c *action.Call, name string, only []string) (*observation, error) {
	stack, err := findStack(c, name)
	if err != nil {
		return nil, err
	}
	if stack.Status.Busy() {
		return nil, checkStatus(c, stack, "checked for drift")
	}
	if _, err := bodyOf(c, versionOf(c, stack.Version)); err != nil {
		return nil, err
	}

	var secrets template.Secrets
	err = withBudget(c, func(c *action.Call) (err error) {
		secrets, err = s.secretsOf(c, stack, bounded.BudgetOf(c))
		return err
	})
	if err != nil {
		return nil, err
	}

	o := &observation{stack: stack}
	for _, row := range resourcesIn(c, stack) {
		p := s.Providers[row.Type]
		if row.Current() && !uncreated(row) && p != nil && p.Readable() && (len(only) == 0 || slices.Contains(only, row.Logical)) {
			o.drifts = append(o.drifts, s.driftOfResource(c, stack, row, secrets))
		}
	}
	return o, checkLogicalIDs(c, stack, only)
}

// read returns a resource's expected and actual properties. The attempt has its secrets.
func (s *Service) read(c *action.Call, stack *model.Stack, row *model.StackResource) (a *attempt, expected, actual value.Map, err error) {
	fetched := map[string]provider.Fetched{}
	for {
		a, _ = s.open(c, stack, row) // properties with secrets are not compared
		a.Fetched = fetched
		if err = a.Attempt(func() { expected, actual = a.Observe() }); a.Need == nil {
			return a, expected, actual, err
		}
		result, err := a.Need.Run(new(*c))
		fetched[a.Need.Key] = provider.Fetched{Result: result, Err: err}
	}
}

func (s *Service) driftOfResource(c *action.Call, stack *model.Stack, row *model.StackResource, secrets template.Secrets) *api.StackResourceDrift {
	drift := &api.StackResourceDrift{
		StackId: &stack.ID, LogicalResourceId: &row.Logical, PhysicalResourceId: &row.Physical, ResourceType: &row.Type,
		StackResourceDriftStatus: new(inSync), Timestamp: new(c.Now()), PropertyDifferences: []*api.PropertyDifference{},
	}
	a, expected, actual, err := s.read(c, stack, row)
	if provider.IsMissing(err) {
		drift.StackResourceDriftStatus = new("DELETED")
		return drift
	} else if err != nil {
		drift.StackResourceDriftStatus, drift.DriftStatusReason = new(driftUnknown), new(clip(secrets.Mask(a.secrets.Mask(reasonOf(err)))))
		return drift
	}

	for _, name := range expected.Names() {
		path, defined := "/"+name, a.Definition.Properties[name]
		found := differences(path, expected[name], actual[name])
		switch {
		case template.HasReference(defined):
			expected[name], actual[name], found = template.Masked, template.Masked, nil
		case secrets.In(defined):
			if expected[name], actual[name] = template.Masked, template.Masked; found != nil {
				found = difference(path, template.Masked, template.Masked)
			}
		}
		drift.PropertyDifferences = append(drift.PropertyDifferences, found...)
	}
	drift.ExpectedProperties, drift.ActualProperties = new(value.JSON(expected)), new(value.JSON(actual))
	if len(drift.PropertyDifferences) > 0 {
		drift.StackResourceDriftStatus = new("MODIFIED")
	}
	return drift
}

// record stores an observation in the resources' rows, and returns their stack.
func (o *observation) record(c *action.Call) (*model.Stack, error) {
	stack, err := findStack(c, o.stack.ID)
	if err != nil || stack.Phase != o.stack.Phase {
		return nil, invalid("Another request has just changed the stack %s. Try again.", o.stack.Name)
	}
	for _, drift := range o.drifts {
		row := currentResource(c, stack, *drift.LogicalResourceId)
		row.DriftStatus, row.DriftTime, row.Drift = *drift.StackResourceDriftStatus, *drift.Timestamp, encode(value.Of(drift))
		err = cmp.Or(err, store.StackResources.Put(c.Tx, row))
	}
	return stack, err
}

func detectDrift(c *action.Call, _ *api.DetectStackDriftInput) (*api.DetectStackDriftOutput, error) {
	o := c.Prepared.(*observation)
	stack, err := o.record(c)
	if err != nil {
		return nil, err
	}
	stack.Drift = model.StackDrift{ID: ids.UUID(), Time: c.Now()}
	for _, drift := range o.drifts {
		if drift.DriftStatusReason != nil {
			stack.Drift.Failure = "Cannot read " + *drift.LogicalResourceId + ": " + *drift.DriftStatusReason
		} else if *drift.StackResourceDriftStatus != inSync {
			stack.Drift.Drifted++
		}
	}
	return &api.DetectStackDriftOutput{StackDriftDetectionId: &stack.Drift.ID}, store.Stacks.Put(c.Tx, stack)
}

func detectResourceDrift(c *action.Call, in *api.DetectStackResourceDriftInput) (*api.DetectStackResourceDriftOutput, error) {
	o := c.Prepared.(*observation)
	if len(o.drifts) == 0 {
		return nil, invalid("Drift detection is not supported for the resource %s.", *in.LogicalResourceId)
	}
	_, err := o.record(c)
	return &api.DetectStackResourceDriftOutput{StackResourceDrift: o.drifts[0]}, err
}

func driftOf(stack *model.Stack) string {
	switch d := stack.Drift; {
	case d.ID == "":
		return notChecked
	case d.Drifted > 0:
		return "DRIFTED"
	case d.Failure != "":
		return driftUnknown
	}
	return inSync
}

func describeDetection(c *action.Call, in *api.DescribeStackDriftDetectionStatusInput) (*api.DescribeStackDriftDetectionStatusOutput, error) {
	for stack := range store.StacksByName.Prefix(c, nameKey(c.Owner(), "")) {
		d, status := stack.Drift, "DETECTION_COMPLETE"
		if d.ID != *in.StackDriftDetectionId {
			continue
		}
		if d.Failure != "" {
			status = "DETECTION_FAILED"
		}
		return &api.DescribeStackDriftDetectionStatusOutput{
			StackId: &stack.ID, StackDriftDetectionId: &d.ID, StackDriftStatus: new(driftOf(stack)), Timestamp: &d.Time,
			DetectionStatus: &status, DetectionStatusReason: ptr.NonZero(d.Failure), DriftedStackResourceCount: new(int64(d.Drifted)),
		}, nil
	}
	return nil, invalid("The drift detection %s does not exist. A stack keeps only its latest one.", *in.StackDriftDetectionId)
}

func describeDrifts(c *action.Call, in *api.DescribeStackResourceDriftsInput) (*api.DescribeStackResourceDriftsOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	wanted := in.StackResourceDriftStatusFilters
	page, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.StackResource]{
		Name: "DescribeStackResourceDrifts", Rows: store.StackResources.Prefix(c, keyIn(stack, "")), Key: store.StackResources.KeyOf,
		Match: func(row *model.StackResource) bool {
			return row.Current() && row.DriftStatus != "" && (len(wanted) == 0 || slices.Contains(wanted, row.DriftStatus))
		},
	})
	return &api.DescribeStackResourceDriftsOutput{NextToken: next, StackResourceDrifts: kit.Map(page,
		func(row *model.StackResource) *api.StackResourceDrift {
			return new(decode[api.StackResourceDrift](row.Drift))
		})}, err
}
