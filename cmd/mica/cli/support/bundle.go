package support

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
)

// folder contains all files of the archive, so that unpacking it overwrites nothing else.
const folder = "mica-support/"

// bundle is an archive that is being collected.
type bundle struct {
	created time.Time
	files   []file
	gaps    []string // the parts that are missing, with the reasons
}

type file struct{ name, text string }

// add adds a file. Any text can quote a URL, and any part of a URL but its host can be a secret.
func (b *bundle) add(name, text string) {
	b.files = append(b.files, file{name, shortenURLs(text)})
}

func (b *bundle) addJSON(name string, value any) {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		b.missing(name, err)
		return
	}
	b.add(name, string(text)+"\n")
}

func (b *bundle) missing(what string, why error) {
	b.gaps = append(b.gaps, what+": "+scrub(strings.ReplaceAll(why.Error(), "\n", "; ")))
}

func (b *bundle) readme() string {
	text := fmt.Sprintf("`mica support-bundle` wrote these files at %s.\n", b.created.UTC().Format(time.RFC3339)) +
		omitted + " stands for a value that could be a secret.\n" +
		"settings.txt and doctor.json have the settings that this command was given. Mica may be running with other flags.\n"

	for _, gap := range b.gaps {
		text += "\nNot included: " + gap + "\n"
	}
	return text
}

// archive returns the files as a compressed tar archive.
func (b *bundle) archive() ([]byte, error) {
	var out bytes.Buffer
	compressed := gzip.NewWriter(&out)
	archive := tar.NewWriter(compressed)

	for _, f := range append([]file{{"README.txt", b.readme()}}, b.files...) {
		header := &tar.Header{Name: folder + f.name, Mode: 0o600, Size: int64(len(f.text)), ModTime: b.created}
		if err := archive.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := archive.Write([]byte(f.text)); err != nil {
			return nil, err
		}
	}

	err := errors.Join(archive.Close(), compressed.Close())
	return out.Bytes(), err
}
