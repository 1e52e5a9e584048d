// Package cfn has the CloudFormation providers of CloudWatch Logs.
package cfn

import (
	"maps"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/logs"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{logGroup, metricFilter, queryDefinition}

var logGroup = &provider.Provider{
	Type: "AWS::Logs::LogGroup", Key: "LogGroupName", Name: provider.Name{Property: "LogGroupName", Max: 512},
	Tags: provider.ByPrefix("logs", "log-group:"), Fixed: map[string]string{"BearerTokenAuthenticationEnabled": "false"},
	Create: provider.Op{Action: "logs:CreateLogGroup"},
	Read:   provider.Op{Func: readGroup},
	Delete: provider.Op{Action: "logs:DeleteLogGroup"},
	Settings: []provider.Setting{{
		Properties: []string{"RetentionInDays"},
		Set:        provider.Op{Action: "logs:PutRetentionPolicy"}, Unset: provider.Op{Action: "logs:DeleteRetentionPolicy"},
	}, {
		Properties: []string{"KmsKeyId"},
		Set:        provider.Op{Action: "logs:AssociateKmsKey"}, Unset: provider.Op{Action: "logs:DisassociateKmsKey"},
	}, {
		Properties: []string{"DeletionProtectionEnabled"}, Defaults: provider.Map{"DeletionProtectionEnabled": false},
		Set: provider.Op{Action: "logs:PutLogGroupDeletionProtection", Key: "LogGroupIdentifier"},
	}},
}

func readGroup(r *provider.Resource, found provider.Map) {
	caller := r.As
	defer func() { r.As = caller }()
	r.As = logs.WithoutSizes(caller)

	groups := r.Call("logs:DescribeLogGroups", provider.Map{"LogGroupNamePrefix": r.ID, "Limit": 1}).Maps("LogGroups")
	selectItem(r, found, groups, "LogGroupName", r.ID)
}

// selectItem copies the item whose member has a value into found. Without such an item, the resource does not exist.
func selectItem(r *provider.Resource, found provider.Map, items []provider.Map, member, want string) {
	for _, item := range items {
		if item.Text(member) == want {
			maps.Copy(found, item)
			return
		}
	}
	r.Missing()
}

var metricFilter = &provider.Provider{
	Type: "AWS::Logs::MetricFilter", Name: provider.Name{Property: "FilterName", Max: 512}, Ref: "FilterName", Existing: filterID,
	Fixed:  map[string]string{"ApplyOnTransformedLogs": "false"},
	Create: provider.Op{Action: "logs:PutMetricFilter", Func: func(r *provider.Resource, _ provider.Map) { r.ID = filterID(r) }},
	Read:   provider.Op{Func: readFilter},
	Delete: provider.Op{Action: "logs:DeleteMetricFilter", Edit: nameFilter},
	Settings: []provider.Setting{{
		Properties: []string{"FilterPattern", "MetricTransformations"},
		Set:        provider.Op{Action: "logs:PutMetricFilter", Edit: nameFilter},
	}},
}

func filterID(r *provider.Resource) string {
	return r.Props.Text("LogGroupName") + "|" + r.Props.Text("FilterName")
}

func nameFilter(r *provider.Resource, request provider.Map) {
	request["LogGroupName"], request["FilterName"], _ = strings.Cut(r.ID, "|")
}

func readFilter(r *provider.Resource, found provider.Map) {
	group, name, _ := strings.Cut(r.ID, "|")
	filters := r.Call("logs:DescribeMetricFilters", provider.Map{"LogGroupName": group, "FilterNamePrefix": name}).Maps("MetricFilters")
	selectItem(r, found, filters, "FilterName", name)
	for _, metric := range found.Maps("MetricTransformations") {
		metric["Dimensions"] = provider.TagList(provider.TagsIn(metric["Dimensions"]))
	}
}

var queryDefinition = &provider.Provider{
	Type: "AWS::Logs::QueryDefinition", Key: "QueryDefinitionId",
	Create: provider.Op{Action: "logs:PutQueryDefinition", Result: "QueryDefinitionId"},
	Read:   provider.Op{Func: readQuery},
	Delete: provider.Op{Action: "logs:DeleteQueryDefinition"},
	Settings: []provider.Setting{{
		Properties: []string{"Name", "LogGroupNames", "QueryLanguage", "QueryString"},
		Set:        provider.Op{Action: "logs:PutQueryDefinition"},
	}},
}

// readQuery lists all definitions only if the definition was renamed or deleted.
func readQuery(r *provider.Resource, found provider.Map) {
	search := func(name any) {
		all := r.Call("logs:DescribeQueryDefinitions", provider.Map{"QueryDefinitionNamePrefix": name}).Maps("QueryDefinitions")
		selectItem(r, found, all, "QueryDefinitionId", r.ID)
	}
	if !r.Tolerate(func() { search(r.Props["Name"]) }) {
		search(nil)
	}
}
