package e2e

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/test/geotest"
	"github.com/micacloud/mica/internal/test/harness"
)

func TestDoctorAsksForACurrentGeolocationDatabase(t *testing.T) {
	t.Parallel()
	m := Start(t, Options{Sim: true})
	database := func(built time.Time) string {
		file := filepath.Join(t.TempDir(), "world.mmdb")
		germany := geotest.City(geo.Place{Continent: "EU", Country: "DE"})
		writePrivateFile(t, file, geotest.DatabaseBuiltAt(t, built.Unix(), map[string]geotest.Record{"10.0.0.0/8": germany}))
		return file
	}

	mica := harness.CLI(func(args ...string) (string, error) {
		out, err := m.tryCLI(args...)
		if args[0] == "doctor" { // another finding may make it fail, which it says after the JSON
			return out[strings.Index(out, "[") : strings.LastIndex(out, "]")+1], nil
		}
		return out, err
	})

	m.CLI("geolocation", "import", database(time.Now().AddDate(-2, 0, 0)))
	mica.FollowAdvice(t, "DNS geolocation", "geolocation import", database(time.Now()))
}
