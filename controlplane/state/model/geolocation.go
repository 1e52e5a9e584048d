package model

import "time"

// GeoDataID is the key of the only GeoData row.
const GeoDataID = "geolocation"

// GeoData describes the operator's table of the locations of IP addresses. The GeoPart rows have the table itself.
type GeoData struct {
	ID string
	// Digest is the SHA-256 of the encoded table, in hexadecimal.
	Digest string
	// Bytes is the size of the encoded table.
	Bytes int
	// Ranges counts the ranges of addresses whose location is known.
	Ranges int
	// Areas has every continent (EU), country (/DE) and subdivision (/US/WA) with an address or a region, in order.
	Areas    []string
	Sources  []GeoSource
	Imported time.Time
}

// GeoSource is a file from which the table was built.
type GeoSource struct {
	File string
	// Database is the type of a database, and Built is its date. Both are empty for a list of networks.
	Database string
	Built    time.Time
}

// GeoPart is a piece of the encoded table. The order of the IDs is the order of the pieces.
type GeoPart struct {
	ID   string
	Data []byte
}

// GeoRegion is where the operator has said that a region is. The region can belong to another cloud.
type GeoRegion struct {
	Name                            string
	Continent, Country, Subdivision string
	Latitude, Longitude             float64 // two zeros mean that the position is unknown
}
