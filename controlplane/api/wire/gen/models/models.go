// Package models holds Amazon's API models of the services that Mica has, without their documentation. The generator
// and tests read them; the mica binary does not contain them. update.py copies them from the botocore release
// that source.txt pins. The uncompressed models are written by hand, for services that only Mica has.
package models

import (
	"compress/gzip"
	"embed"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

//go:embed *.json.gz *.json
var files embed.FS

//go:embed source.txt
var source string

// Own reports whether a service is Mica's own, so that AWS publishes nothing about it.
func Own(service string) bool {
	_, err := fs.Stat(files, service+".json")
	return err == nil
}

// Read returns the service-2.json of a service, by the name that services.txt gives the service.
func Read(service string) ([]byte, error) {
	if Own(service) {
		return files.ReadFile(service + ".json")
	}
	f, err := files.Open(service + ".json.gz")
	if err != nil {
		return nil, fmt.Errorf("%s has no model; run make update-models: %w", service, err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return nil, fmt.Errorf("read the model of %s: %w", service, err)
	}
	return io.ReadAll(z)
}

// RESTXML returns the signing names of all AWS services that speak REST-XML.
func RESTXML() []string {
	for line := range strings.Lines(source) {
		if names, ok := strings.CutPrefix(line, "rest-xml "); ok {
			return strings.Fields(names)
		}
	}
	return nil
}
