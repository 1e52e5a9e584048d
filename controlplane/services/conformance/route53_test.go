package conformance

import "github.com/micacloud/mica/controlplane/state/store"

var zoneThings = []Request{
	{"CreateReusableDelegationSet", `{"CallerReference": "set"}`},
	{"CreateHealthCheck", `{"CallerReference": "web", "HealthCheckConfig": {"Type": "HTTP", "IPAddress": "198.51.100.1"}}`},
	{"CreateHostedZone", `{"Name": "corp.example", "CallerReference": "corp", "VPC": {"VPCId": "{VpcId}", "VPCRegion": "` + region + `"}}`},
	{"ChangeTagsForResource", `{"ResourceType": "hostedzone", "ResourceId": "{route53.Id}", "AddTags": {"Tag": {"Key": "team", "Value": "a"}}}`},
	{"ChangeResourceRecordSets", `{"Id": "{route53.Id}", "ChangeBatch": {"Changes": {"Change": {"Action": "CREATE", "ResourceRecordSet":
		{"Name": "db.corp.example", "Type": "A", "TTL": 60, "ResourceRecords": {"ResourceRecord": {"Value": "10.0.0.5"}}}}}}}`},
}

// addZoneNames adds the Route 53 entries to plausible's result. The keys are the names used on the wire.
func addZoneNames(v store.View, out map[string]string) {
	out["route53.vpcid"], out["route53.vpcregion"], out["route53.maxitems"] = out["VpcId"], region, "5"
	out["route53.recordname"], out["route53.Name"] = "db.corp.example", "new.example"
	for z := range store.HostedZonesByAccount.All(v, account) {
		out["route53.Id"], out["route53.hostedzoneid"], out["route53.ResourceId"] = z.ID, z.ID, z.ID
	}
	for h := range store.DNSHealthChecksByAccount.All(v, account) {
		out["route53.HealthCheckId"] = h.ID
	}
	for set := range store.DelegationSetsByAccount.All(v, account) {
		out["route53.DelegationSetId"], out["route53.delegationsetid"] = set.ID, set.ID
	}
}
