// Package geolocation keeps the operator's table of the locations of IP addresses in the replicated state.
//
// Every server therefore answers from the same table, and a new server or a restored cloud has it without any file. Hosts
// do not get the table: a guest's private address says nothing about its location, so a guest is where its region is.
package geolocation

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/geo"
)

// partSize keeps the rows small enough for the store's leaves and for the frames of a snapshot.
const partSize = 256 << 10

// Import is a table that was checked and can be saved.
type Import struct {
	data    model.GeoData
	encoded []byte
	regions map[string]geo.Place
}

// Prepare checks an encoded table. Decoding a large table takes a while, so it is not part of a transaction.
func Prepare(encoded []byte, sources []model.GeoSource) (*Import, error) {
	table, err := geo.Decode(encoded)
	if err != nil {
		return nil, err
	}
	if table.Len() == 0 && len(table.Regions) == 0 {
		return nil, errors.New("the data has no location for any address or region")
	}

	data := model.GeoData{
		ID: model.GeoDataID, Digest: digest(encoded), Bytes: len(encoded),
		Ranges: table.Len(), Areas: areasOf(table), Sources: sources,
	}
	return &Import{data: data, encoded: encoded, regions: table.Regions}, nil
}

// Save replaces the cloud's table. All rows change in one transaction, so no server ever sees a part of a table.
func (in *Import) Save(tx *store.Tx) error {
	if !tx.Knows(schema.RegionCopies) {
		return store.ErrUpgrading
	}
	if err := Delete(tx); err != nil {
		return err
	}

	for i, piece := range slices.Collect(slices.Chunk(in.encoded, partSize)) {
		if err := store.GeoParts.Put(tx, &model.GeoPart{ID: fmt.Sprintf("%04d", i), Data: piece}); err != nil {
			return err
		}
	}

	for _, name := range slices.Sorted(maps.Keys(in.regions)) {
		p := in.regions[name]
		region := &model.GeoRegion{
			Name: name, Continent: p.Continent, Country: p.Country, Subdivision: p.Subdivision,
			Latitude: p.Latitude, Longitude: p.Longitude,
		}
		if err := store.GeoRegions.Put(tx, region); err != nil {
			return err
		}
	}

	data := in.data
	data.Imported = tx.Now()
	return store.GeoData.Put(tx, &data)
}

// Delete removes the cloud's table, if it has one.
func Delete(tx *store.Tx) error {
	if Data(tx) == nil {
		return nil
	}

	for part := range store.GeoParts.List(tx) {
		if err := store.GeoParts.Delete(tx, part.ID); err != nil {
			return err
		}
	}
	for region := range store.GeoRegions.List(tx) {
		if err := store.GeoRegions.Delete(tx, region.Name); err != nil {
			return err
		}
	}
	return store.GeoData.Delete(tx, model.GeoDataID)
}

// Data returns the description of the cloud's table, or nil if there is no table.
func Data(r store.Reader) *model.GeoData { return store.GeoData.Get(r, model.GeoDataID) }

// Region returns where the operator has said that a region is, or an unknown place.
func Region(r store.Reader, name string) geo.Place {
	region := store.GeoRegions.Get(r, name)
	if region == nil {
		return geo.Place{}
	}

	return geo.Place{
		Continent: region.Continent, Country: region.Country, Subdivision: region.Subdivision,
		Latitude: region.Latitude, Longitude: region.Longitude,
	}
}

// decoded is the table that was used last. The DNS listener and the APIs share it, because it can take 40 MB.
var decoded struct {
	sync.Mutex
	edition store.Edition // of the GeoData row, which is too large to decode for each question
	digest  string
	table   *geo.Table
	err     error
}

// Table returns the cloud's table, which the caller must not change. If there is no table, or if it cannot be decoded,
// the result is an empty table.
func Table(r store.Reader) (*geo.Table, error) {
	decoded.Lock()
	defer decoded.Unlock()

	edition := store.GeoData.Edition(r)
	if decoded.table != nil && decoded.edition == edition {
		return decoded.table, decoded.err
	}
	decoded.edition = edition

	switch data := Data(r); {
	case data == nil:
		decoded.digest, decoded.table, decoded.err = "", new(geo.Table), nil
	case data.Digest != decoded.digest:
		decoded.digest = data.Digest
		decoded.table, decoded.err = decode(r)
	}
	return decoded.table, decoded.err
}

func decode(r store.Reader) (*geo.Table, error) {
	var encoded []byte
	for part := range store.GeoParts.List(r) {
		encoded = append(encoded, part.Data...)
	}

	table, err := geo.Decode(encoded)
	if err != nil {
		return new(geo.Table), err
	}
	return table, nil
}

func digest(encoded []byte) string {
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:])
}
