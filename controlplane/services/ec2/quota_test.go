package ec2

import "testing"

func TestQuotaNamesHaveDefaults(t *testing.T) {
	names := map[string]int{}
	for name, limit := range QuotaNames() {
		names[name] = limit
	}
	if names["security-groups-per-interface"] != 5 || names["rules-per-network-acl"] != 20 || names["rules-per-security-group"] != 60 {
		t.Errorf("the defaults are %v", names)
	}
}
