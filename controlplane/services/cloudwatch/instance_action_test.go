package cloudwatch_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func TestInstanceActionIgnoresTheRegionOfItsARN(t *testing.T) {
	for _, region := range []string{"", servicetest.Region + "a", "us-west-2"} {
		root := withInstance(t)
		root.Do(putAlarm, "arn:aws:automate:"+region+":ec2:terminate")

		if !fire(root) {
			t.Errorf("the action with the region %q did not terminate the instance", region)
		}
	}
}
