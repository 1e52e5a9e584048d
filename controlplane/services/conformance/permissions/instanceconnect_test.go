package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func init() {
	fixtures["instanceconnect"] = func(w *world) {
		launched := do[gen.Reservation](w, "ec2:RunInstances", &gen.RunInstancesRequest{
			ImageId: new(servicetest.Image), InstanceType: new("t3.nano"), MinCount: new(int64(1)), MaxCount: new(int64(1)),
			TagSpecifications: []*gen.TagSpecification{{ResourceType: new("instance"), Tags: []*gen.Tag{{Key: new("team"), Value: new("a")}}}},
		})
		w.set(map[string]string{"InstanceId": *launched.Instances[0].InstanceId})
	}
}
