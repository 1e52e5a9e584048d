package costexplorer

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// watchKind is a kind of model.CostWatch, by its name in ARNs.
type watchKind struct{ name, unknown string }

var (
	monitors      = watchKind{"anomalymonitor", "UnknownMonitorException"}
	subscriptions = watchKind{"anomalysubscription", "UnknownSubscriptionException"}
)

// The limits for each kind. Every monitor reads its account's usage once an hour.
const maxWatches, maxSpec = 20, 16 << 10

const maxTerms = 500

var errTooManyTerms = invalid("An expression can have at most %d terms and values.", maxTerms)

// size counts the terms and values of an expression, so that a large one is refused before it is copied.
func size(e *ce.Expression) int {
	if e == nil {
		return 0
	}
	n := 1 + size(e.Not) + len(ptr.Val(e.Dimensions).Values) + len(ptr.Val(e.Tags).Values)
	for _, part := range slices.Concat(e.And, e.Or) {
		n += size(part)
	}
	return n
}

func (a api) registerAnomalies(r *kit.Registry) {
	spec := func(name string) wire.Spec { return kit.Spec(ce.Service, name, "anomaly") }
	wire.Handle(r, spec("CreateAnomalyMonitor"), createMonitor)
	wire.Handle(r, spec("UpdateAnomalyMonitor"), updateMonitor)
	wire.Handle(r, spec("GetAnomalyMonitors"), getMonitors)
	wire.Handle(r, spec("DeleteAnomalyMonitor"), deleteMonitor)
	wire.Handle(r, spec("CreateAnomalySubscription"), a.createSubscription)
	wire.Handle(r, spec("UpdateAnomalySubscription"), a.updateSubscription)
	wire.Handle(r, spec("GetAnomalySubscriptions"), getSubscriptions)
	wire.Handle(r, spec("DeleteAnomalySubscription"), deleteSubscription)
	wire.Handle(r, spec("GetAnomalies"), getAnomalies)
	wire.Handle(r, spec("ProvideAnomalyFeedback"), provideFeedback)
}

func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	var arns []string
	var subscribers []*ce.Subscriber
	all := "*"
	switch in := in.(type) {
	case *ce.CreateAnomalySubscriptionRequest:
		subscribers = in.AnomalySubscription.Subscribers
	case *ce.UpdateAnomalySubscriptionRequest:
		arns, subscribers = []string{*in.SubscriptionArn}, in.Subscribers
	case *ce.GetAnomalySubscriptionsRequest:
		arns, all = in.SubscriptionArnList, subscriptions.prefix(c.Account)+"*"
	default:
		arns = kit.Members(in, "ResourceArn", "SubscriptionArn", "MonitorArn", "MonitorArnList")
		if strings.HasPrefix(name, "GetAnomal") {
			all = monitors.prefix(c.Account) + "*"
		}
	}

	if len(arns) == 0 {
		arns = []string{all}
	}
	out := kit.Map(arns, func(name string) wire.Resource { return wire.Resource{ARN: name} })
	for _, s := range subscribers {
		if *s.Type == budget.Topic {
			out = append(out, wire.Resource{ARN: *s.Address, Action: "sns:Publish"})
		}
	}
	return out
}

func (k watchKind) prefix(account string) string { return arn.Of("ce", "", account, k.name+"/") }

func (k watchKind) all(r store.Reader, account string) []*model.CostWatch {
	return slices.Collect(store.CostWatches.Prefix(r, store.Key(account, k.prefix(account))))
}

func (k watchKind) find(c *action.Call, id string) (*model.CostWatch, error) {
	if w := store.CostWatches.Get(c, store.Key(c.Account, id)); w != nil && strings.Contains(id, k.name) {
		return new(*w), nil
	}
	return nil, apierr.New(k.unknown, "'%.200s' does not exist.", id)
}

func (k watchKind) draft(c *action.Call, tags []wire.Tag) (w *model.CostWatch, err error) {
	if !c.Knows(schema.Anomalies) {
		return nil, store.ErrUpgrading
	} else if len(k.all(c, c.Account)) >= maxWatches {
		return nil, apierr.New("LimitExceededException", "An account can have %d monitors and %[1]d subscriptions.", maxWatches)
	}
	w = &model.CostWatch{ID: k.prefix(c.Account) + ids.UUID(), Account: c.Account, Created: c.Now()}
	w.Tags, err = taggable.Rule.Add(nil, tags)
	return w, err
}

func saveWatch(c *action.Call, w model.CostWatch, spec any) error {
	if w.Spec = kit.Pack(value.Of(spec)); len(w.Spec) > maxSpec {
		return invalid("The request is larger than %d KiB.", maxSpec>>10)
	}
	return store.CostWatches.Put(c.Tx, &w)
}

// listing has the rows with some ARNs, or all rows.
func (k watchKind) listing(c *action.Call, arns []string) (l kit.Listing[*model.CostWatch], err error) {
	for _, id := range arns {
		if _, err := k.find(c, id); err != nil {
			return kit.Sorted[*model.CostWatch](k.name, nil, nil), err
		}
	}
	rows := slices.DeleteFunc(k.all(c, c.Account), func(w *model.CostWatch) bool { return len(arns) > 0 && !slices.Contains(arns, w.ID) })
	return kit.Sorted(k.name, rows, func(w *model.CostWatch) string { return w.ID }), nil
}

func timestamp(t time.Time) *string {
	if t.IsZero() {
		return nil
	}
	return new(t.UTC().Format(time.RFC3339))
}

var taggable = kit.Taggable[model.CostWatch]{
	Rule: kit.TagRule{Invalid: "ValidationException", TooMany: "TooManyTagsException"}, Table: store.CostWatches,
	Find: watchKind{unknown: "ResourceNotFoundException"}.find, Tags: func(w *model.CostWatch) *model.Tags { return &w.Tags },
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for w := range store.CostWatches.Prefix(c, store.Key(c.Account, "")) {
			all[w.ID] = w.Tags
		}
	},
}
