package apiconformance

import (
	"maps"
	"net/http"
	"net/url"
	"testing"
)

func init() {
	const template = "LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId={lt}&TargetCapacitySpecification.TotalTargetCapacity=0"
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
	})
	lists = append(lists, "DescribeSpotInstanceRequests", "DescribeFleets")
}

// market gives the first account a Spot request and a fleet, which launch nothing.
func (w World) market(t *testing.T) {
	t.Helper()
	request := idIn(t, "sir", w.First("RequestSpotInstances", url.Values{"LaunchSpecification.ImageId": {w.Private}, "SpotPrice": {"0.000001"}}))
	idIn(t, "sir", w.First("CancelSpotInstanceRequests", url.Values{"SpotInstanceRequestId.1": {request}}))
	got := w.First("CreateFleet", url.Values{
		"LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateName": {templateName}, "LaunchTemplateConfigs.1.Overrides.1.ImageId": {w.Private}, "TargetCapacitySpecification.TotalTargetCapacity": {"0"},
	})
	if got.Status != http.StatusOK {
		t.Fatal(got.Text)
	}
}
