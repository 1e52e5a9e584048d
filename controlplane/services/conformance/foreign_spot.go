package conformance

import (
	"maps"
	"net/http"
	"net/url"
	"testing"
)

func init() {
	const template = "LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId={lt}&TargetCapacitySpecification.TotalTargetCapacity=0"
	const spot = "SpotFleetRequestConfig.IamFleetRole=any&SpotFleetRequestConfig.TargetCapacity=0&SpotFleetRequestConfig."
	maps.Copy(Foreign, map[string][]string{
		"RequestSpotInstances":         {"InvalidAMIID.NotFound LaunchSpecification.ImageId={ami}", "InvalidSubnetID.NotFound LaunchSpecification.ImageId={shared}&LaunchSpecification.SubnetId={subnet}"},
		"CancelSpotInstanceRequests":   {"InvalidSpotInstanceRequestID.NotFound SpotInstanceRequestId.1={sir}"},
		"DescribeSpotInstanceRequests": {"InvalidSpotInstanceRequestID.NotFound SpotInstanceRequestId.1={sir}"},
		"DescribeSpotPriceHistory":     {},
		"CreateFleet":                  {"InvalidLaunchTemplateId.NotFound " + template},
		"ModifyFleet":                  {"InvalidFleetId.NotFound FleetId={fleet}"},
		"DeleteFleets":                 {"OK FleetId.1={fleet}&TerminateInstances=true"},
		"DescribeFleets":               {"InvalidFleetId.NotFound FleetId.1={fleet}"},
		"DescribeFleetInstances":       {"InvalidFleetId.NotFound FleetId={fleet}"},
		"RequestSpotFleet": {
			"InvalidLaunchTemplateId.NotFound " + spot + "LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId={lt}", "InvalidAMIID.NotFound " + spot + "LaunchSpecifications.1.ImageId={ami}",
			"InvalidSubnetID.NotFound " + spot + "LaunchSpecifications.1.ImageId={shared}&SpotFleetRequestConfig.LaunchSpecifications.1.SubnetId={subnet}",
		},
		"ModifySpotFleetRequest":     {"InvalidSpotFleetRequestId.NotFound SpotFleetRequestId={sfr}"},
		"CancelSpotFleetRequests":    {"OK SpotFleetRequestId.1={sfr}&TerminateInstances=true"},
		"DescribeSpotFleetRequests":  {"InvalidSpotFleetRequestId.NotFound SpotFleetRequestId.1={sfr}"},
		"DescribeSpotFleetInstances": {"InvalidSpotFleetRequestId.NotFound SpotFleetRequestId={sfr}"},
	})
	lists = append(lists, "DescribeSpotInstanceRequests", "DescribeFleets", "DescribeSpotFleetRequests")
}

// market gives the first account a Spot request and both kinds of fleet, which launch nothing.
func (w World) market(t *testing.T) {
	t.Helper()
	request := idIn(t, "sir", w.First("RequestSpotInstances", url.Values{"LaunchSpecification.ImageId": {w.Private}, "SpotPrice": {"0.000001"}}))
	idIn(t, "sir", w.First("CancelSpotInstanceRequests", url.Values{"SpotInstanceRequestId.1": {request}}))
	got := w.First("CreateFleet", url.Values{
		"LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateName": {templateName}, "LaunchTemplateConfigs.1.Overrides.1.ImageId": {w.Private}, "TargetCapacitySpecification.TotalTargetCapacity": {"0"},
	})
	if got.Status == http.StatusOK {
		got = w.First("RequestSpotFleet", url.Values{"SpotFleetRequestConfig.IamFleetRole": {"any"}, "SpotFleetRequestConfig.TargetCapacity": {"0"}, "SpotFleetRequestConfig.LaunchSpecifications.1.ImageId": {w.Private}})
	}
	if got.Status != http.StatusOK {
		t.Fatal(got.Text)
	}
}
