package permissions

import "github.com/micacloud/mica/internal/aws/arn"

func init() {
	fixtures["servicequotas"] = func(w *world) {
		w.set(map[string]string{
			"ServiceCode": "vpc", "QuotaCode": "L-F678F1CE", "ResourceARN": arn.Of("servicequotas", region, account, "vpc/L-F678F1CE"),
		})
	}
}
