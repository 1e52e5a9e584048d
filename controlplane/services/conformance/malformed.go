package conformance

import (
	"cmp"
	"strings"
	"testing"
)

// malformed has the error code for a malformed ID, by the expected ID prefix. For some kinds, EC2 uses the same code as
// for an ID that does not exist.
var malformed = map[string]string{
	"i": "InvalidInstanceID.Malformed", "ami": "InvalidAMIID.Malformed", "vol": "InvalidVolumeID.Malformed", "key": "InvalidKeyPair.NotFound",
	"vpc": "InvalidVpcID.NotFound", "subnet": "InvalidSubnetID.NotFound", "sg": "InvalidGroupId.Malformed", "sgr": "InvalidSecurityGroupRuleId.Malformed",
	"eni": "InvalidNetworkInterfaceId.Malformed", "eni-attach": "InvalidNetworkInterfaceAttachmentId.Malformed", "eipalloc": "InvalidAllocationID.NotFound",
	"rtb": "InvalidRouteTableId.Malformed", "rtbassoc": "InvalidAssociationID.NotFound", "igw": "InvalidInternetGatewayId.Malformed",
	"eigw": "InvalidEgressOnlyInternetGatewayId.Malformed", "nat": "NatGatewayMalformed", "pcx": "InvalidVpcPeeringConnectionId.Malformed",
	"acl": "InvalidNetworkAclId.Malformed", "aclassoc": "InvalidNetworkAclAssociationId.Malformed", "dopt": "InvalidDhcpOptionsId.Malformed",
	"lt": "InvalidLaunchTemplateId.Malformed", "pl": "InvalidPrefixListId.Malformed", "fl": "InvalidFlowLogId.Malformed", "eipassoc": "InvalidAssociationID.NotFound",
	"nip": "InvalidNetworkInsightsPathId.Malformed", "nia": "InvalidNetworkInsightsAnalysisId.Malformed",
	"vpce": "InvalidVpcEndpointId.Malformed",
	"h":    "InvalidHostID.Malformed", "pg": "InvalidPlacementGroupId.Malformed", "cr": "InvalidCapacityReservationId.Malformed",
}

// malformedFor has the exceptions to malformed. A key is an action's name and a prefix, or only the name if the code
// applies to all of the action's IDs.
var malformedFor = map[string]string{
	"CreateLaunchTemplate": "InvalidLaunchTemplateName.MalformedException",
	"CreateTags":           "InvalidID", "DeleteTags": "InvalidID", "CreateNetworkInsightsPath": "InvalidParameterValue",
	"CreateEgressOnlyInternetGateway vpc": "InvalidVpcId.Malformed",
	"CreateNatGateway subnet":             "InvalidSubnet", "CreateNatGateway eipalloc": "InvalidElasticIpID.Malformed",
	"CreateRoute igw": "InvalidGatewayID.NotFound", "CreateRoute nat": "InvalidNatGatewayID.Malformed",
	"ReplaceRoute igw": "InvalidGatewayID.NotFound", "ReplaceRoute nat": "InvalidNatGatewayID.Malformed",
}

// checkMalformed replaces the first ID of the other account in a request from Foreign with a malformed ID, and checks
// the error.
func (w World) checkMalformed(t *testing.T, action, request string, things map[string]string) {
	t.Helper()
	for _, p := range placeholder.FindAllString(request, -1) {
		prefix := strings.Trim(p, "{}")
		want := cmp.Or(malformedFor[action+" "+prefix], malformedFor[action], malformed[prefix])
		if malformed[prefix] == "" {
			continue // a name, or one of the caller's own
		}
		form := fill(t, strings.Replace(request, p, "nonsense", 1), things)
		if got := w.Second(action, form); got.Code != want {
			t.Errorf("%s %s: %d %s, want %s", action, form.Encode(), got.Status, got.Code, want)
		}
		return
	}
}
