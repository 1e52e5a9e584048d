package adminapi

import (
	"encoding/json"
	"net/http"
	"net/netip"
	"time"

	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/net/geo"
)

const (
	// PathGeolocation returns a GeolocationView. It takes a GeolocationImport with PUT, and DELETE.
	PathGeolocation = "/v1/geolocation"
	// PathLocate returns the AddressLocation of the parameter "address".
	PathLocate = PathGeolocation + "/locate"
)

// MaxGeolocationSources admits a list for each country.
const MaxGeolocationSources = 300

// maxSourceText bounds the name of a file, and the type of a database.
const maxSourceText = 255

// GeolocationView describes the data from which DNS records learn where their clients are. It is zero if there is none.
type GeolocationView struct {
	Imported time.Time           `json:"imported,omitzero"`
	Sources  []GeolocationSource `json:"sources,omitempty"`
	// Ranges counts the ranges of addresses whose location is known.
	Ranges       int                  `json:"ranges"`
	Countries    int                  `json:"countries"`
	Subdivisions int                  `json:"subdivisions"`
	Bytes        int                  `json:"bytes"`
	Regions      map[string]geo.Place `json:"regions,omitempty"`
}

// GeolocationSource is a file from which the data was built. Only a database has a type and a date.
type GeolocationSource struct {
	File     string    `json:"file"`
	Database string    `json:"database,omitempty"`
	Built    time.Time `json:"built,omitzero"`
}

// GeolocationImport replaces the data.
type GeolocationImport struct {
	Sources []GeolocationSource `json:"sources"`
	// Table is the result of geo.Table.Encode.
	Table []byte `json:"table"`
}

// AddressLocation is what the data says about an address.
type AddressLocation struct {
	geo.Place
	// Network is the largest network around the address whose addresses all have that place.
	Network netip.Prefix `json:"network"`
}

func (a *API) registerGeolocation(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathGeolocation, answer(a.geolocation))
	handle("PUT "+PathGeolocation, answer(a.importGeolocation))
	handle("DELETE "+PathGeolocation, answer(a.deleteGeolocation))
	handle("GET "+PathLocate, answer(a.locate))
}

func (a *API) geolocation(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	data := geolocation.Data(v)
	if data == nil {
		return GeolocationView{}, nil
	}

	out := GeolocationView{Imported: data.Imported, Ranges: data.Ranges, Bytes: data.Bytes, Regions: map[string]geo.Place{}}
	for _, source := range data.Sources {
		out.Sources = append(out.Sources, GeolocationSource(source))
	}
	for region := range store.GeoRegions.List(v) {
		out.Regions[region.Name] = geolocation.Region(v, region.Name)
	}

	for _, area := range geolocation.Areas(data) {
		if area.Subdivision != "" {
			out.Subdivisions++
		} else if area.Country != "" {
			out.Countries++
		}
	}
	return out, nil
}

func (a *API) importGeolocation(r *http.Request) (any, error) {
	var in GeolocationImport
	if err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, 2*geo.MaxEncoded)).Decode(&in); err != nil {
		return nil, apierr.New("InvalidParameterValue", "cannot read the request: %v", err)
	}
	if len(in.Sources) > MaxGeolocationSources {
		return nil, apierr.New("InvalidParameterValue", "the data can come from at most %d files", MaxGeolocationSources)
	}

	var sources []model.GeoSource
	for _, source := range in.Sources {
		if len(source.File) > maxSourceText || len(source.Database) > maxSourceText {
			return nil, apierr.New("InvalidParameterValue", "the name of a file or a database is longer than %d bytes", maxSourceText)
		}
		source.Built = source.Built.UTC()
		sources = append(sources, model.GeoSource(source))
	}

	prepared, err := geolocation.Prepare(in.Table, sources)
	if err != nil {
		return nil, apierr.New("InvalidParameterValue", "nothing was changed: %v", err)
	}
	if err := a.DB.Update(r.Context(), store.Meta{Action: "ImportGeolocation", Actor: "operator"}, prepared.Save); err != nil {
		return nil, err
	}

	return a.geolocation(r)
}

var errNoGeolocation = apierr.WithStatus(http.StatusNotFound, "NotFound", "this cloud has no geolocation data; see `mica geolocation import --help`")

func (a *API) deleteGeolocation(r *http.Request) (any, error) {
	err := a.DB.Update(r.Context(), store.Meta{Action: "DeleteGeolocation", Actor: "operator"}, func(tx *store.Tx) error {
		if geolocation.Data(tx) == nil {
			return errNoGeolocation
		}
		return geolocation.Delete(tx)
	})
	if err != nil {
		return nil, err
	}

	return GeolocationView{}, nil
}

func (a *API) locate(r *http.Request) (any, error) {
	text := r.URL.Query().Get("address")
	address, err := netip.ParseAddr(text)
	if err != nil {
		return nil, apierr.New("InvalidParameterValue", "%.50q is not an IP address", text)
	}
	address = address.Unmap()

	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if geolocation.Data(v) == nil {
		return nil, errNoGeolocation
	}
	table, err := geolocation.Table(v)
	if err != nil {
		return nil, err
	}

	place, length := table.Lookup(address)
	return AddressLocation{Place: place, Network: netip.PrefixFrom(address, length).Masked()}, nil
}
