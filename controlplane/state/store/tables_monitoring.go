package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of events, topics, alarms, logs, trails and experiments.
var (
	// Only enabled rules are in the indexes of EventRules.
	EventRules          = Define("event_rules", byQuota, func(r *model.EventRule) string { return r.ID }).Since(2)
	EventRulesByListens = by(EventRules, "listens", func(r *model.EventRule) string {
		if !r.Enabled || r.Pattern == "" {
			return ""
		}
		return Key(r.Account, r.Region)
	})
	EventRulesByDue = by(EventRules, "due", func(r *model.EventRule) string {
		if !r.Enabled || r.Next.IsZero() {
			return ""
		}
		return Due(r.Next)
	})

	Events          = Define("events", newestDropped, func(r *model.Event) string { return r.ID }).Since(2)
	EventsByAccount = byAccount(Events)

	Deliveries          = Define("deliveries", newestDropped, func(r *model.Delivery) string { return r.ID }).Since(2)
	DeliveriesByAccount = byAccount(Deliveries)
	DeliveriesByDue     = by(Deliveries, "due", func(r *model.Delivery) string { return Due(r.Next) })
	DeliveriesByQueue   = by(Deliveries, "queue",
		func(r *model.Delivery) string { return Key(r.Account, r.Queue(), Due(r.Next)) })

	Topics        = Define("topics", byQuota, func(r *model.Topic) string { return r.ID }).Since(5)
	TopicsByOwner = byOwner(Topics)

	Subscriptions        = Define("subscriptions", byQuota, func(r *model.Subscription) string { return r.ID }).Since(5)
	SubscriptionsByOwner = byOwner(Subscriptions)
	SubscriptionsByTopic = by(Subscriptions, "topic", func(r *model.Subscription) string { return r.Topic })

	// Trails are stored by Key(account, region, name).
	Trails = Define("trails", byQuota, func(r *model.Trail) string { return r.ID }).Since(2)

	Dashboards          = Define("dashboards", byQuota, func(r *model.Dashboard) string { return r.ID }).Since(2).Shown()
	DashboardsByAccount = by(Dashboards, "account", func(r *model.Dashboard) string { return r.Account })

	// Alarms are stored by Key(account, region, name), and their history by account, region and time.
	Alarms        = Define("alarms", byQuota, func(r *model.Alarm) string { return r.ID }).Since(4).Shown()
	AlarmsByOwner = byOwner(Alarms)
	AlarmsByChild = byEach(Alarms, "child", func(r *model.Alarm) []string { return r.Children })

	AlarmHistory = Define("alarm_history", oldestDeleted,
		func(r *model.AlarmHistory) string { return r.ID }).Since(4)
	AlarmHistoryByAlarm = by(AlarmHistory, "alarm",
		func(r *model.AlarmHistory) string { return Key(r.Account, r.Region, r.Alarm) })

	LogGroups       = Define("log_groups", byQuota, func(r *model.LogGroup) string { return r.ID }).Since(4)
	LogGroupsByName = unique(LogGroups, "name",
		func(r *model.LogGroup) string { return Key(r.Account, r.Region, r.Name) })

	LogStreams       = Define("log_streams", newestDropped, func(r *model.LogStream) string { return r.ID }).Since(4)
	LogStreamsByName = unique(LogStreams, "name", func(r *model.LogStream) string { return Key(r.Group, r.Name) })

	QueryDefinitions = Define("query_definitions", byQuota,
		func(r *model.QueryDefinition) string { return r.ID }).Since(9)
	QueryDefinitionsByOwner = byOwner(QueryDefinitions)

	ExperimentTemplates = Define("experiment_templates", byQuota,
		func(r *model.ExperimentTemplate) string { return r.ID }).Since(12).Shown()
	ExperimentTemplatesByAccount = byAccount(ExperimentTemplates)

	Experiments          = Define("experiments", byQuota, func(r *model.Experiment) string { return r.ID }).Since(12).Shown()
	ExperimentsByAccount = byAccount(Experiments)
	ExperimentsByActive  = by(Experiments, "active", func(r *model.Experiment) string {
		if !r.Active() {
			return ""
		}
		return r.Account
	})
	ExperimentsByEnded = by(Experiments, "history", func(r *model.Experiment) string { return endedKey(r.Owned, r.Ended) })

	Faults = Define("faults", perResource,
		func(r *model.Fault) string { return Key(r.Experiment, r.Action, r.Resource) }).Since(12)
	FaultsByAccount  = byAccount(Faults)
	FaultsByAction   = by(Faults, "action", func(r *model.Fault) string { return Key(r.Experiment, r.Action) })
	FaultsByResource = by(Faults, "resource", func(r *model.Fault) string { return r.Resource })
)

func init() {
	removeWithAccount(Orchestrators,
		inIndex(FaultsByAccount),
		inIndex(ExperimentsByAccount),
		inIndex(ExperimentTemplatesByAccount).listedAs("Experiment templates"),
	)
	removeWithAccount(Automation, inTable(Trails).listedAs("Trails"))
	removeWithAccount(Data,
		inTable(AlarmHistory),
		inIndex(DashboardsByAccount).listedAs("Dashboards"),
		inIndex(QueryDefinitionsByOwner).listedAs("Saved log queries"),
		inIndex(SubscriptionsByOwner),
		inIndex(TopicsByOwner).listedAs("SNS topics"),
	)
}
