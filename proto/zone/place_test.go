package zone

import (
	"math"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestAngle(t *testing.T) {
	const earthRadius = 6371 // km
	for _, c := range []struct {
		from, to *Place
		km       float64
	}{
		{&Place{Latitude: 51.51, Longitude: -0.13}, &Place{Latitude: 40.71, Longitude: -74.01}, 5570}, // London to New York
		{&Place{Longitude: 179.5}, &Place{Longitude: -179.5}, 111},
		{&Place{Latitude: 90}, &Place{Latitude: -90}, 20015},
	} {
		if got := earthRadius * angle(c.from, c.to); math.Abs(got-c.km) > 1 {
			t.Errorf("%v to %v: %.0f km, want %.0f", c.from, c.to, got, c.km)
		}
	}
}

// TestBias has the example of Route 53's manual: a bias of 50 makes 150 km count as 75, which is nearer than 100.
func TestBias(t *testing.T) {
	client := &Place{Longitude: 10}
	for _, c := range []struct {
		farBias, nearBias int32
		want              string
	}{{0, 0, "near"}, {50, 0, "far"}, {30, 0, "near"}, {0, -30, "near"}, {0, -40, "far"}} {
		far := &Set{SetIdentifier: "far", Place: &Place{Longitude: 11.5}, Bias: c.farBias}
		near := &Set{SetIdentifier: "near", Place: &Place{Longitude: 9}, Bias: c.nearBias}
		if got := byNearness([]*Set{far, near}, client, "")[0].SetIdentifier; got != c.want {
			t.Errorf("with the biases %d and %d, %s answers", c.farBias, c.nearBias, got)
		}
	}
}

func TestUnhealthyAreasFallBack(t *testing.T) {
	sets := []*Set{
		{Policy: agentpb.RecordSet_LOCATION, Place: &Place{Country: "US", Subdivision: "WA"}},
		{Policy: agentpb.RecordSet_LOCATION, Place: &Place{Country: "US"}},
		{Policy: agentpb.RecordSet_LOCATION, Place: &Place{Continent: "NA"}},
		{Policy: agentpb.RecordSet_DEFAULT_LOCATION},
		{Policy: agentpb.RecordSet_LOCATION, Place: &Place{Country: "AU", Subdivision: "WA"}},
		{Policy: agentpb.RecordSet_LOCATION}, // from a server of an earlier release
	}
	var x Index
	for i := range sets {
		set := sets[len(sets)-1-i]
		set.Zone, set.Name, set.Type, set.Data = "Z", "z.", 1, [][]byte{{10, 0, 0, byte(len(sets) - 1 - i)}}
		x.Replace(nil, set)
	}
	z := open(&x)
	z.Locate = func() *Place { return &Place{Continent: "NA", Country: "US", Subdivision: "WA"} }

	// When all areas of the client have failed, the smallest one answers again.
	for failed, want := range []string{"10.0.0.0", "10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.0"} {
		if got := z.Lookup("z.", dns.TypeA).Answer; len(got) != 1 || dns.Field(got[0], 1) != want {
			t.Errorf("after %d failures: got %v, want %s", failed, got, want)
		}
		sets[failed].Unhealthy = true
	}
}
