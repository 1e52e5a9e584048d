package vpc

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/ec2test"
)

// The operator's setting overrides EC2's default quota.
func TestQuotasCanBeRaised(t *testing.T) {
	w := newWorld(t)
	w.api.cloud.Quotas = map[string]int{"network-acls-per-vpc": 2}
	vpc := w.DefaultVPC().ID // it has one
	ec2test.Must(w, ec2test.Do, w.api.createNetworkACL, &gen.CreateNetworkAclRequest{VpcId: &vpc})
	_, err := ec2test.Do(w, w.api.createNetworkACL, &gen.CreateNetworkAclRequest{VpcId: &vpc})
	ec2test.WantCode(t, err, "NetworkAclLimitExceeded", "a third ACL of two")
	w.api.cloud.Quotas["network-acls-per-vpc"] = 3
	ec2test.Must(w, ec2test.Do, w.api.createNetworkACL, &gen.CreateNetworkAclRequest{VpcId: &vpc})
}
