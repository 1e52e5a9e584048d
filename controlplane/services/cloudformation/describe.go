package cloudformation

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// pageOf sorts a short list, and returns one page of it, which is never nil.
func pageOf[T any](c *action.Call, name string, token *string, all []T, key func(T) string) ([]T, *string, error) {
	slices.SortFunc(all, func(a, b T) int { return strings.Compare(key(a), key(b)) })
	page, next, err := kit.Page(c, pager, nil, token, kit.Listing[T]{Name: name, Rows: slices.Values(all), Key: key})
	return append([]T{}, page...), next, err
}

// pageOfStacks returns the newest stacks first.
func pageOfStacks(c *action.Call, token *string, match func(*model.Stack) bool) ([]*model.Stack, *string, error) {
	all := slices.Collect(store.StacksByOwner.All(c, store.Key(c.Account, c.Region)))
	all = slices.DeleteFunc(all, func(stack *model.Stack) bool { return !match(stack) })
	return pageOf(c, "stacks", token, all, func(stack *model.Stack) string { return fmt.Sprint(1<<62-stack.Created.UnixMicro(), stack.ID) })
}

func describeStacks(c *action.Call, in *api.DescribeStacksInput) (*api.DescribeStacksOutput, error) {
	if name := ptr.Val(in.StackName); name != "" {
		stack, err := findStack(c, name)
		if err != nil {
			return nil, err
		}
		return &api.DescribeStacksOutput{Stacks: []*api.Stack{toStack(c, stack)}}, nil
	}
	page, next, err := pageOfStacks(c, in.NextToken, func(stack *model.Stack) bool { return !isDeleted(stack) })
	return &api.DescribeStacksOutput{NextToken: next, Stacks: kit.Map(page, func(stack *model.Stack) *api.Stack { return toStack(c, stack) })}, err
}

func toStack(r store.Reader, stack *model.Stack) *api.Stack {
	v, op := versionOf(r, stack.Version), stack.Operation
	out := &api.Stack{
		StackId: &stack.ID, StackName: &stack.Name, Description: ptr.NonZero(v.Description), ChangeSetId: ptr.NonZero(op.ChangeSet),
		StackStatus: new(string(stack.Status)), StackStatusReason: ptr.NonZero(stack.Reason),
		CreationTime: &stack.Created, LastUpdatedTime: ptr.NonZero(stack.Updated), DeletionTime: ptr.NonZero(stack.Deleted),
		Parameters: toParameters(v), Tags: toTags(v),
		Capabilities: append([]string{}, v.Capabilities...), NotificationARNs: append([]string{}, v.Topics...),
		RoleARN: ptr.NonZero(stack.Role), ParentId: ptr.NonZero(stack.Parent), RootId: ptr.NonZero(stack.Root),
		DisableRollback: new(op.OnFailure == doNothing), TimeoutInMinutes: ptr.NonZero(int64(op.Timeout / time.Minute)),
		EnableTerminationProtection: &stack.Protected, RollbackConfiguration: &api.RollbackConfiguration{},
		DriftInformation: &api.StackDriftInformation{StackDriftStatus: new(driftOf(stack)), LastCheckTimestamp: ptr.NonZero(stack.Drift.Time)},
	}
	for _, o := range stack.Outputs {
		out.Outputs = append(out.Outputs, &api.Output{
			OutputKey: &o.Key, OutputValue: &o.Value, Description: ptr.NonZero(o.Description), ExportName: ptr.NonZero(o.Export),
		})
	}
	return out
}

func toParameters(v *model.StackVersion) (out []*api.Parameter) {
	arguments := argumentsOf(v)
	for _, name := range slices.Sorted(maps.Keys(arguments)) {
		a := arguments[name]
		if a.Secret {
			a = template.Argument{Value: template.Masked}
		}
		out = append(out, &api.Parameter{ParameterKey: &name, ParameterValue: &a.Value, ResolvedValue: ptr.NonZero(a.Resolved)})
	}
	return out
}

func toTags(v *model.StackVersion) []*api.Tag {
	return kit.TagList(v.Tags, func(key, text *string) *api.Tag { return &api.Tag{Key: key, Value: text} })
}

