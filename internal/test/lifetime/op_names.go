package lifetime

import (
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/net/geo/geofile"
)

// names is a public zone. Its name www has geolocation records, and its name db has failover records.
type names struct {
	zone, healthCheck string
	// turned says that the client is in the second country, and that the primary record is unhealthy.
	turned bool
}

const (
	zoneName      = "example.org"
	clientAddress = "198.18.0.1"
	// Both names answer firstAnswer at first, and secondAnswer when they are turned.
	firstAnswer  = "198.51.100.1"
	secondAnswer = "198.51.100.2"
)

// publishNames creates the zone. If that exists, it replaces the geolocation data and inverts the health check.
func (o *Owner) publishNames([]string) func() {
	_, simulated := o.w.(FileClients)
	skipUnless(simulated)

	return func() {
		if o.names == nil {
			o.createZone()
		} else {
			o.names.turned = !o.names.turned
			o.route53("UpdateHealthCheck", "healthcheck/"+o.names.healthCheck, fmt.Sprintf("<Inverted>%t</Inverted>", o.names.turned))
		}

		o.locateClient()
		o.swapped = time.Now() // a restore of an earlier state would bring the old answers back
	}
}

func (o *Owner) createZone() {
	zone := o.route53("CreateHostedZone", "hostedzone", "<Name>"+zoneName+"</Name><CallerReference>zone</CallerReference>")

	// A calculated check that needs no healthy child is healthy, and sends nothing.
	check := o.route53("CreateHealthCheck", "healthcheck", `<CallerReference>check</CallerReference>
		<HealthCheckConfig><Type>CALCULATED</Type><HealthThreshold>0</HealthThreshold></HealthCheckConfig>`)
	o.names = &names{zone: strings.TrimPrefix(zone.Zone, "/hostedzone/"), healthCheck: check.HealthCheck}

	changes := createRecord("www", firstAnswer, "<GeoLocation><CountryCode>DE</CountryCode></GeoLocation>") +
		createRecord("www", secondAnswer, "<GeoLocation><CountryCode>JP</CountryCode></GeoLocation>") +
		createRecord("www", "198.51.100.3", "<GeoLocation><CountryCode>*</CountryCode></GeoLocation>") +
		createRecord("db", firstAnswer, "<Failover>PRIMARY</Failover><HealthCheckId>"+check.HealthCheck+"</HealthCheckId>") +
		createRecord("db", secondAnswer, "<Failover>SECONDARY</Failover>")
	o.route53("ChangeResourceRecordSets", "hostedzone/"+o.names.zone+"/rrset", "<ChangeBatch><Changes>"+changes+"</Changes></ChangeBatch>")
}

func createRecord(name, address, routing string) string {
	return fmt.Sprintf(`<Change><Action>CREATE</Action><ResourceRecordSet>
		<Name>%s.%s</Name><Type>A</Type><TTL>60</TTL><SetIdentifier>%[3]s</SetIdentifier>%[4]s
		<ResourceRecords><ResourceRecord><Value>%[3]s</Value></ResourceRecord></ResourceRecords>
		</ResourceRecordSet></Change>`, name, zoneName, address, routing)
}

// locateClient imports geolocation data that knows only the client.
func (o *Owner) locateClient() {
	country := "DE"
	if o.names.turned {
		country = "JP"
	}

	var builder geofile.Builder
	_, err := builder.Read(strings.NewReader(clientAddress + "/32 " + country))
	o.must(err)
	table, err := builder.Table()
	o.must(err)
	encoded, err := table.Encode()
	o.must(err)

	data := adminapi.GeolocationImport{Sources: []adminapi.GeolocationSource{{File: "list.txt"}}, Table: encoded}
	o.must(o.w.Admin(o.ctx, "PUT "+adminapi.PathGeolocation, data, nil))
}

// checkNames requires that both names give the client the answer of the last publish-names.
func (o *Owner) checkNames() {
	if o.names == nil {
		return
	}
	want := firstAnswer
	if o.names.turned {
		want = secondAnswer
	}

	o.await(func() string {
		for _, name := range []string{"www", "db"} {
			query := fmt.Sprintf("hostedzoneid=%s&recordname=%s.%s&recordtype=A&resolverip=%s", o.names.zone, name, zoneName, clientAddress)
			if got := strings.Join(o.route53("TestDNSAnswer", "testdnsanswer?"+query, "").Records, " "); got != want {
				return fmt.Sprintf("%s.%s answers %q instead of %s", name, zoneName, got, want)
			}
		}
		return ""
	})
}

// route53Answer has the members that this file reads from any of Route 53's responses.
type route53Answer struct {
	Zone        string   `xml:"HostedZone>Id"`
	HealthCheck string   `xml:"HealthCheck>Id"`
	Records     []string `xml:"RecordData>RecordDataEntry"`
}

// route53 calls an action, with GET if it has no members. Mica's client does not speak Route 53's protocol.
func (o *Owner) route53(action, path, members string) (answer route53Answer) {
	method, body := http.MethodGet, ""
	if members != "" {
		method, body = http.MethodPost, fmt.Sprintf("<%[1]sRequest>%[2]s</%[1]sRequest>", action, members)
	}
	request, err := http.NewRequestWithContext(o.ctx, method, "/2013-04-01/"+path, nil)
	o.must(err)

	response, err := o.w.Send(request, "route53", []byte(body))
	o.must(err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	o.must(err)

	if response.StatusCode >= http.StatusMultipleChoices {
		o.must(fmt.Errorf("%s: %s", action, text))
	}
	o.must(xml.Unmarshal(text, &answer))
	return answer
}
