package config

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/config/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	defaultName = "default"
	continuous  = "CONTINUOUS"
)

// recorderOf returns a copy of an owner's row, which need not exist.
func recorderOf(r store.Reader, o model.Owned) *model.Recorder {
	return new(ptr.Or(store.Recorders.Get(r, under(o)), model.Recorder{Owned: o}))
}

// revise stores new settings, and makes the recorder read all resources again.
func revise(tx *store.Tx, r *model.Recorder) error {
	if !tx.Knows(schema.Config) {
		return store.ErrUpgrading
	}
	r.Revision = ids.UUID()
	if r.Name == "" && r.Channel.Name == "" {
		return store.Recorders.Delete(tx, under(r.Owned))
	}
	return store.Recorders.Put(tx, r)
}

var errNoRecorder = apierr.New("NoAvailableConfigurationRecorderException", "The account has no configuration recorder in this region. Create one first.")

// recorders returns the caller's recorder, if it has one. It fails if a name or ARN is not that recorder's.
func recorders(c *action.Call, names ...string) ([]*model.Recorder, error) {
	r := recorderOf(c, c.Owner())
	for _, name := range names {
		if r.Name == "" || (name != r.Name && name != r.ARN()) {
			return nil, apierr.New("NoSuchConfigurationRecorderException", "The configuration recorder '%s' does not exist.", apierr.Clip(name))
		}
	}
	return []*model.Recorder{r}[:min(len(r.Name), 1)], nil
}

// recordedTypes completes a recording group, and returns its types.
func recordedTypes(g *api.RecordingGroup) (types []string, err error) {
	const all, included, excluded = "ALL_SUPPORTED_RESOURCE_TYPES", "INCLUSION_BY_RESOURCE_TYPES", "EXCLUSION_BY_RESOURCE_TYPES"
	strategy, without := all, ptr.Val(g.ExclusionByResourceTypes).ResourceTypes
	if len(g.ResourceTypes) > 0 {
		strategy = included
	} else if len(without) > 0 {
		strategy = excluded
	}
	if ptr.Or(g.AllSupported, strategy == all) != (strategy == all) || ptr.Or(ptr.Val(g.RecordingStrategy).UseOnly, strategy) != strategy ||
		(strategy == included && len(without) > 0) || len(g.ResourceTypes)+len(without) > 1000 {
		return nil, apierr.New("InvalidRecordingGroupException", "Choose one of allSupported, resourceTypes and exclusionByResourceTypes.")
	}
	g.AllSupported, g.IncludeGlobalResourceTypes = new(strategy == all), new(ptr.Val(g.IncludeGlobalResourceTypes))
	g.RecordingStrategy, g.ResourceTypes = &api.RecordingStrategy{UseOnly: &strategy}, append([]string{}, g.ResourceTypes...)
	g.ExclusionByResourceTypes = &api.ExclusionByResourceTypes{ResourceTypes: append([]string{}, without...)}

	supported := slices.DeleteFunc(slices.Sorted(maps.Keys(kinds)), func(name string) bool { return name == rules.Account })
	for _, name := range g.ResourceTypes {
		if !slices.Contains(supported, name) {
			return nil, apierr.New("InvalidRecordingGroupException", "%s cannot be recorded. The types are %s.", name, strings.Join(supported, ", "))
		}
	}
	return slices.DeleteFunc(supported, func(name string) bool {
		global := strings.HasPrefix(name, "AWS::IAM::")
		return !wanted(g.ResourceTypes, name) || slices.Contains(without, name) || (strategy == all && global && !*g.IncludeGlobalResourceTypes)
	}), nil
}

