// Package catalog lists where distributions publish their cloud images and checksums.
package catalog

import (
	"bufio"
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/userdoc"
	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/net/download"
)

//go:embed images.yaml
var own []byte

// Image is an entry; images.yaml says what its fields mean.
type Image struct {
	Name      string            `json:"name"`
	Title     string            `json:"title"`
	User      string            `json:"user"`
	URL       string            `json:"url"`
	Checksums string            `json:"checksums"`
	Arch      map[string]string `json:"arch"` // the site's names for x86_64 and arm64
	Note      string            `json:"note"`
	// Requirements are in the text form of package requirements.
	Requirements string `json:"requirements"`
}

// A Catalog lists images.
type Catalog []Image

// file is the content of a catalogue file.
type file struct {
	Replace bool    `json:"replace"` // drop all earlier entries
	Images  []Image `json:"images"`
}

// Load returns the built-in catalogue, extended by files. An entry of a later file replaces an entry of the same name,
// and is listed before the earlier entries.
func Load(files ...string) (Catalog, error) {
	c, err := Catalog(nil).add("the built-in catalogue", own)
	for _, name := range files {
		if err != nil {
			break
		}
		var b []byte
		if b, err = os.ReadFile(name); err == nil {
			c, err = c.add(name, b)
		}
	}
	return c, err
}

// DefaultFile extends the built-in catalogue if it exists.
const DefaultFile = "/etc/mica/images.yaml"

// Open returns the built-in catalogue extended by a file, or by DefaultFile if the name is empty.
func Open(file string) (Catalog, error) {
	if file != "" {
		return Load(file)
	}
	c, err := Load(DefaultFile)
	if errors.Is(err, fs.ErrNotExist) {
		return Load()
	}
	return c, err
}

func (c Catalog) add(name string, b []byte) (Catalog, error) {
	root, err := userdoc.Dialect{Local: true, Aliases: true}.Read(userdoc.Text(b))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if root == nil {
		return nil, fmt.Errorf("%s is empty: list images under `images:`, or remove the file to use only the built-in catalogue", name)
	}

	var f file
	if err := userdoc.Decode(root, &f); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	for _, i := range f.Images {
		if err := i.check(); err != nil {
			return nil, fmt.Errorf("%s: image %q: %w", name, i.Name, err)
		}
	}
	if f.Replace {
		return f.Images, nil
	}
	out := slices.Clone(f.Images)
	for _, i := range c {
		if !slices.ContainsFunc(f.Images, func(n Image) bool { return n.Name == i.Name }) {
			out = append(out, i)
		}
	}
	return out, nil
}

var validName = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)?$`)

func (i Image) check() error {
	if !validName.MatchString(i.Name) {
		return errors.New("the name must be SYSTEM/RELEASE in lower-case letters, digits, dots, dashes and underscores")
	}
	u, err := url.Parse(i.URL)
	switch {
	case err != nil:
		return err
	case (u.Scheme != "https" && u.Scheme != "http") || u.Host == "":
		return fmt.Errorf("url %q: expected an https or http URL", i.URL)
	case i.Checksums == "":
		return errors.New("checksums are missing: they are required to verify the download")
	}
	_, err = requirements.Parse(i.Requirements)
	return err
}

// Find returns the image with a name. A system's name without a version selects its first entry.
func (c Catalog) Find(name string) (Image, error) {
	name = strings.ToLower(name)
	for _, i := range c {
		if system, _, _ := strings.Cut(i.Name, "/"); i.Name == name || system == name {
			return i, nil
		}
	}
	system, _, _ := strings.Cut(name, "/")
	var others []string
	for _, i := range c {
		if strings.HasPrefix(i.Name, system+"/") || i.Name == system {
			others = append(others, i.Name)
		}
	}
	if others != nil {
		return Image{}, fmt.Errorf("the catalogue has no %s, only %s; you can add it in your own catalogue file", name, strings.Join(others, ", "))
	}
	return Image{}, fmt.Errorf("the catalogue has no %q; `mica image catalog` lists the available images", name)
}

// ImageName is the name of the entry's first AMI: debian-12 for debian/12.
func (i Image) ImageName() string { return strings.ReplaceAll(i.Name, "/", "-") }

// Description is the description of the entry's AMIs.
func (i Image) Description() string { return i.Title + " from " + i.Site() }

// Site is the host that has the image.
func (i Image) Site() string {
	u, err := url.Parse(i.URL)
	if err != nil {
		return ""
	}
	return u.Host
}

// Source is where an image and its checksums are, for one architecture.
type Source struct {
	URL       string
	Checksums string
}

// For returns the image's source for an architecture, given by Mica's name for it.
func (i Image) For(arch string) (Source, error) {
	word := i.Arch[arch]
	if i.Arch == nil {
		word = map[string]string{"x86_64": "x86_64", "arm64": "aarch64"}[arch]
	}
	if word == "" {
		return Source{}, fmt.Errorf("%s has no image for %s", i.Name, arch)
	}
	fill := func(s, file string) string { return strings.NewReplacer("{arch}", word, "{file}", file).Replace(s) }
	image, err := url.Parse(fill(i.URL, ""))
	if err != nil {
		return Source{}, err
	}
	sums, err := image.Parse(fill(i.Checksums, path.Base(image.Path)))
	if err != nil {
		return Source{}, err
	}
	return Source{URL: image.String(), Checksums: sums.String()}, nil
}

var (
	gnuLine  = lazy.Regexp(`^([0-9a-fA-F]{64}|[0-9a-fA-F]{128})\s+\*?(\S.*)$`)
	bsdLine  = regexp.MustCompile(`^SHA(?:256|512) ?\((.+)\) ?= ?([0-9a-fA-F]+)$`)
	bareLine = lazy.Regexp(`^([0-9a-fA-F]{64}|[0-9a-fA-F]{128})$`)
)

// Digest finds the image's digest in the published list, and prefers the longest. It accepts the formats of sha256sum
// and BSD, signed or not, and a bare digest if the list is named after the file.
func (s Source) Digest(list []byte) (download.Digest, error) {
	file, about := name(s.URL), name(s.Checksums)
	var best download.Digest
	take := func(digits string) {
		if d, err := download.ParseDigest(digits); err == nil && len(d) > len(best) {
			best = d
		}
	}
	for in := bufio.NewScanner(bytes.NewReader(list)); in.Scan(); {
		line := strings.TrimSpace(in.Text())
		if m := gnuLine().FindStringSubmatch(line); m != nil && path.Base(m[2]) == file {
			take(m[1])
		} else if m := bsdLine.FindStringSubmatch(line); m != nil && path.Base(m[1]) == file {
			take(m[2])
		} else if bareLine.MatchString(line) && strings.HasPrefix(about, file) {
			take(line)
		}
	}
	if best == "" {
		return "", fmt.Errorf("%s has no SHA-256 or SHA-512 for %s: the site may have changed; you can override the entry in your own catalogue file",
			about, file)
	}
	return best, nil
}

// name is a URL's file name.
func name(source string) string {
	u, err := url.Parse(source)
	if err != nil {
		return ""
	}
	return path.Base(u.Path)
}

// Architectures returns the architectures for which the system has an image.
func (i Image) Architectures() (out []string) {
	for _, arch := range []string{"x86_64", "arm64"} {
		if i.Arch == nil || i.Arch[arch] != "" {
			out = append(out, arch)
		}
	}
	return out
}
