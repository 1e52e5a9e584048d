// Package logs has the actions of CloudWatch Logs. Groups and streams are rows; events are kept apart from the state.
package logs

import (
	"cmp"
	"context"
	"errors"
	"math"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Events keeps log events.
type Events interface {
	// Put stores events, which must be sorted by time, and returns when they are on disk.
	Put(events []model.LogEvent) error
	// Read returns an empty result only if there are no more events.
	Read(ctx context.Context, q model.LogQuery) ([]model.LogEvent, error)
	// Extents returns the extent of each of a group's streams, by stream ID.
	Extents(ctx context.Context, group string) (map[string]model.LogExtent, error)
}

type api struct {
	env    *kit.Env
	events Events
	writer *Writer
}

// noEvents is for registries that are only listed or tested.
type noEvents struct{}

// Put implements Events.
func (noEvents) Put([]model.LogEvent) error {
	return errors.New("this server does not store log events")
}

// Read implements Events.
func (noEvents) Read(context.Context, model.LogQuery) ([]model.LogEvent, error) { return nil, nil }

// Extents implements Events.
func (noEvents) Extents(context.Context, string) (map[string]model.LogExtent, error) { return nil, nil }

// With returns the constructor of the service. quotas are the operator's defaults, by name.
func With(w *Writer, regions []string, quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		w := cmp.Or(w, &Writer{Events: noEvents{}, Keys: env.Keys})
		w.limits.Cloud = quotas
		if len(regions) > 0 {
			w.region = regions[0]
		}
		return kit.Service{
			API: logs.Service, Register: (&api{env, w.Events, w}).register, Taggable: taggable, Tags: tagsOf, TagIndex: tagIndex,
			Quotas:    []quota.Quota{w.storageQuota()},
			Sensitive: map[string]string{"PutSubscriptionFilter": "destinationArn"},
			Title:     "Amazon CloudWatch Logs",
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "Get*", "List*", "FilterLogEvents"},
				Audit:    []string{"Describe*"},
				ViewOnly: []string{"Describe*"},
			},
		}
	}
}

func (a *api) register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: "logs", Name: name, Resource: "log-group"} }
	writes := func(name string) wire.Spec { s := reads(name); s.Mutates = true; return s }
	wire.Handle(r, writes("CreateLogGroup"), a.createGroup)
	wire.Handle(r, reads("DescribeLogGroups"), a.describeGroups)
	wire.Handle(r, writes("DeleteLogGroup"), deleteGroup)
	wire.Handle(r, writes("PutRetentionPolicy"), putRetention)
	wire.Handle(r, writes("DeleteRetentionPolicy"), deleteRetention)
	wire.Handle(r, writes("AssociateKmsKey"), a.associateKey)
	wire.Handle(r, writes("DisassociateKmsKey"), disassociateKey)
	wire.Handle(r, writes("PutLogGroupDeletionProtection"), putDeletionProtection)
	wire.Handle(r, writes("CreateLogStream"), createStream)
	wire.Handle(r, reads("DescribeLogStreams"), a.describeStreams)
	wire.Handle(r, writes("DeleteLogStream"), deleteStream)
	wire.Handle(r, reads("PutLogEvents"), a.putEvents) // it only reads the state
	wire.Handle(r, reads("GetLogEvents"), a.getEvents)
	wire.Handle(r, reads("FilterLogEvents"), a.filterEvents)
	wire.Handle(r, writes("PutMetricFilter"), putMetricFilter)
	wire.Handle(r, reads("DescribeMetricFilters"), describeMetricFilters)
	wire.Handle(r, writes("DeleteMetricFilter"), deleteMetricFilter)
	wire.Handle(r, reads("TestMetricFilter"), testMetricFilter)
	subscribe := writes("PutSubscriptionFilter")
	subscribe.Partial = "webhook destinations only"
	wire.Handle(r, subscribe, putSubscriptionFilter)
	wire.Handle(r, reads("DescribeSubscriptionFilters"), describeSubscriptionFilters)
	wire.Handle(r, writes("DeleteSubscriptionFilter"), deleteSubscriptionFilter)
	const definition = "query-definition"
	wire.Handle(r, wire.Spec{Service: "logs", Name: "PutQueryDefinition", Mutates: true, Resource: definition}, putQueryDefinition)
	wire.Handle(r, wire.Spec{Service: "logs", Name: "DescribeQueryDefinitions", Resource: definition}, describeQueryDefinitions)
	wire.Handle(r, wire.Spec{Service: "logs", Name: "DeleteQueryDefinition", Mutates: true, Resource: definition}, deleteQueryDefinition)
	r.ResourcesOf("logs", resources)
}

// Oldest returns the time of the oldest event that a stream retains, in milliseconds. A deleted stream retains no
// events.
func Oldest(r store.Reader, stream string, now time.Time) int64 {
	s := store.LogStreams.Get(r, stream)
	if s == nil {
		return math.MaxInt64
	}
	return store.LogGroups.Get(r, s.Group).Oldest(now)
}

// nameIn returns the name in the ARN of one of the caller's groups. Anything else is a name itself.
func nameIn(c *action.Call, identifier string) string {
	return strings.TrimSuffix(strings.TrimPrefix(identifier, (&model.LogGroup{Owned: c.Owner()}).ARN()), ":*")
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterException", format, args...)
}

var (
	pager   = kit.Pager{Max: 50, Invalid: "InvalidParameterException"}
	tagRule = kit.TagRule{Invalid: "InvalidParameterException", TooMany: "TooManyTagsException"}
)

var errToken = invalid("The specified nextToken is invalid.")
