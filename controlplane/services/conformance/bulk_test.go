package conformance

import (
	"reflect"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
)

// TestEveryBulkActionHasALargestRequest checks that each action that takes a list or a count is listed in largest or in
// few.
func TestEveryBulkActionHasALargestRequest(t *testing.T) {
	there := map[string]bool{}
	for _, step := range largest {
		there[step.action] = true
	}
	for _, line := range largestDocuments() {
		there[line.action] = there[line.action] || repeated.MatchString(line.request)
	}
	for a := range registry().Actions() {
		q := smallest(a)
		// Validation errors do not matter here.
		in, _ := a.Read(&wire.Request{Protocol: a.Of.Protocols[0], Form: q.form, Document: []byte(q.String())})
		if !a.Mutates || in == nil || there[a.Name] || few[a.Name] != "" {
			continue
		}
		if field := bulk(reflect.TypeOf(in).Elem()); field != "" {
			t.Errorf("%s takes several things as %s: add its largest request to the service's testdata/conformance.txt", a.Name, field)
		}
	}
}

// bulk returns a parameter with which a request creates or names many resources.
func bulk(request reflect.Type) string {
	for i := range request.NumField() {
		f := request.Field(i)
		kind := f.Type
		if kind.Kind() == reflect.Pointer {
			kind = kind.Elem()
		}
		number := kind.Kind() == reflect.Int64 && (strings.HasSuffix(f.Name, "Count") || f.Name == "Quantity")
		if number || (kind.Kind() == reflect.Slice && kind.Elem().Kind() != reflect.Uint8 && f.Name != "TagSpecifications") {
			return f.Name
		}
	}
	return ""
}

