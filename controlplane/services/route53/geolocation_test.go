package route53_test

import (
	"strings"
	"testing"

	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

const askWWWFrom = `TestDNSAnswer {"hostedzoneid":"$zone","recordname":"www.example.org","recordtype":"A",%s}`

func wantFinding(t *testing.T, c *servicetest.Caller, want string) {
	t.Helper()
	if got := findings(t, c); !strings.Contains(got, want) {
		t.Errorf("findings: %s, want %s", got, want)
	}
}

func TestGeolocationNeedsDataAndADefault(t *testing.T) {
	c := setup(t)
	c.Do(changeSets, routed("CREATE", "a", `"GeoLocation":{"CountryCode":"US","SubdivisionCode":"WA"}`, "10.0.0.1"))
	c.Do(`ListResourceRecordSets {"Id":"$zone"}`).Want("ResourceRecordSets.2.GeoLocation.SubdivisionCode", "WA")
	c.Do(askWWW).Want("ResponseCode", "NOERROR").Want("RecordData.#", "0")
	wantFinding(t, c, "has no default record")

	c.Do(changeSets, routed("CREATE", "b", `"GeoLocation":{"CountryCode":"*"}`, "10.0.0.2"))
	c.Do(askWWW).Want("RecordData.0", "10.0.0.2")
	wantFinding(t, c, "this cloud has no geolocation data")

	ns.Locate(t, c.DB, "10.1.0.0/16 US")
	wantFinding(t, c, "is for US-WA, where this cloud's geolocation data has no address")

	ns.Locate(t, c.DB, "10.1.0.0/16 US-WA")
	wantFinding(t, c, "[]")
}

func TestAnswerSimulatesAClient(t *testing.T) {
	c := setup(t)
	c.Do(changeSets, all(
		routed("CREATE", "a", `"GeoLocation":{"CountryCode":"DE"}`, "10.0.0.1"),
		routed("CREATE", "b", `"GeoLocation":{"ContinentCode":"NA"}`, "10.0.0.2"),
		routed("CREATE", "c", `"GeoLocation":{"CountryCode":"*"}`, "10.0.0.3"),
	))
	ns.Locate(t, c.DB, "198.18.0.0/16 DE\n198.18.1.128/25 US\n2001:db8:0:1::/64 US")

	for client, want := range map[string]string{
		`"resolverip":"198.18.0.1"`:                                         "10.0.0.1",
		`"resolverip":"198.18.1.200"`:                                       "10.0.0.2",
		`"resolverip":"198.51.100.1"`:                                       "10.0.0.3",
		`"resolverip":"198.51.100.1","edns0clientsubnetip":"198.18.1.200"`:  "10.0.0.1", // a /24
		`"edns0clientsubnetip":"198.18.1.200","edns0clientsubnetmask":"32"`: "10.0.0.2",
		`"edns0clientsubnetip":"2001:db8:0:1::9"`:                           "10.0.0.2",
	} {
		c.Do(askWWWFrom, client).Want("RecordData.0", want)
	}

	for client, want := range map[string]string{
		`"resolverip":"resolver"`:                                       "ResolverIP",
		`"edns0clientsubnetip":"10.0.0.0/8"`:                            "not an IP address",
		`"edns0clientsubnetmask":"24"`:                                  "requires EDNS0ClientSubnetIP",
		`"edns0clientsubnetip":"10.0.0.1","edns0clientsubnetmask":"33"`: "from 0 to 32",
	} {
		c.Refused("InvalidInput: "+want, askWWWFrom, client)
	}
}

func TestPrivateZoneIsWhereItsRegionIs(t *testing.T) {
	c := servicetest.NewCaller(t, "route53")
	_, vpc := newVPC(c)
	c.Vars["zone"] = strings.TrimPrefix(c.Do(newPrivate, "example.org", "private", vpc).Get("HostedZone.Id"), "/hostedzone/")
	c.Do(changeSets, all(
		routed("CREATE", "a", `"GeoLocation":{"CountryCode":"JP"}`, "10.0.0.1"),
		routed("CREATE", "b", `"GeoLocation":{"CountryCode":"*"}`, "10.0.0.2"),
	))

	ns.Locate(t, c.DB, "10.0.0.0/8 JP")
	c.Do(askWWWFrom, `"resolverip":"10.0.0.2"`).Want("RecordData.0", "10.0.0.2")
	wantFinding(t, c, "region:"+region)

	ns.Locate(t, c.DB, "region:"+region+" JP")
	c.Do(askWWW).Want("RecordData.0", "10.0.0.1")
	wantFinding(t, c, "[]")
}

func TestGeolocationsAreThoseOfTheData(t *testing.T) {
	c := setup(t)
	c.Do(`ListGeoLocations {}`).Want("GeoLocationDetailsList.#", "1").Want("GeoLocationDetailsList.0.CountryCode", "*")
	c.Refused("NoSuchGeoLocation", `GetGeoLocation {"countrycode":"DE"}`)

	ns.Locate(t, c.DB, "10.1.0.0/16 DE\n10.2.0.0/16 US-WA")
	c.Do(`ListGeoLocations {"maxitems":"3"}`).
		Want("GeoLocationDetailsList.1.CountryCode", "DE").
		Want("NextCountryCode", "US").
		Want("NextSubdivisionCode", "WA")
	c.Do(`ListGeoLocations {"startcountrycode":"US","startsubdivisioncode":"WA"}`).
		Want("GeoLocationDetailsList.#", "3").
		Want("GeoLocationDetailsList.2.ContinentName", "North America").
		Want("IsTruncated", "false")

	c.Do(`GetGeoLocation {"continentcode":"EU"}`).Want("GeoLocationDetails.ContinentName", "Europe")
	c.Do(`GetGeoLocation {"countrycode":"US","subdivisioncode":"WA"}`).Want("GeoLocationDetails.SubdivisionCode", "WA")
	c.Refused("NoSuchGeoLocation", `GetGeoLocation {"countrycode":"US","subdivisioncode":"OR"}`)
}