func listStacks(c *action.Call, in *api.ListStacksInput) (*api.ListStacksOutput, error) {
	page, next, err := pageOfStacks(c, in.NextToken, func(stack *model.Stack) bool {
		return len(in.StackStatusFilter) == 0 || slices.Contains(in.StackStatusFilter, string(stack.Status))
	})
	return &api.ListStacksOutput{NextToken: next, StackSummaries: kit.Map(page, func(stack *model.Stack) *api.StackSummary {
		s := toStack(c, stack)
		return &api.StackSummary{
			StackId: s.StackId, StackName: s.StackName, TemplateDescription: s.Description, ParentId: s.ParentId, RootId: s.RootId,
			StackStatus: s.StackStatus, StackStatusReason: s.StackStatusReason,
			CreationTime: s.CreationTime, LastUpdatedTime: s.LastUpdatedTime, DeletionTime: s.DeletionTime,
			DriftInformation: (*api.StackDriftInformationSummary)(s.DriftInformation),
		}
	})}, err
}

func pageOfEvents(c *action.Call, stack *model.Stack, token *string, match func(*model.StackEvent) bool) ([]*api.StackEvent, *string, error) {
	page, next, err := kit.Page(c, pager, nil, token, kit.Listing[*model.StackEvent]{
		Name: "events", Rows: store.StackEvents.Prefix(c, keyIn(stack, "")), Key: func(e *model.StackEvent) string { return e.ID }, Match: match,
	})
	return kit.Map(page, func(e *model.StackEvent) *api.StackEvent { return toEvent(stack, e) }), next, err
}

func toEvent(stack *model.Stack, e *model.StackEvent) *api.StackEvent {
	return &api.StackEvent{
		StackId: &stack.ID, StackName: &stack.Name, EventId: new(fmt.Sprintf("%.16x", sha256.Sum256([]byte(e.ID)))), Timestamp: &e.Time,
		LogicalResourceId: &e.Logical, PhysicalResourceId: &e.Physical, ResourceType: &e.Type,
		ResourceStatus: new(string(e.Status)), ResourceStatusReason: ptr.NonZero(e.Reason), ClientRequestToken: ptr.NonZero(e.Token),
	}
}

func describeStackEvents(c *action.Call, in *api.DescribeStackEventsInput) (*api.DescribeStackEventsOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOfEvents(c, stack, in.NextToken, nil)
	return &api.DescribeStackEventsOutput{StackEvents: page, NextToken: next}, err
}

func describeEvents(c *action.Call, in *api.DescribeEventsInput) (*api.DescribeEventsOutput, error) {
	var set *model.ChangeSet
	stack, err := findStack(c, ptr.Val(in.StackName))
	if in.ChangeSetName != nil {
		set, stack, err = findChangeSet(c, ptr.Val(in.StackName), *in.ChangeSetName)
	}
	if err != nil {
		return nil, err
	}

	page, next, err := pageOfEvents(c, stack, in.NextToken, func(e *model.StackEvent) bool {
		return (e.Status.Failed() || !ptr.Val(ptr.Val(in.Filters).FailedEvents)) &&
			(set == nil || (set.ID == stack.Operation.ChangeSet && e.Job == stack.Operation.Job))
	})
	return &api.DescribeEventsOutput{NextToken: next, OperationEvents: kit.Map(page, func(e *api.StackEvent) *api.OperationEvent {
		kind := "PROGRESS_EVENT"
		if *e.PhysicalResourceId == stack.ID {
			kind = "STACK_EVENT"
		} else if model.StackStatus(*e.ResourceStatus).Failed() {
			kind = "PROVISIONING_ERROR"
		}
		return &api.OperationEvent{
			StackId: e.StackId, EventId: e.EventId, EventType: &kind, Timestamp: e.Timestamp, ClientRequestToken: e.ClientRequestToken,
			LogicalResourceId: e.LogicalResourceId, PhysicalResourceId: e.PhysicalResourceId, ResourceType: e.ResourceType,
			ResourceStatus: e.ResourceStatus, ResourceStatusReason: e.ResourceStatusReason,
		}
	})}, err
}

