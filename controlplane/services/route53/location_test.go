package route53_test

import (
	"fmt"
	"testing"
)

// routed returns a change of the A record www.example.org with an identifier and the member of a routing policy.
func routed(action, identifier, policy, address string) string {
	return set(fmt.Sprintf(`%s www.example.org A "SetIdentifier":%q,%s`, action, identifier, policy), address)
}

const askWWW = `TestDNSAnswer {"hostedzoneid":"$zone","recordname":"www.example.org","recordtype":"A"}`

func TestRefusedLocations(t *testing.T) {
	c := setup(t)
	for policy, want := range map[string]string{
		`"Region":"<eu>"`: "not a region's name",
		`"GeoLocation":{"ContinentCode":"EU","CountryCode":"DE"}`:                   "exactly one of ContinentCode",
		`"GeoLocation":{"ContinentCode":"XX"}`:                                      "must have the ContinentCode",
		`"GeoLocation":{"CountryCode":"de"}`:                                        "two capital letters",
		`"GeoLocation":{"CountryCode":"*","SubdivisionCode":"WA"}`:                  "together with a country",
		`"GeoProximityLocation":{"Bias":1}`:                                         "exactly one of AWSRegion",
		`"GeoProximityLocation":{"Coordinates":{"Latitude":"91","Longitude":"0"}}`:  "from -90 to 90",
		`"GeoProximityLocation":{"Coordinates":{"Latitude":"0","Longitude":"NaN"}}`: "from -90 to 90",
	} {
		c.Refused("InvalidChangeBatch: "+want, changeSets, routed("CREATE", "a", policy, "10.0.0.1"))
	}
	const west = `"Region":"eu-west-1"`
	c.Refused("InvalidInput: more than one", changeSets, routed("CREATE", "a", west+`,"Weight":1`, "10.0.0.1"))
	c.Do(changeSets, routed("CREATE", "a", west, "10.0.0.1"))
	c.Refused("InvalidChangeBatch: same name, type and location", changeSets, routed("CREATE", "b", west, "10.0.0.1"))
	c.Refused("InvalidChangeBatch: a latency set exists", changeSets, routed("CREATE", "b", `"GeoProximityLocation":{"AWSRegion":"x"}`, "10.0.0.1"))
	c.Refused("InvalidChangeBatch: do not match", changeSets, routed("DELETE", "a", `"Region":"eu-west-2"`, "10.0.0.1"))
}

func TestGeoproximityPrefersTheRegion(t *testing.T) {
	c := setup(t)
	c.Do(changeSets, all(routed("CREATE", "a", `"GeoProximityLocation":{"AWSRegion":"far-1"}`, "10.0.0.1"),
		routed("CREATE", "b", `"GeoProximityLocation":{"Coordinates":{"Latitude":"40.70","Longitude":"-74"},"Bias":5}`, "10.0.0.2")))
	c.Do(`ListResourceRecordSets {"Id":"$zone"}`).Want("ResourceRecordSets.3.GeoProximityLocation.Coordinates.Latitude", "40.70")
	c.Do(askWWW).Want("RecordData.0", "10.0.0.2")
	c.Do(changeSets, routed("CREATE", "c", `"GeoProximityLocation":{"AWSRegion":"`+region+`","Bias":-5}`, "10.0.0.3"))
	c.Do(askWWW).Want("RecordData.0", "10.0.0.3")
}

func TestAliasToAnOutsideName(t *testing.T) {
	c := setup(t)
	c.Do(changeSets, alias("CREATE www.example.org A", "ZELSEWHERE", "cdn.example.net"))
	c.Do(askWWW).Want("RecordData.0", "cdn.example.net.")
	if got := findings(t, c); got != "[]" {
		t.Errorf("findings: %s", got)
	}
}
