package cfn

import (
	"maps"
	"path"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/route53"
)

var recordProperties = []string{
	"Type", "SetIdentifier", "TTL", "ResourceRecords", "AliasTarget", "HealthCheckId",
	"Failover", "GeoLocation", "GeoProximityLocation", "MultiValueAnswer", "Region", "Weight",
}

// A record set's ID is ZONE|NAME. Its type and set identifier can change, so they are in the Notes.
var recordSet = &provider.Provider{
	Type: "AWS::Route53::RecordSet", Ref: "Name", Ignored: []string{"Comment"}, Constant: []string{"HostedZoneId", "HostedZoneName", "Name"},
	Filled: map[string]string{"GeoProximityLocation.Bias": "0"},
	Create: provider.Op{
		Uses: append([]string{"Name", "HostedZoneId", "HostedZoneName"}, recordProperties...),
		Func: func(r *provider.Resource, _ provider.Map) {
			r.ID = zoneOf(r) + "|" + r.Props.Text("Name")
			replaceRecord(r, nil, wantedRecord(r))
		},
	},
	Read:   provider.Op{Func: readRecord},
	Delete: provider.Op{Func: func(r *provider.Resource, _ provider.Map) { replaceRecord(r, findRecord(r), nil) }},
	Settings: []provider.Setting{{
		Properties: recordProperties,
		Set:        provider.Op{Func: func(r *provider.Resource, _ provider.Map) { replaceRecord(r, findRecord(r), wantedRecord(r)) }},
	}},
}

func zoneOf(r *provider.Resource) string {
	id, name := r.Props.Text("HostedZoneId"), r.Props.Text("HostedZoneName")
	if (id == "") == (name == "") {
		r.Fail("Specify either HostedZoneId or HostedZoneName.")
	}
	if id != "" {
		return path.Base(id)
	}

	zones := r.Call("route53:ListHostedZonesByName", provider.Map{"DNSName": name, "MaxItems": 2})
	if !route53.SameName(zones.Text("HostedZones.0.Name"), name) {
		r.Fail("The account has no hosted zone with the name %.255s.", name)
	} else if route53.SameName(zones.Text("HostedZones.1.Name"), name) {
		r.Fail("Several hosted zones have the name %s. Specify HostedZoneId.", name)
	}
	return path.Base(zones.Text("HostedZones.0.Id"))
}

// wantedRecord returns the properties in the API's form.
func wantedRecord(r *provider.Resource) provider.Map {
	record := r.Props.Pick(recordProperties...)
	record["Name"] = r.Props["Name"]
	delete(record, "ResourceRecords")
	for _, text := range r.Props.List("ResourceRecords") {
		record["ResourceRecords"] = append(record.List("ResourceRecords"), provider.Map{"Value": text})
	}
	if record.Has("AliasTarget") {
		record.Set("AliasTarget.EvaluateTargetHealth", record.Bool("AliasTarget.EvaluateTargetHealth"))
	}
	return record
}

// replaceRecord deletes and creates in one batch. Unlike UPSERT, that never overwrites another record set. old or next may be nil.
func replaceRecord(r *provider.Resource, old, next provider.Map) {
	var changes []any
	if old != nil {
		changes = append(changes, provider.Map{"Action": "DELETE", "ResourceRecordSet": old})
	}
	if next != nil {
		changes = append(changes, provider.Map{"Action": "CREATE", "ResourceRecordSet": next})
		r.Notes["type"], r.Notes["set"] = next.Text("Type"), next.Text("SetIdentifier")
	}

	zone, _, _ := strings.Cut(r.ID, "|")
	r.Call("route53:ChangeResourceRecordSets", provider.Map{"HostedZoneId": zone, "ChangeBatch": provider.Map{"Changes": changes}})
}

// findRecord returns the record set in the API's form.
func findRecord(r *provider.Resource) provider.Map {
	zone, name, _ := strings.Cut(r.ID, "|")
	request := provider.Map{"HostedZoneId": zone, "StartRecordName": name, "StartRecordType": r.Notes["type"], "MaxItems": 1}
	if set := r.Notes["set"]; set != "" {
		request["StartRecordIdentifier"] = set
	}

	first := r.Call("route53:ListResourceRecordSets", request).Map("ResourceRecordSets.0")
	if !route53.SameName(first.Text("Name"), name) || first.Text("Type") != r.Notes["type"] ||
		first.Text("SetIdentifier") != r.Notes["set"] {
		r.Missing()
	}
	return first
}

func readRecord(r *provider.Resource, found provider.Map) {
	maps.Copy(found, findRecord(r))
	found["Name"], found["ResourceRecords"] = r.Props["Name"], found.Get("ResourceRecords.*.Value")
	if target := "AliasTarget.DNSName"; found.Has(target) {
		found.Set(target, spelledLike(r.Props.Text(target), found.Text(target)))
	}
}
