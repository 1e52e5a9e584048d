package route53

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/net/geo"
)

func registerGeolocations(r *kit.Registry) {
	wire.Handle(r, reads("ListGeoLocations", "geolocation"), listGeolocations)
	wire.Handle(r, reads("GetGeoLocation", "geolocation"), getGeolocation)
}

// defaultArea is the area of the record for all other clients.
var defaultArea = geolocation.Area{Country: model.AnyCountry}

// listGeolocations lists the areas for which a record can answer in this cloud.
func listGeolocations(c *action.Call, in *route53.ListGeoLocationsRequest) (*route53.ListGeoLocationsResponse, error) {
	areas := append([]geolocation.Area{defaultArea}, geolocation.Areas(geolocation.Data(c))...)

	start := geolocation.Area{
		Continent: ptr.Val(in.StartContinentCode), Country: ptr.Val(in.StartCountryCode), Subdivision: ptr.Val(in.StartSubdivisionCode),
	}
	first, _ := slices.BinarySearchFunc(areas, start, geolocation.Area.Compare)

	rows := kit.Map(areas[first:], func(a geolocation.Area) *geolocation.Area { return &a })
	p, err := takePage(in.MaxItems, hundred, slices.Values(rows), nil)
	if err != nil {
		return nil, err
	}

	return &route53.ListGeoLocationsResponse{
		GeoLocationDetailsList: kit.Map(p.rows, areaDetails), IsTruncated: p.truncated(), MaxItems: &p.size,
		NextContinentCode:   p.marker(func(a *geolocation.Area) string { return a.Continent }),
		NextCountryCode:     p.marker(func(a *geolocation.Area) string { return a.Country }),
		NextSubdivisionCode: p.marker(func(a *geolocation.Area) string { return a.Subdivision }),
	}, nil
}

func getGeolocation(c *action.Call, in *route53.GetGeoLocationRequest) (*route53.GetGeoLocationResponse, error) {
	area := geolocation.Area{
		Continent: ptr.Val(in.ContinentCode), Country: ptr.Val(in.CountryCode), Subdivision: ptr.Val(in.SubdivisionCode),
	}
	if area == (geolocation.Area{}) {
		area = defaultArea
	}

	if area != defaultArea && !geolocation.Covers(geolocation.Data(c), area) {
		return nil, notFound("NoSuchGeoLocation", "This cloud's geolocation data has no address in that area. ListGeoLocations lists the areas that it has.")
	}
	return &route53.GetGeoLocationResponse{GeoLocationDetails: areaDetails(&area)}, nil
}

// areaDetails has no names for countries and subdivisions, because a list of networks has only their codes.
func areaDetails(a *geolocation.Area) *route53.GeoLocationDetails {
	out := &route53.GeoLocationDetails{
		ContinentCode: ptr.NonZero(a.Continent), ContinentName: ptr.NonZero(geo.Continents[a.Continent]),
		CountryCode: ptr.NonZero(a.Country), SubdivisionCode: ptr.NonZero(a.Subdivision),
	}
	if *a == defaultArea {
		out.CountryName = new("Default")
	}
	return out
}

var recordsNeverAnswer = problem.Define(problem.Kind{
	Name: "geolocation-records-never-answer", Severity: problem.Warning, Needs: "route53:ListResourceRecordSets",
	Title: "Geolocation records of the zone {name} never answer", Page: "/network/{id}",
	Many: "zones have geolocation records that never answer", List: "/network/dns",
	Remedy:   problem.Remedy{Label: "Show records", Command: "aws route53 list-geo-locations"},
	Operator: problem.Remedy{Label: "Show records", Command: "mica geolocation import FILE"},
})

func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for z := range store.HostedZonesByAccount.Prefix(v, scope.Account) {
		if cause := whyUnanswered(v, z); cause != "" {
			out = append(out, recordsNeverAnswer.Of(model.Owned{Account: z.Account}, z.ID, showName(z.Name), cause))
		}
	}
	return out
}

// whyUnanswered says which of a zone's geolocation records no client can get, and why. It returns "" if there are none.
func whyUnanswered(r store.Reader, z *model.HostedZone) string {
	sets := slices.Collect(store.RecordSetsWithArea.All(r, z.ID))
	if len(sets) == 0 {
		return ""
	}

	// Only guests ask a private zone. Its records for other areas are not a mistake, because the same records often
	// exist in the zones of all sites.
	if z.Private {
		for _, vpc := range z.VPCs {
			if !geolocation.Region(r, vpc.Region).Known() {
				return fmt.Sprintf("Guests in %s get only the default record, because this cloud does not know where that region is. "+
					"The operator can import a list with a line such as `region:%[1]s DE` with `mica geolocation import`.", vpc.Region)
			}
		}
		return ""
	}

	data := geolocation.Data(r)
	if data == nil {
		return "All clients get the default record, or else an empty answer, because this cloud has no geolocation data. " +
			"The operator can supply it with `mica geolocation import`."
	}

	sets = slices.DeleteFunc(sets, func(set *model.RecordSet) bool { return geolocation.Covers(data, areaOf(set)) })
	if len(sets) == 0 {
		return ""
	}
	cause := fmt.Sprintf("The %s is for %s, where this cloud's geolocation data has no address.", describe(sets[0]), areaOf(sets[0]))
	if len(sets) > 1 {
		cause += fmt.Sprintf(" In all, %d records are for such areas.", len(sets))
	}
	return cause + " Choose another area, or ask the operator for better data."
}

func areaOf(set *model.RecordSet) geolocation.Area {
	return geolocation.Area{Continent: set.Location.Continent, Country: set.Location.Country, Subdivision: set.Location.Subdivision}
}
