package ec2

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
)

func TestDescribeRegions(t *testing.T) {
	w := newWorld(t)
	for _, tt := range []struct {
		reason  string
		names   []string
		filters []*gen.Filter
		want    string
		code    string
	}{
		{"all", nil, nil, "eu-central-1 us-east-1", ""},
		{"by name", []string{"us-east-1"}, nil, "us-east-1", ""},
		{"by filter", nil, ec2test.Filter("region-name", "eu-*"), "eu-central-1", ""},
		{"by endpoint", nil, ec2test.Filter("endpoint", "localhost:7777"), "eu-central-1 us-east-1", ""},
		{"by opt-in status", nil, ec2test.Filter("opt-in-status", "not-opted-in"), "", ""},
		{"one that is not here", []string{"us-east-1", "mars-1"}, nil, "", "InvalidParameterValue"},
		{"a filter that is none", nil, ec2test.Filter("region", "x"), "", "InvalidParameterValue"},
		{"regions have no tags", nil, ec2test.Filter("tag-key", "x"), "", "InvalidParameterValue"},
	} {
		out, err := ec2test.Look(w, w.api.describeRegions, &gen.DescribeRegionsRequest{RegionNames: tt.names, Filters: tt.filters})
		ec2test.WantCode(t, err, tt.code, tt.reason)
		if err != nil {
			continue
		}
		if got := strings.Join(ec2test.IDs(out.Regions, func(r *gen.Region) *string { return r.RegionName }), " "); got != tt.want || out.Regions == nil {
			t.Errorf("%s: %q, want %q", tt.reason, got, tt.want)
		}
	}
}

func TestDescribeAvailabilityZones(t *testing.T) {
	w := newWorld(t)
	for _, tt := range []struct {
		reason  string
		region  string
		names   []string
		ids     []string
		filters []*gen.Filter
		want    string
		code    string
	}{
		{"of the call's region", ec2test.Region, nil, nil, nil, "eu-central-1a eu-central-1b", ""},
		{"of another", "us-east-1", nil, nil, nil, "us-east-1a", ""},
		{"of one that is not here", "mars-1", nil, nil, nil, "", ""},
		{"by name", ec2test.Region, []string{"eu-central-1b"}, nil, nil, "eu-central-1b", ""},
		{"by id", ec2test.Region, nil, []string{"euc1-az1"}, nil, "eu-central-1a", ""},
		{"by state", ec2test.Region, nil, nil, ec2test.Filter("state", "available"), "eu-central-1a eu-central-1b", ""},
		{"by zone-id", ec2test.Region, nil, nil, ec2test.Filter("zone-id", "*-az2"), "eu-central-1b", ""},
		{"by zone-type", ec2test.Region, nil, nil, ec2test.Filter("zone-type", "local-zone"), "", ""},
		{"by opt-in status, as Terraform does", ec2test.Region, nil, nil, ec2test.Filter("opt-in-status", "opt-in-not-required"), "eu-central-1a eu-central-1b", ""},
		{"by message", ec2test.Region, nil, nil, ec2test.Filter("message", "*"), "", ""},
		{"another region's zone", ec2test.Region, []string{"us-east-1a"}, nil, nil, "", "InvalidParameterValue"},
		{"an unknown id", ec2test.Region, nil, []string{"euc1-az9"}, nil, "", "InvalidParameterValue"},
		{"a filter that is none", ec2test.Region, nil, nil, ec2test.Filter("zone", "x"), "", "InvalidParameterValue"},
	} {
		v := w.as(ec2test.Account, tt.region)
		out, err := ec2test.Look(v, v.api.describeAvailabilityZones, &gen.DescribeAvailabilityZonesRequest{ZoneNames: tt.names, ZoneIds: tt.ids, Filters: tt.filters})
		ec2test.WantCode(t, err, tt.code, tt.reason)
		if err != nil {
			continue
		}
		if got := strings.Join(ec2test.IDs(out.AvailabilityZones, func(z *gen.AvailabilityZone) *string { return z.ZoneName }), " "); got != tt.want || out.AvailabilityZones == nil {
			t.Errorf("%s: %q, want %q", tt.reason, got, tt.want)
		}
	}
}

func TestDescribeAccountAttributes(t *testing.T) {
	w := newWorld(t)
	text := func(v *world, names ...string) (map[string]string, error) {
		out, err := ec2test.Look(v, v.api.describeAccountAttributes, &gen.DescribeAccountAttributesRequest{AttributeNames: names})
		if err != nil {
			return nil, err
		}
		got := map[string]string{}
		for _, at := range out.AccountAttributes {
			got[*at.AttributeName] = *at.AttributeValues[0].AttributeValue
		}
		return got, nil
	}
	got, err := text(w)
	if err != nil || got["supported-platforms"] != "VPC" || got["default-vpc"] != w.DefaultVPC().ID || got["vpc-max-security-groups-per-interface"] != "5" || len(got) != 6 {
		t.Errorf("%v, %v", got, err)
	}
	got, err = text(w.as("999988887777", ec2test.Region), "default-vpc")
	if diff := cmp.Diff(map[string]string{"default-vpc": "none"}, got); diff != "" || err != nil {
		t.Error(diff, err)
	}
	_, err = text(w, "max-fun")
	ec2test.WantCode(t, err, "InvalidParameterValue", "no such attribute")
}
