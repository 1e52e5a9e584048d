package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
)

func init() {
	fixtures["cloudtrail"] = func(w *world) {
		trail := *do[cloudtrail.CreateTrailResponse](w, "cloudtrail:CreateTrail", &cloudtrail.CreateTrailRequest{
			Name: new("all"), S3BucketName: new("calls"), TagsList: []*cloudtrail.Tag{{Key: new("team"), Value: new("a")}},
		}).TrailARN
		w.set(map[string]string{"Name": "all", "TrailName": "all", "ResourceId": trail, "ResourceIdList": trail})
	}
}
