package cloudformation

import (
	"context"
	"errors"
	"slices"
	"strings"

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
	modified     = "MODIFIED"
	driftDeleted = "DELETED"
)

// maxObserved limits the resources that one request reads, including those of nested stacks.
const maxObserved = 5 * template.MaxResources

// observation is the result of drift detection, which runs before the transaction, with the caller's permissions.
type observation struct {
	stack  *model.Stack
	drifts []*api.StackResourceDrift
}

func (s *Service) observeStack(ctx context.Context, in *api.DetectStackDriftInput) (any, error) {
	return s.observer(action.Of(ctx)).observe(*in.StackName, in.LogicalResourceIds)
}

func (s *Service) observeResource(ctx context.Context, in *api.DetectStackResourceDriftInput) (any, error) {
	return s.observer(action.Of(ctx)).observe(*in.StackName, []string{*in.LogicalResourceId})
}

// observer reads the resources of a stack and of its nested stacks for one request.
type observer struct {
	*Service
	c     *action.Call
	peers map[string][]provider.Record
	count int // of the resources so far
}

func (s *Service) observer(c *action.Call) *observer {
	return &observer{Service: s, c: c, peers: map[string][]provider.Record{}}
}

// isObservable reports whether drift detection has a result for a resource. A type without a Read, such as a wait condition,
// has no state that could drift.
func (s *Service) isObservable(row *model.StackResource) bool {
	p := s.Providers[row.Type]
	return row.Current() && !uncreated(row) && (p == nil || p.Readable())
}

func (o *observer) observe(name string, only []string) (*observation, error) {
	stack, err := findStack(o.c, name)
	if err != nil {
		return nil, err
	}
	if stack.Status.Busy() {
		return nil, checkStatus(o.c, stack, "checked for drift")
	}
	if _, err := bodyOf(o.c, versionOf(o.c, stack.Version)); err != nil {
		return nil, err
	}

	var secrets template.Secrets
	err = withBudget(o.c, func(c *action.Call) (err error) {
		secrets, err = o.secretsOf(c, stack, bounded.BudgetOf(c))
		return err
	})
	if err != nil {
		return nil, err
	}

	rows := slices.DeleteFunc(resourcesIn(o.c, stack), func(row *model.StackResource) bool {
		return !o.isObservable(row) || (len(only) > 0 && !slices.Contains(only, row.Logical))
	})
	o.count += len(rows)
	if o.count > maxObserved {
		return nil, invalid("One detection reads at most %d resources. Check this stack separately.", maxObserved)
	}

	found := &observation{stack: stack}
	for _, row := range rows {
		found.drifts = append(found.drifts, o.driftOfResource(stack, row, secrets))
	}
	return found, checkLogicalIDs(o.c, stack, only)
}

// read returns a resource's expected and actual properties. The attempt has its secrets, and what it could not compare.
func (o *observer) read(stack *model.Stack, row *model.StackResource) (a *attempt, expected, actual value.Map, err error) {
	fetched := map[string]provider.Fetched{}
	for {
		var unresolved error
		a, unresolved = o.open(o.c, stack, row)
		a.Fetched, a.Peers = fetched, o.peers

		err = a.Attempt(func() { expected, actual = a.Observe() })
		if a.Need != nil {
			result, err := a.Need.Run(new(*o.c))
			fetched[a.Need.Key] = provider.Fetched{Result: result, Err: err}
			continue
		}
		if unresolved == nil {
			return a, expected, actual, err
		}

		// The failed reference may be what names the resource, so an error does not show that the resource is gone.
		reason := "a secret cannot be read: " + reasonOf(unresolved)
		if err != nil {
			return a, nil, nil, errors.New(reason)
		}
		for _, name := range expected.Names() {
			if template.HasReference(expected[name]) {
				a.Uncompared[name], actual[name] = reason, expected[name]
			}
		}
		return a, expected, actual, nil
	}
}

func (o *observer) driftOfResource(stack *model.Stack, row *model.StackResource, secrets template.Secrets) *api.StackResourceDrift {
	drift := &api.StackResourceDrift{
		StackId: &stack.ID, LogicalResourceId: &row.Logical, PhysicalResourceId: &row.Physical, ResourceType: &row.Type,
		StackResourceDriftStatus: new(driftUnknown), Timestamp: new(o.c.Now()), PropertyDifferences: []*api.PropertyDifference{},
	}
	if o.Providers[row.Type] == nil || store.Closed(row.Record) {
		drift.DriftStatusReason = new("This server does not know the resource's type, or lacks the key of its record.")
		return drift
	}

	a, expected, actual, err := o.read(stack, row)
	var reasons []string
	switch {
	case provider.IsMissing(err):
		drift.StackResourceDriftStatus = new(driftDeleted)
		return drift
	case err != nil:
		reasons = []string{reasonOf(err)}
	case row.Type == stackType:
		a.secrets = secretArguments(versionOf(o.c, store.Stacks.Get(o.c, row.Physical).Version))
		reasons = slices.Concat(compareAll(drift, a, expected, actual, secrets), o.compareChild(drift, row))
	default:
		reasons = compareAll(drift, a, expected, actual, secrets)
	}

	if len(reasons) > 0 {
		drift.DriftStatusReason = new(clip(secrets.Mask(a.secrets.Mask(strings.Join(reasons, " ")))))
	}
	switch {
	case len(drift.PropertyDifferences) > 0:
		drift.StackResourceDriftStatus = new(modified)
	case len(reasons) == 0:
		drift.StackResourceDriftStatus = new(inSync)
	}
	return drift
}

