package imds

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
)

// The kubelet and AWS's Kubernetes controllers find their node by these paths.
func TestPathsOfKubernetesControllers(t *testing.T) {
	s, _ := newServer(t)
	_, token := ask(s, addrA, http.MethodPut, tokenPath, "X-aws-ec2-metadata-token-ttl-seconds", "300")
	get := func(path string) (int, string) {
		return ask(s, addrA, http.MethodGet, "/latest/"+path, "X-aws-ec2-metadata-token", token)
	}
	mac := strings.ToLower(macA)
	for path, want := range map[string]string{
		"instance-id":                 testID,
		"local-hostname":              hostA,
		"placement/availability-zone": "eu-central-1a",
		"mac":                         mac,
		"network/interfaces/macs":     mac + "/",
		"network/interfaces/macs/":    mac + "/",
		"block-device-mapping":        "ami\nebs1\nroot", // the CSI driver counts "ebs"

		"network/interfaces/macs/" + mac + "/vpc-id": testVPC,
	} {
		if status, got := get("meta-data/" + path); status != http.StatusOK || got != want {
			t.Errorf("%s: %d %q, want %q", path, status, got, want)
		}
	}
	// The CSI driver does not start after any other error.
	if status, _ := get("meta-data/outpost-arn"); status != http.StatusNotFound {
		t.Errorf("outpost-arn: status %d, want 404", status)
	}
	type identity struct{ InstanceID, InstanceType, Region, AvailabilityZone string }
	var got identity
	_, text := get("dynamic/instance-identity/document")
	if err := json.Unmarshal([]byte(text), &got); err != nil || got != (identity{testID, "t3.micro", "eu-central-1", "eu-central-1a"}) {
		t.Errorf("identity document: %+v, %v", got, err)
	}
}
