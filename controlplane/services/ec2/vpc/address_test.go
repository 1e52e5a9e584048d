package vpc

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
)

func TestDescribeAddresses(t *testing.T) {
	w := newWorld(t)
	for _, tt := range []struct {
		reason string
		in     gen.DescribeAddressesRequest
		code   string
	}{
		{"all", gen.DescribeAddressesRequest{}, ""},
		{"by instance", gen.DescribeAddressesRequest{Filters: ec2test.Filter("instance-id", "i-0123456789abcdef0")}, ""},
		{"by tag", gen.DescribeAddressesRequest{Filters: ec2test.Filter("tag:Name", "x")}, ""},
		{"by address", gen.DescribeAddressesRequest{PublicIps: []string{"198.51.100.1"}}, "InvalidAddress.NotFound"},
		{"by allocation", gen.DescribeAddressesRequest{AllocationIds: []string{"eipalloc-0123456789abcdef0"}}, "InvalidAllocationID.NotFound"},
		{"a filter that is none", gen.DescribeAddressesRequest{Filters: ec2test.Filter("colour", "red")}, "InvalidParameterValue"},
	} {
		out, err := ec2test.Look(w, w.api.describeAddresses, &tt.in)
		ec2test.WantCode(t, err, tt.code, tt.reason)
		if err == nil && (out.Addresses == nil || len(out.Addresses) != 0) {
			t.Errorf("%s: %v", tt.reason, out.Addresses)
		}
	}
}

func TestDescribeAddressesAttribute(t *testing.T) {
	w := newWorld(t)
	for _, tt := range []struct {
		reason string
		in     gen.DescribeAddressesAttributeRequest
		code   string
	}{
		{"all", gen.DescribeAddressesAttributeRequest{Attribute: new("domain-name"), MaxResults: new(int64(1))}, ""},
		{"another attribute", gen.DescribeAddressesAttributeRequest{Attribute: new("size")}, "InvalidParameterValue"},
		{"an allocation", gen.DescribeAddressesAttributeRequest{AllocationIds: []string{"eipalloc-0123456789abcdef0"}}, "InvalidAllocationID.NotFound"},
		{"too small a page", gen.DescribeAddressesAttributeRequest{MaxResults: new(int64(0))}, "InvalidParameterValue"},
	} {
		out, err := ec2test.Look(w, w.api.describeAddressesAttribute, &tt.in)
		ec2test.WantCode(t, err, tt.code, tt.reason)
		if err == nil && (out.Addresses == nil || len(out.Addresses) != 0) {
			t.Errorf("%s: %v", tt.reason, out.Addresses)
		}
	}
}
