package conformance

import (
	"maps"
	"net/url"
	"testing"
)

const (
	noMirrorTarget  = "InvalidTrafficMirrorTargetId.NotFound "
	noMirrorFilter  = "InvalidTrafficMirrorFilterId.NotFound "
	noMirrorRule    = "InvalidTrafficMirrorFilterRuleId.NotFound "
	noMirrorSession = "InvalidTrafficMirrorSessionId.NotFound "
	anyMirrorRule   = "TrafficDirection=ingress&RuleNumber=1&RuleAction=accept&SourceCidrBlock=0.0.0.0/0&DestinationCidrBlock=0.0.0.0/0"
)

// foreignMirror is the part of Foreign on traffic mirroring.
var foreignMirror = map[string][]string{
	"CreateTrafficMirrorTarget":    {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}"},
	"DescribeTrafficMirrorTargets": {noMirrorTarget + "TrafficMirrorTargetId.1={tmt}"},
	"DeleteTrafficMirrorTarget":    {noMirrorTarget + "TrafficMirrorTargetId={tmt}"},

	"CreateTrafficMirrorFilter":                {},
	"DescribeTrafficMirrorFilters":             {noMirrorFilter + "TrafficMirrorFilterId.1={tmf}"},
	"ModifyTrafficMirrorFilterNetworkServices": {noMirrorFilter + "TrafficMirrorFilterId={tmf}&AddNetworkService.1=amazon-dns"},
	"DeleteTrafficMirrorFilter":                {noMirrorFilter + "TrafficMirrorFilterId={tmf}"},

	"CreateTrafficMirrorFilterRule":    {noMirrorFilter + "TrafficMirrorFilterId={tmf}&" + anyMirrorRule},
	"DescribeTrafficMirrorFilterRules": {noMirrorRule + "TrafficMirrorFilterRuleId.1={tmfr}", noMirrorFilter + "TrafficMirrorFilterId={tmf}"},
	"ModifyTrafficMirrorFilterRule":    {noMirrorRule + "TrafficMirrorFilterRuleId={tmfr}&RuleNumber=2"},
	"DeleteTrafficMirrorFilterRule":    {noMirrorRule + "TrafficMirrorFilterRuleId={tmfr}"},

	"CreateTrafficMirrorSession": {
		"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&TrafficMirrorTargetId={own:tmt}&TrafficMirrorFilterId={own:tmf}&SessionNumber=2",
	},
	"DescribeTrafficMirrorSessions": {noMirrorSession + "TrafficMirrorSessionId.1={tms}"},
	"ModifyTrafficMirrorSession": {
		noMirrorSession + "TrafficMirrorSessionId={tms}&SessionNumber=2",
		noMirrorTarget + "TrafficMirrorSessionId={own:tms}&TrafficMirrorTargetId={tmt}", noMirrorFilter + "TrafficMirrorSessionId={own:tms}&TrafficMirrorFilterId={tmf}",
	},
	"DeleteTrafficMirrorSession": {noMirrorSession + "TrafficMirrorSessionId={tms}"},
}

func init() {
	maps.Copy(Foreign, foreignMirror)
	lists = append(lists, "DescribeTrafficMirrorTargets", "DescribeTrafficMirrorFilters", "DescribeTrafficMirrorFilterRules", "DescribeTrafficMirrorSessions")
}

// mirrors gives both accounts a mirror session with its target, filter and rule.
func (w World) mirrors(t *testing.T) {
	t.Helper()
	rule := parseQuery(t, anyMirrorRule)
	for _, call := range []func(string, url.Values) Answer{w.First, w.Second} {
		instances := call("DescribeInstances", url.Values{})
		monitor := idIn(t, "eni", call("CreateNetworkInterface", url.Values{"SubnetId": {idIn(t, "subnet", instances)}}))
		target := idIn(t, "tmt", call("CreateTrafficMirrorTarget", url.Values{"NetworkInterfaceId": {monitor}}))
		rule.Set("TrafficMirrorFilterId", idIn(t, "tmf", call("CreateTrafficMirrorFilter", url.Values{})))
		idIn(t, "tmfr", call("CreateTrafficMirrorFilterRule", rule))
		idIn(t, "tms", call("CreateTrafficMirrorSession", url.Values{
			"NetworkInterfaceId": {idIn(t, "eni", instances)}, "TrafficMirrorTargetId": {target},
			"TrafficMirrorFilterId": rule["TrafficMirrorFilterId"], "SessionNumber": {"1"},
		}))
	}
}
