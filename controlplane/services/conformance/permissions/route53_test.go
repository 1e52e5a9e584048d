package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/route53"

func init() {
	fixtures["route53"] = func(w *world) {
		zone := do[route53.CreateHostedZoneResponse](w, "route53:CreateHostedZone",
			&route53.CreateHostedZoneRequest{Name: new("example.org"), CallerReference: new("fixture")})
		id := *zone.HostedZone.Id
		w.set(map[string]string{"Id": id, "HostedZoneId": id, "ResourceId": id, "ResourceType": "hostedzone"})
	}
}
