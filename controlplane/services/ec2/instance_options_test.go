package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func TestInstanceOptions(t *testing.T) {
	c := newCloud(t)
	burstable, other := c.running(), c.running("InstanceType", "m5.large")

	ok[gen.ModifyInstanceMaintenanceOptionsResult](c, "ModifyInstanceMaintenanceOptions", "InstanceId", burstable, "AutoRecovery", "disabled")
	if got := c.row(burstable).AutoRecovery; got != "disabled" {
		t.Errorf("auto recovery is %q", got)
	}
	c.fails("MissingParameter", "AutoRecovery", "ModifyInstanceMaintenanceOptions", "InstanceId", burstable)
	c.fails("InvalidParameterValue", "AutoRecovery", "ModifyInstanceMaintenanceOptions", "InstanceId", burstable, "AutoRecovery", "always")

	const prefix = "InstanceCreditSpecification."
	out := ok[gen.ModifyInstanceCreditSpecificationResult](c, "ModifyInstanceCreditSpecification",
		prefix+"1.InstanceId", burstable, prefix+"1.CpuCredits", "standard", prefix+"2.InstanceId", other, prefix+"2.CpuCredits", "standard",
		prefix+"3.InstanceId", "i-00000000000000000", prefix+"3.CpuCredits", "standard")
	if len(out.SuccessfulInstanceCreditSpecifications) != 1 || c.row(burstable).CreditSpec != "standard" {
		t.Errorf("changed %d, and it is %q", len(out.SuccessfulInstanceCreditSpecifications), c.row(burstable).CreditSpec)
	}
	var codes []string
	for _, u := range out.UnsuccessfulInstanceCreditSpecifications {
		codes = append(codes, *u.InstanceId+" "+*u.Error.Code)
	}
	if len(codes) != 2 || codes[0] != other+" InstanceCreditSpecification.NotSupported" || codes[1] != "i-00000000000000000 InvalidInstanceID.NotFound" {
		t.Errorf("not changed: %q", codes)
	}
}
