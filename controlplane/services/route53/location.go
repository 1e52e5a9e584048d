package route53

import (
	"math"
	"regexp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

var (
	continents = []string{"AF", "AN", "AS", "EU", "NA", "OC", "SA"}
	// regionPattern also admits regions that this cloud lacks, because a record can describe an endpoint elsewhere.
	regionPattern      = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)
	countryPattern     = regexp.MustCompile(`^[A-Z]{2}$`)
	subdivisionPattern = regexp.MustCompile(`^[A-Z0-9]*$`)
	degreesPattern     = regexp.MustCompile(`^[-+]?[0-9]{1,3}(\.[0-9]{0,2})?$`)
)

// readLocation sets the policy and the location of a latency, geolocation or geoproximity set. The problem continues a
// sentence that begins with the set's name.
func readLocation(set *model.RecordSet, in *route53.ResourceRecordSet) (problem string) {
	switch geo, near := in.GeoLocation, in.GeoProximityLocation; {
	case in.Region != nil:
		set.Policy, set.Location.Region = model.RoutingLatency, *in.Region
		if !regionPattern.MatchString(*in.Region) {
			return "has a Region that is not a region's name"
		}
	case geo != nil:
		set.Policy, set.Location = model.RoutingGeolocation, model.RecordLocation{
			Continent: ptr.Val(geo.ContinentCode), Country: ptr.Val(geo.CountryCode), Subdivision: ptr.Val(geo.SubdivisionCode),
		}
		return badGeolocation(set.Location)
	case near != nil:
		point := ptr.Val(near.Coordinates)
		set.Policy, set.Location = model.RoutingGeoproximity, model.RecordLocation{
			Region: ptr.Val(near.AWSRegion), LocalZoneGroup: ptr.Val(near.LocalZoneGroup),
			Latitude: ptr.Val(point.Latitude), Longitude: ptr.Val(point.Longitude), Bias: int(ptr.Val(near.Bias)),
		}
		return badProximity(set.Location)
	}
	return ""
}

func badGeolocation(l model.RecordLocation) string {
	switch {
	case (l.Continent == "") == (l.Country == ""):
		return "must have exactly one of ContinentCode and CountryCode"
	case l.Continent != "" && !slices.Contains(continents, l.Continent):
		return "must have the ContinentCode AF, AN, AS, EU, NA, OC or SA"
	case l.Country != "" && l.Country != model.AnyCountry && !countryPattern.MatchString(l.Country):
		return "must have a CountryCode of two capital letters, or * for the default record"
	case l.Subdivision != "" && !countryPattern.MatchString(l.Country), !subdivisionPattern.MatchString(l.Subdivision):
		return "can have a SubdivisionCode only in capitals, and together with a country"
	}
	return ""
}

func badProximity(l model.RecordLocation) string {
	places := slices.DeleteFunc([]string{l.Region, l.LocalZoneGroup, l.Latitude}, func(place string) bool { return place == "" })
	switch {
	case len(places) != 1:
		return "must have exactly one of AWSRegion, LocalZoneGroup and Coordinates"
	case l.Latitude == "" && !regionPattern.MatchString(places[0]):
		return "has an AWSRegion or LocalZoneGroup that is not a valid name"
	case l.Latitude != "" && (!isDegrees(l.Latitude, 90) || !isDegrees(l.Longitude, 180)):
		return "must have a Latitude from -90 to 90 and a Longitude from -180 to 180, with at most two decimals"
	}
	return ""
}

func isDegrees(text string, most float64) bool {
	degrees, err := strconv.ParseFloat(text, 64)
	return err == nil && degreesPattern.MatchString(text) && math.Abs(degrees) <= most
}

// samePlace reports whether two sets of one policy are for the same region or area. Geoproximity sets may share a place.
func samePlace(x, y *model.RecordSet) bool {
	return (x.Policy == model.RoutingLatency || x.Policy == model.RoutingGeolocation) && x.Location == y.Location
}

func addLocation(out *route53.ResourceRecordSet, set *model.RecordSet) {
	l := set.Location
	switch set.Policy {
	case model.RoutingLatency:
		out.Region = &l.Region
	case model.RoutingGeolocation:
		out.GeoLocation = &route53.GeoLocation{
			ContinentCode: ptr.NonZero(l.Continent), CountryCode: ptr.NonZero(l.Country), SubdivisionCode: ptr.NonZero(l.Subdivision),
		}
	case model.RoutingGeoproximity:
		out.GeoProximityLocation = &route53.GeoProximityLocation{
			AWSRegion: ptr.NonZero(l.Region), LocalZoneGroup: ptr.NonZero(l.LocalZoneGroup), Bias: new(int64(l.Bias)),
		}
		if l.Latitude != "" {
			out.GeoProximityLocation.Coordinates = &route53.Coordinates{Latitude: &l.Latitude, Longitude: &l.Longitude}
		}
	}
}

func isDefaultLocation(set *model.RecordSet) bool { return set.Location.Country == model.AnyCountry }