func toResource(r store.Reader, stack *model.Stack, row *model.StackResource) *api.StackResource {
	return &api.StackResource{
		StackId: &stack.ID, StackName: &stack.Name, LogicalResourceId: &row.Logical, PhysicalResourceId: ptr.NonZero(row.Physical),
		ResourceType: &row.Type, ResourceStatus: new(string(shownStatus(r, stack, row))),
		ResourceStatusReason: ptr.NonZero(row.Reason), Timestamp: &row.Updated,
		DriftInformation: &api.StackResourceDriftInformation{
			StackResourceDriftStatus: new(cmp.Or(row.DriftStatus, notChecked)), LastCheckTimestamp: ptr.NonZero(row.DriftTime),
		},
	}
}

// listed returns a stack's resources, and those that it has not been able to delete yet.
func listed(r store.Reader, stack *model.Stack) []*model.StackResource {
	return slices.DeleteFunc(resourcesIn(r, stack), func(row *model.StackResource) bool { return row.Replaced && !row.Obsolete })
}

func describeResource(c *action.Call, in *api.DescribeStackResourceInput) (*api.DescribeStackResourceOutput, error) {
	stack, row, err := findResource(c, *in.StackName, *in.LogicalResourceId)
	if err != nil {
		return nil, err
	}
	r := toResource(c, stack, row)
	return &api.DescribeStackResourceOutput{StackResourceDetail: &api.StackResourceDetail{
		StackId: r.StackId, StackName: r.StackName, LogicalResourceId: r.LogicalResourceId, PhysicalResourceId: r.PhysicalResourceId,
		ResourceType: r.ResourceType, ResourceStatus: r.ResourceStatus, ResourceStatusReason: r.ResourceStatusReason,
		LastUpdatedTimestamp: r.Timestamp, DriftInformation: r.DriftInformation,
		Metadata: new(value.JSON(recordOf(row).Definition.Metadata.Clone())),
	}}, nil
}

func describeResources(c *action.Call, in *api.DescribeStackResourcesInput) (*api.DescribeStackResourcesOutput, error) {
	name, physical := ptr.Val(in.StackName), ptr.Val(in.PhysicalResourceId)
	if (name == "") == (physical == "") {
		return nil, invalid("Specify either StackName or PhysicalResourceId.")
	}
	stack, err := findStack(c, name)
	if physical != "" {
		stack, err = stackOfPhysical(c, physical)
	}
	if err != nil {
		return nil, err
	}

	out := &api.DescribeStackResourcesOutput{StackResources: []*api.StackResource{}}
	for _, row := range listed(c, stack) {
		if ptr.Or(in.LogicalResourceId, row.Logical) == row.Logical {
			out.StackResources = append(out.StackResources, toResource(c, stack, row))
		}
	}
	return out, nil
}

func listResources(c *action.Call, in *api.ListStackResourcesInput) (*api.ListStackResourcesOutput, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, "ListStackResources", in.NextToken, listed(c, stack), store.StackResources.KeyOf)
	return &api.ListStackResourcesOutput{NextToken: next, StackResourceSummaries: kit.Map(page, func(row *model.StackResource) *api.StackResourceSummary {
		r := toResource(c, stack, row)
		return &api.StackResourceSummary{
			LogicalResourceId: r.LogicalResourceId, PhysicalResourceId: r.PhysicalResourceId, ResourceType: r.ResourceType,
			ResourceStatus: r.ResourceStatus, ResourceStatusReason: r.ResourceStatusReason, LastUpdatedTimestamp: r.Timestamp,
			DriftInformation: (*api.StackResourceDriftInformationSummary)(r.DriftInformation),
		}
	})}, err
}

func (s *Service) describeLimits(c *action.Call, _ *api.DescribeAccountLimitsInput) (*api.DescribeAccountLimitsOutput, error) {
	return &api.DescribeAccountLimitsOutput{AccountLimits: []*api.AccountLimit{
		{Name: new("StackLimit"), Value: new(int64(s.limits.Of(c, c.Account, c.Region, &quotaStacks)))},
		{Name: new("StackOutputsLimit"), Value: new(int64(template.MaxEntries))},
	}}, nil
}