func (s *service) putRecorder(c *action.Call, in *api.PutConfigurationRecorderRequest) (_ *api.PutConfigurationRecorderResult, err error) {
	given, r := in.ConfigurationRecorder, recorderOf(c, c.Owner())
	name, group := ptr.Or(given.Name, defaultName), ptr.Val(given.RecordingGroup)
	switch {
	case r.Name != "" && r.Name != name:
		return nil, apierr.New("MaxNumberOfConfigurationRecordersExceededException", "The account already has the recorder %s in this region.", r.Name)
	case ptr.Val(given.RoleARN) == "" || len(*given.RoleARN) > 2048:
		return nil, apierr.New("InvalidRoleException", "The recorder needs roleARN: a role with the policy AWS_ConfigRole, or the service-linked role.")
	case given.RecordingMode != nil && *given.RecordingMode.RecordingFrequency != continuous:
		return nil, invalid("The recording frequency must be %s.", continuous)
	case r.Name == "":
		if r.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
			return nil, err
		}
	}
	if r.Types, err = recordedTypes(&group); err != nil {
		return nil, err
	}

	// The service-linked role has no policies here. It only reads, and no policy of the organization can blind it.
	r.Name, r.Role, r.Group, r.Read, r.ActsFor = name, *given.RoleARN, kit.Pack(group), nil, model.Delegation{}
	if r.Role != arn.IAM(c.Account, "role/aws-service-role/"+principal+"/AWSServiceRoleForConfig") {
		r.ActsFor, err = s.env.Delegate(c, principal, r.Role, r.ARN())
	}
	if err != nil {
		return nil, err
	}
	return nil, revise(c.Tx, r)
}

func startRecorder(c *action.Call, in *api.StartConfigurationRecorderRequest) (*api.StartConfigurationRecorderResult, error) {
	found, err := recorders(c, *in.ConfigurationRecorderName)
	if err != nil || found[0].Recording {
		return nil, err
	}
	r := found[0]
	if r.Channel.Name == "" {
		return nil, errNoChannel
	}
	r.Recording, r.Started, r.Read = true, c.Now(), nil
	return nil, revise(c.Tx, r)
}

func stopRecorder(c *action.Call, in *api.StopConfigurationRecorderRequest) (*api.StopConfigurationRecorderResult, error) {
	found, err := recorders(c, *in.ConfigurationRecorderName)
	if err != nil || !found[0].Recording {
		return nil, err
	}
	found[0].Recording, found[0].Stopped = false, c.Now()
	return nil, revise(c.Tx, found[0])
}

func deleteRecorder(c *action.Call, in *api.DeleteConfigurationRecorderRequest) (*api.DeleteConfigurationRecorderResult, error) {
	found, err := recorders(c, *in.ConfigurationRecorderName)
	if err != nil {
		return nil, err
	}
	return nil, revise(c.Tx, &model.Recorder{Owned: c.Owner(), Channel: found[0].Channel})
}

func describeRecorders(c *action.Call, in *api.DescribeConfigurationRecordersRequest) (*api.DescribeConfigurationRecordersResponse, error) {
	found, err := recorders(c, append(strings.Fields(ptr.Val(in.Arn)), in.ConfigurationRecorderNames...)...)
	return &api.DescribeConfigurationRecordersResponse{ConfigurationRecorders: kit.Map(found, func(r *model.Recorder) *api.ConfigurationRecorder {
		return &api.ConfigurationRecorder{
			Arn: new(r.ARN()), Name: &r.Name, RoleARN: &r.Role, RecordingGroup: kit.Unpack[api.RecordingGroup](r.Group),
			RecordingMode: &api.RecordingMode{RecordingFrequency: new(continuous), RecordingModeOverrides: []*api.RecordingModeOverride{}},
		}
	})}, err
}

// problemOf says what a recorder cannot do, or returns "".
func problemOf(r *model.Recorder) string {
	for _, name := range slices.Sorted(maps.Keys(r.Read)) {
		if r.Read[name] != "" {
			return r.Read[name]
		}
	}
	return r.Channel.Problem
}

func describeRecorderStatus(c *action.Call, in *api.DescribeConfigurationRecorderStatusRequest) (*api.DescribeConfigurationRecorderStatusResponse, error) {
	found, err := recorders(c, append(strings.Fields(ptr.Val(in.Arn)), in.ConfigurationRecorderNames...)...)
	list := kit.Map(found, func(r *model.Recorder) *api.ConfigurationRecorderStatus {
		out := &api.ConfigurationRecorderStatus{
			Arn: new(r.ARN()), Name: &r.Name, Recording: &r.Recording, LastStartTime: ptr.NonZero(r.Started), LastStopTime: ptr.NonZero(r.Stopped),
			LastStatus: new("SUCCESS"), LastErrorMessage: ptr.NonZero(problemOf(r)),
		}
		if out.LastErrorMessage != nil {
			out.LastStatus = new("FAILURE")
		} else if len(r.Read) == 0 {
			out.LastStatus = new("PENDING")
		}
		return out
	})
	return &api.DescribeConfigurationRecorderStatusResponse{ConfigurationRecordersStatus: list}, err
}
