package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func TestDefaultCreditSpecification(t *testing.T) {
	c := newCloud(t)
	wantDefault := func(family, want string) {
		t.Helper()
		out := ok[gen.GetDefaultCreditSpecificationResult](c, "GetDefaultCreditSpecification", "InstanceFamily", family)
		launched := c.row(c.run("InstanceType", family+".nano")).CreditSpec
		if got := *out.InstanceFamilyCreditSpecification.CpuCredits; got != want || launched != want {
			t.Errorf("%s has the default %s, and a new instance is %s; want %s", family, got, launched, want)
		}
	}
	wantDefault("t2", "standard")
	wantDefault("t3", "unlimited")

	ok[gen.ModifyDefaultCreditSpecificationResult](c, "ModifyDefaultCreditSpecification", "InstanceFamily", "t3", "CpuCredits", "standard")
	wantDefault("t3", "standard")
	wantDefault("t3a", "unlimited")
	if got := c.row(c.run("CreditSpecification.CpuCredits", "unlimited")).CreditSpec; got != "unlimited" {
		t.Errorf("a request for unlimited gives %s", got)
	}

	c.fails("InvalidParameterValue", "m5", "GetDefaultCreditSpecification", "InstanceFamily", "m5")
	c.fails("InvalidParameterValue", "lots", "ModifyDefaultCreditSpecification", "InstanceFamily", "t3", "CpuCredits", "lots")
	c.fails("MissingParameter", "", "ModifyDefaultCreditSpecification", "InstanceFamily", "t3")
}