// compareAll adds a resource's properties and their differences to its result. It returns a sentence for each thing that it
// could not compare.
func compareAll(drift *api.StackResourceDrift, a *attempt, expected, actual value.Map, secrets template.Secrets) (reasons []string) {
	for _, name := range expected.Names() {
		found := compareProperty(a.Provider, name, expected[name], actual[name])
		if reason := a.Uncompared[name]; reason != "" {
			reasons = append(reasons, name+" was not compared completely: "+strings.TrimSuffix(reason, ".")+".")
		}
		if unstated := slices.Compact(slices.Sorted(slices.Values(found.unstated))); len(unstated) > 0 {
			reasons = append(reasons, "The template does not set "+strings.Join(unstated, ", ")+", which may have been added by hand.")
		}

		// The actual value is hidden too, because it may be an earlier or a later secret.
		defined := a.Definition.Properties[name]
		isSecret := template.HasReference(defined) || secrets.In(defined) || a.secrets.In(actual[name])
		if isSecret || slices.Contains(a.Provider.Hidden, name) {
			expected[name], actual[name] = template.Masked, template.Masked
			if found.differences != nil {
				found.differences = []*api.PropertyDifference{difference("/"+name, template.Masked, template.Masked)}
			}
		}
		drift.PropertyDifferences = append(drift.PropertyDifferences, found.differences...)
	}

	drift.ExpectedProperties, drift.ActualProperties = new(value.JSON(expected)), new(value.JSON(actual))
	return reasons
}

// compareChild adds a difference for each drifted resource of a nested stack. Like compareAll, it returns what it could not compare.
func (o *observer) compareChild(drift *api.StackResourceDrift, row *model.StackResource) (reasons []string) {
	var child *observation
	err := o.env.Check(o.c, serviceName+":DetectStackDrift", &api.DetectStackDriftInput{StackName: &row.Physical})
	if err == nil {
		child, err = o.observe(row.Physical, nil)
	}
	if err != nil {
		return []string{"The nested stack was not checked: " + reasonOf(err)}
	}

	for _, inner := range child.drifts {
		switch logical, status := *inner.LogicalResourceId, *inner.StackResourceDriftStatus; status {
		case inSync:
		case driftUnknown:
			reasons = append(reasons, logical+": "+*inner.DriftStatusReason)
		default:
			drift.PropertyDifferences = append(drift.PropertyDifferences, difference("/Resources/"+logical, inSync, status))
		}
	}
	return reasons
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
		if err := store.StackResources.Put(c.Tx, row); err != nil {
			return nil, err
		}
	}
	return stack, nil
}

// summarize sets a stack's drift from the latest results of all its resources, also those that this request has not checked.
func (s *Service) summarize(c *action.Call, stack *model.Stack) error {
	sum := model.StackDrift{ID: stack.Drift.ID, Time: stack.Drift.Time}
	for _, row := range resourcesIn(c, stack) {
		switch {
		case !s.isObservable(row), row.DriftStatus == inSync:
		case row.DriftStatus == "":
			sum.Unchecked++
		case row.DriftStatus == driftUnknown:
			sum.Failure = "Cannot compare " + row.Logical + ": " + ptr.Val(decode[api.StackResourceDrift](row.Drift).DriftStatusReason)
		default:
			sum.Drifted++
		}
	}

	stack.Drift = sum
	return store.Stacks.Put(c.Tx, stack)
}

func (s *Service) detectDrift(c *action.Call, _ *api.DetectStackDriftInput) (*api.DetectStackDriftOutput, error) {
	stack, err := c.Prepared.(*observation).record(c)
	if err != nil {
		return nil, err
	}

	stack.Drift = model.StackDrift{ID: ids.UUID(), Time: c.Now()}
	if err := s.summarize(c, stack); err != nil {
		return nil, err
	}
	return &api.DetectStackDriftOutput{StackDriftDetectionId: &stack.Drift.ID}, nil
}

func (s *Service) detectResourceDrift(c *action.Call, in *api.DetectStackResourceDriftInput) (*api.DetectStackResourceDriftOutput, error) {
	o := c.Prepared.(*observation)
	if len(o.drifts) == 0 {
		return nil, invalid("Drift detection is not supported for the resource %s.", *in.LogicalResourceId)
	}
	stack, err := o.record(c)
	if err != nil {
		return nil, err
	}

	// The result of an earlier detection must not contradict this one.
	if stack.Drift.ID != "" {
		err = s.summarize(c, stack)
	}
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
	case d.Unchecked > 0:
		return notChecked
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