// few are actions whose lists can only be short, and why.
var few = map[string]string{
	"CreateStack": "200 parameters of 4 KiB", "UpdateStack": "as CreateStack", "CreateChangeSet": "as CreateStack",
	"DeleteStack": "a stack's 500 logical IDs", "ContinueUpdateRollback": "as DeleteStack", "DetectStackDrift": "as DeleteStack",

	"CreateFileSystem": "50 tags", "CreateMountTarget": "5 groups", "ModifyMountTargetSecurityGroups": "5 groups", "PutLifecycleConfiguration": "3 policies",
	"AddPermission": "one policy", "UntagQueue": fiftyTags, "ReceiveMessage": "ten messages", "SendMessageBatch": "ten messages",
	"DeleteMessageBatch": "ten messages", "ChangeMessageVisibilityBatch": "ten messages",

	"CreateTransitGatewayVpcAttachment": "one subnet in each zone", "ModifyTransitGatewayVpcAttachment": "one subnet in each zone",

	"AssignIpv6Addresses":                         "an interface has at most 50 addresses and prefixes",
	"UnassignIpv6Addresses":                       "an interface has at most 50 addresses and prefixes",
	"ModifyInstanceCpuOptions":                    "the number of cores of one instance",
	"RequestCertificate":                          "one row with 100 names",
	"CreateNatGateway":                            "eight addresses",
	"ModifyTrafficMirrorFilterNetworkServices":    "one filter",
	"ModifyTrafficMirrorFilterRule":               "one rule",
	"ModifyTrafficMirrorSession":                  "one session",
	"CreateBudget":                                "one budget",
	"UpdateBudget":                                "one budget",
	"CreateNotification":                          "one budget",
	"UpdateCostAllocationTagsStatus":              "ten keys",
	"CreateSecret":                                fiftyTags,
	"PutSecretValue":                              "20 labels",
	"TagResources":                                "20 resources",
	"UntagResources":                              "20 resources",
	"CreateClientVpnEndpoint":                     "one endpoint",
	"ModifyClientVpnEndpoint":                     "one endpoint",
	"ApplySecurityGroupsToClientVpnTargetNetwork": "one endpoint",
	"ReplaceImageCriteriaInAllowedImagesSettings": "ten criteria",
	"AddTagsToCertificate":                        "50 tags", "ImportCertificate": "50 tags", "RemoveTagsFromCertificate": "50 tags", "CreateOrUpdateTags": "50 tags",
	"AttachInstances": "50 instances", "DetachInstances": "50 instances", "EnterStandby": "50 instances", "ExitStandby": "50 instances", "SetInstanceProtection": "50 instances",
	"AttachLoadBalancerTargetGroups": "50 target groups", "AttachTrafficSources": "50 target groups", "DetachLoadBalancerTargetGroups": "50 target groups", "DetachTrafficSources": "50 target groups",
	"DisableMetricsCollection": "one group", "EnableMetricsCollection": "one group", "PutScalingPolicy": "one group", "ResumeProcesses": "one group", "SuspendProcesses": "one group",
	"CancelSpotInstanceRequests": "100 rows", "RequestSpotInstances": "100 rows", "DeleteFleets": "100 rows",
	"BatchDeleteScheduledAction": "one group", "BatchPutScheduledUpdateGroupAction": "one group", "PutNotificationConfiguration": "one group",
	"CancelSpotFleetRequests": "100 rows", "ModifySpotFleetRequest": "one fleet", "CreateTrustStore": fiftyTags, "CreateTopic": fiftyTags, "PutMetricFilter": "one transformation",
	"CreateFleet": "1,000 instances, as RunInstances", "ModifyFleet": "1,000 instances, as RunInstances",
	"ModifyListenerAttributes":                  "one listener",
	"CreateInstanceConnectEndpoint":             "the groups of one interface",
	"TerminateInstanceInAutoScalingGroup":       "100 instances",
	"CreateVpcEndpoint":                         "the route tables of one VPC, or one subnet in each zone",
	"ModifyVpcEndpoint":                         "the route tables of one VPC, or one subnet in each zone",
	"SendCommand":                               "1,000 invocations of at most 4 KiB",
	"CancelCommand":                             "the invocations of one command",
	"CreateDocument":                            fiftyTags,
	"CreateAssociation":                         "one row with five targets",
	"UpdateAssociation":                         "one row with five targets",
	"StartAssociationsOnce":                     "ten associations",
	"DeleteVpcEndpoints":                        "25 endpoints",
	"CreateVpcEndpointServiceConfiguration":     "one row with 50 load balancers",
	"ModifyVpcEndpointServiceConfiguration":     "one row with 50 load balancers",
	"DeleteVpcEndpointServiceConfigurations":    "50 services",
	"ModifyVpcEndpointServicePermissions":       "one row with 200 principals",
	"AcceptVpcEndpointConnections":              "50 endpoints",
	"RejectVpcEndpointConnections":              "50 endpoints",
	"DeleteLaunchTemplateVersions":              "a change of each is a key alone",
	"DeleteDashboards":                          "a change of each is a key alone",
	"PutDashboard":                              "50 tags",
	"UntagLogGroup":                             "50 tags",
	"PutQueryDefinition":                        "50 log groups",
	"PutMetricAlarm":                            "twenty queries, five actions for a state, fifty tags",
	"PutCompositeAlarm":                         "five actions for a state, fifty tags",
	"DeleteAlarms":                              "a hundred alarms, each a key and an entry of its history",
	"EnableAlarmActions":                        "a hundred alarms",
	"DisableAlarmActions":                       "a hundred alarms",
	"PutParameter":                              "50 tags",
	"AddTagsToResource":                         "50 tags",
	"CreateKey":                                 "50 tags",
	"TagResource":                               "50 tags",
	"UntagResource":                             "50 tags",
	"CreateGrant":                               "a key has 17 operations",
	"RemoveTagsFromResource":                    "50 tags",
	"DeleteParameters":                          "ten names",
	"LabelParameterVersion":                     "ten labels",
	"UnlabelParameterVersion":                   "ten labels",
	"RegisterImage":                             "a root device",
	"ImportImage":                               "26 disks",
	"CreateImage":                               "the volumes of one instance",
	"CreateSnapshots":                           "the volumes of one instance",
	"ModifySnapshotAttribute":                   "a thousand accounts in one row",
	"EnableFastSnapshotRestores":                "fifty of an account",
	"DisableFastSnapshotRestores":               "fifty of an account",
	"CreateLifecyclePolicy":                     "four schedules of one policy",
	"UpdateLifecyclePolicy":                     "four schedules of one policy",
	"CompleteSnapshot":                          "its number is a number in one row",
	"CreateDhcpOptions":                         "four servers of a kind",
	"CreateExperimentTemplate":                  "a template is one row of at most 64 KiB",
	"UpdateExperimentTemplate":                  "a template is one row of at most 64 KiB",
	"CreatePlacementGroup":                      "seven partitions",
	"CreateCapacityReservation":                 "its number is a number in one row",
	"PurchaseReservedInstancesOffering":         "its number is a number in one row",
	"ModifyCapacityReservation":                 "its number is a number in one row",
	"StartNetworkInsightsAnalysis":              "it goes through no resource that is named",
	"ModifyInstanceAttribute":                   "an interface is in five groups",
	"ModifyNetworkInterfaceAttribute":           "an interface is in five groups",
	"ModifySubnetAttribute":                     "one attribute",
	"CreateNetworkInsightsPath":                 "one range of ports",
	"RevokeSecurityGroupEgress":                 "as RevokeSecurityGroupIngress",
	"AuthorizeSecurityGroupEgress":              "as AuthorizeSecurityGroupIngress",
	"UpdateSecurityGroupRuleDescriptionsEgress": "as UpdateSecurityGroupRuleDescriptionsIngress",

	"CreateAutoScalingGroup": "a group launches fifty instances at a time", "UpdateAutoScalingGroup": "a group launches fifty instances at a time",
	"CreateLaunchConfiguration": "five security groups, 26 disks",

	"CreateUser": fiftyTags, "CreateRole": fiftyTags, "CreatePolicy": fiftyTags, "CreateInstanceProfile": fiftyTags, "TagUser": fiftyTags, "TagRole": fiftyTags, "TagPolicy": fiftyTags, "TagInstanceProfile": fiftyTags,
	"UntagUser": fiftyTags, "UntagRole": fiftyTags, "UntagPolicy": fiftyTags, "UntagInstanceProfile": fiftyTags, "AssumeRole": "ten policies",
	"CreateVirtualMFADevice": fiftyTags, "TagMFADevice": fiftyTags, "UntagMFADevice": fiftyTags, "TagOpenIDConnectProvider": fiftyTags, "UntagOpenIDConnectProvider": fiftyTags,
	"CreateOpenIDConnectProvider": "a hundred clients", "UpdateOpenIDConnectProviderThumbprint": "five thumbprints", "GetFederationToken": "ten policies", "AssumeRoleWithWebIdentity": "ten policies",
	"AddTags": fiftyTags, "RemoveTags": fiftyTags, "CreateTrail": fiftyTags, "PutRule": fiftyTags,
	"PutEventSelectors": "five selectors", "PutTargets": "five targets", "RemoveTargets": "five targets", "PutEvents": "ten events of 256 KiB together",
	"StartSnapshot": fiftyTags, "CreateRule": fiftyTags, "UpdateRule": fiftyTags,

	"CreateLoadBalancer": "a subnet a zone", "SetSubnets": "a subnet a zone", "SetSecurityGroups": "five groups", "ModifyLoadBalancerAttributes": "twenty attributes of one thing",
	"CreateTargetGroup": fiftyTags, "ModifyTargetGroup": "its number is a number in one row", "ModifyTargetGroupAttributes": "twenty attributes of one thing",
	"RegisterTargets": "a thousand small rows", "DeregisterTargets": "a thousand small rows", "CreateListener": fiftyTags, "ModifyListener": "five target groups", "ModifyRule": "five conditions",
	"AddListenerCertificates": "25 certificates", "RemoveListenerCertificates": "25 certificates", "SetRulePriorities": "a hundred rules of a load balancer",
}

const fiftyTags = "fifty tags of one thing"
