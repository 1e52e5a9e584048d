package cloudwatch

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

var tagRule = kit.TagRule{Invalid: "ValidationError"}

var alarmTags = kit.Taggable[model.Alarm]{
	Rule: tagRule, Table: store.Alarms,
	Find: func(c *action.Call, reference string) (*model.Alarm, error) {
		return alarmNamed(c, nameIn(c, reference))
	},
	Tags: func(row *model.Alarm) *model.Tags { return &row.Tags },
}

var dashboardTags = kit.Taggable[model.Dashboard]{
	Rule: tagRule, Table: store.Dashboards,
	Find: func(c *action.Call, reference string) (*model.Dashboard, error) {
		return find(c, strings.TrimPrefix(reference, dashboardARN(c, "")))
	},
	Tags: func(row *model.Dashboard) *model.Tags { return &row.Tags },
}

// isDashboard reports whether a reference is the ARN of a dashboard in the caller's account.
func isDashboard(c *action.Call, reference string) bool {
	return strings.HasPrefix(reference, dashboardARN(c, ""))
}

// changeTags adds or removes the tags of an alarm or a dashboard.
func changeTags(c *action.Call, reference string, in wire.Input) error {
	switch {
	case !isDashboard(c, reference):
		return alarmTags.Change(c, reference, in)
	case !c.Knows(schema.DashboardTags):
		return store.ErrUpgrading
	}
	return dashboardTags.Change(c, reference, in)
}

func registerTags(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: "cloudwatch", Name: name, Mutates: mutates, Resource: "tag", Partial: "alarms and dashboards only"}
	}
	wire.Handle(r, spec("TagResource", true), tagResource)
	wire.Handle(r, spec("UntagResource", true), untagResource)
	wire.Handle(r, spec("ListTagsForResource", false), listTags)
}

// tagsOf returns the tags of an alarm or a dashboard.
func tagsOf(c *action.Call, resource arn.ARN) model.Tags {
	if isDashboard(c, resource.String()) {
		return dashboardTags.Of(c, resource)
	}
	if a := alarm.Get(c, c.Owner(), nameIn(c, resource.String())); a != nil && a.ARN() == resource.String() {
		return a.Tags
	}
	return nil
}

func alarmARN(c *action.Call, name string) string { return c.ARN("cloudwatch", "alarm:"+name) }

// nameIn returns the name in the ARN of one of the caller's alarms. It returns other text unchanged.
func nameIn(c *action.Call, text string) string { return strings.TrimPrefix(text, alarmARN(c, "")) }

func tagResource(c *action.Call, in *cloudwatch.TagResourceInput) (*cloudwatch.TagResourceOutput, error) {
	return nil, changeTags(c, *in.ResourceARN, in)
}

func untagResource(c *action.Call, in *cloudwatch.UntagResourceInput) (*cloudwatch.UntagResourceOutput, error) {
	return nil, changeTags(c, *in.ResourceARN, in)
}

func listTags(c *action.Call, in *cloudwatch.ListTagsForResourceInput) (*cloudwatch.ListTagsForResourceOutput, error) {
	get := alarmTags.Get
	if isDashboard(c, *in.ResourceARN) {
		get = dashboardTags.Get
	}
	tags, err := get(c, *in.ResourceARN)
	list := kit.TagList(tags, func(key, value *string) *cloudwatch.Tag { return &cloudwatch.Tag{Key: key, Value: value} })
	return &cloudwatch.ListTagsForResourceOutput{Tags: list}, err
}
