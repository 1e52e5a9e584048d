// Package geofile builds a table of locations from databases in the MaxMind DB format, and from lists of networks.
//
// It runs in the client, so a server never parses these files, and never needs the memory for a whole database.
package geofile

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/net/geo"
)

// maxFile bounds a file after decompression, in bytes. The largest databases of cities have a third of that size.
const maxFile = 512 << 20

// Builder combines files into a table. Where files overlap, the later one applies. The zero value is ready to use.
type Builder struct {
	// CountriesOnly drops subdivisions and coordinates, which makes the table much smaller.
	CountriesOnly bool

	layers  []*layer
	regions map[string]geo.Place
}

// Source describes a file that was read.
type Source struct {
	// Database is the type that a database gives itself, such as GeoLite2-Country. It is empty for a list.
	Database string
	// Built is when a database was built.
	Built time.Time
}

// Read adds a database or a list. Either can be compressed with gzip, and a database can be in a tar archive, as its
// publishers offer it. After an error, the builder must not be used.
func (b *Builder) Read(file io.Reader) (Source, error) {
	content, err := unpack(file)
	if err != nil {
		return Source{}, err
	}

	if isDatabase(content) {
		return b.readDatabase(content)
	}
	return Source{}, b.readList(content, nil)
}

// ReadArea adds a list that has only networks, all of which are in one area. The area is a country, such as DE, a
// subdivision, such as US-WA, or a continent's name.
func (b *Builder) ReadArea(file io.Reader, area string) error {
	place, err := parseArea(area)
	if err != nil {
		return err
	}
	content, err := unpack(file)
	if err != nil {
		return err
	}

	return b.readList(content, &place)
}

// Table returns the table of all files.
func (b *Builder) Table() (*geo.Table, error) {
	t := &geo.Table{Places: []geo.Place{{}}, Regions: b.regions}
	indexes := map[geo.Place]int{{}: 0}

	for family, ranges := range []*geo.Ranges{ipv4: &t.IPv4, ipv6: &t.IPv6} {
		previous := 0
		for start, place := range overlay(b.layers, family) {
			index, ok := indexes[place]
			if !ok {
				index = len(t.Places)
				indexes[place] = index
				t.Places = append(t.Places, place)
			}

			if index != previous {
				ranges.Starts = append(ranges.Starts, start)
				ranges.Places = append(ranges.Places, uint16(index)) // Check refuses a table in which this overflows
				previous = index
			}
		}
	}

	if err := t.Check(); err != nil {
		return nil, err
	}
	return t, nil
}

// reduce returns the part of a place that the table keeps.
func (b *Builder) reduce(p geo.Place) geo.Place {
	if b.CountriesOnly {
		return geo.Place{Continent: p.Continent, Country: p.Country}
	}
	return p
}

// unpack returns the content of a file, without compression or an archive around it.
func unpack(file io.Reader) ([]byte, error) {
	in := bufio.NewReader(file)
	if beginsWith(in, "PK\x03\x04") {
		return nil, errors.New("it is a ZIP archive or a spreadsheet; unpack it, or save it as CSV")
	}

	if beginsWith(in, "\x1f\x8b") {
		plain, err := gzip.NewReader(in)
		if err != nil {
			return nil, err
		}
		in = bufio.NewReader(plain)
	}
	content, err := readAll(in)
	if err != nil {
		return nil, err
	}

	const tarMagicOffset = 257
	if len(content) > tarMagicOffset && bytes.HasPrefix(content[tarMagicOffset:], []byte("ustar")) {
		return databaseIn(tar.NewReader(bytes.NewReader(content)))
	}
	return content, nil
}

func beginsWith(in *bufio.Reader, magic string) bool {
	start, err := in.Peek(len(magic))
	return err == nil && string(start) == magic
}

func databaseIn(archive *tar.Reader) ([]byte, error) {
	for {
		entry, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil, errors.New("the archive has no file whose name ends in .mmdb")
		}
		if err != nil {
			return nil, err
		}

		// The tar command of macOS adds a file with attributes for each file, whose name begins with "._".
		if strings.HasSuffix(entry.Name, ".mmdb") && !strings.HasPrefix(entry.FileInfo().Name(), "._") {
			return readAll(archive)
		}
	}
}

func readAll(in io.Reader) ([]byte, error) {
	content, err := io.ReadAll(io.LimitReader(in, maxFile+1))
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, errors.New("it ends too early; download it again")
	}
	if err != nil {
		return nil, err
	}
	if len(content) > maxFile {
		return nil, fmt.Errorf("it is larger than %d MiB", maxFile>>20)
	}
	return content, nil
}
