// Command generate writes the Go types of AWS actions from Amazon's API models (package models) and
// the hand-written lists of package members. It takes only names, types, bounds and enumerations from the models.
package main

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"go/format"
	"io/fs"
	"log"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
)

// module is the path of the module that is written into.
const module = "github.com/micacloud/mica"

// service has the hand-written input for one service.
type service struct {
	name    string
	actions []string
	list    lists.List
}

// dir is the folder below -out that the service's package goes to. EC2's is -out itself.
func (s *service) dir() string {
	if s.name == "ec2" {
		return "."
	}
	return s.name
}

func (s *service) importPath() string { return path.Join(module, "controlplane/api/wire/gen", s.dir()) }

func main() {
	log.SetFlags(0)
	log.SetPrefix("generate: ")
	services := flag.String("services", "services.txt", "`file` with the services")
	out := flag.String("out", ".", "`folder` of the generated packages")
	flag.Parse()
	if err := run(*services, *out); err != nil {
		log.Fatal(err)
	}
}

func run(servicesFile, out string) error {
	wanted, err := readServices(servicesFile)
	if err != nil {
		return err
	}
	named, err := namedIn(filepath.Join(filepath.Dir(servicesFile), "../../.."))
	if err != nil {
		return err
	}

	var tests testTables
	for _, s := range wanted {
		m, err := load(s.name)
		if err != nil {
			return err
		}
		if err := m.apply(s.list); err != nil {
			return err
		}
		g, err := newGenerator(m, s.actions)
		if err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
		g.service, g.named, g.list = s, named, s.list
		if err := g.write(filepath.Join(out, s.dir()), s.importPath()); err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
		if len(g.actions) > 0 {
			tests.add(g)
		}
	}

	if err := tests.write(filepath.Join(out, testDir)); err != nil {
		return err
	}
	return writeGo(filepath.Join(out, "restxml_gen.go"), fmt.Appendf(nil, restXMLFile, models.RESTXML()))
}

const restXMLFile = `// Code generated from gen/models; DO NOT EDIT.

package gen

// RESTXML has the signing names of the AWS services that speak REST-XML.
var RESTXML = %#v
`

// write writes the files of one package.
func (g *generator) write(folder, importPath string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	pkg := path.Base(importPath)
	for name, emit := range map[string]func() error{
		"types_gen.go":      g.types,
		"decode_gen.go":     g.decoders,
		"encode_gen.go":     g.encoders,
		"operations_gen.go": g.operations,
	} {
		if len(g.actions) == 0 && (name == "decode_gen.go" || name == "encode_gen.go") {
			continue
		}

		g.buf.Reset()
		g.printf("// Code generated from gen/models and gen/members/%s.txt; DO NOT EDIT.\n\n", g.service.name)
		if name == "types_gen.go" && g.service.name != "ec2" {
			g.printf("// Package %s holds the generated types of %s; see package gen.\n", pkg, g.Metadata.FullName)
		}
		g.printf("package %s\n", pkg)
		if err := emit(); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if err := writeGo(filepath.Join(folder, name), g.buf.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

// readServices returns the services in the order of a file, which has a line "service NAME MODEL" for each.
func readServices(file string) (out []*service, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}

	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		f := strings.Fields(line)
		if len(f) == 0 {
			continue
		}
		if len(f) != 3 || f[0] != "service" || slices.ContainsFunc(out, func(s *service) bool { return s.name == f[1] }) {
			return nil, fmt.Errorf("%s: %q is not \"service NAME MODEL\" with a new name", file, strings.TrimSpace(line))
		}

		list, err := readList(filepath.Dir(file), f[1])
		if err != nil {
			return nil, err
		}
		out = append(out, &service{name: f[1], actions: list.Actions(), list: list})
	}
	return out, nil
}

// readList reads a service's list of members beside services.txt. The embedded copy would be stale in a generator that
// was built earlier.
func readList(dir, service string) (lists.List, error) {
	text, err := os.ReadFile(filepath.Join(dir, "members", service+".txt"))
	if err != nil {
		return nil, fmt.Errorf("each service needs a list in gen/members: %w", err)
	}
	return lists.Parse("gen/members/"+service+".txt", string(text))
}

var qualified = regexp.MustCompile(`\b[a-z][a-z0-9]*\.([A-Z]\w*)`)

// namedIn returns the identifiers of other packages that the Go files below a folder use, such as VolumeTypeGp3 for
// gen.VolumeTypeGp3.
func namedIn(root string) (map[string]bool, error) {
	named := map[string]bool{}
	err := filepath.WalkDir(root, func(file string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".go" {
			return err
		}
		text, err := os.ReadFile(file)
		for _, m := range qualified.FindAllSubmatch(text, -1) {
			named[string(m[1])] = true
		}
		return err
	})
	return named, err
}

// writeGo formats and writes a file, unless it already has that content. An unchanged file keeps its modification time,
// so the build cache stays valid.
func writeGo(file string, text []byte) error {
	text, err := format.Source(text)
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if have, err := os.ReadFile(file); err == nil && bytes.Equal(have, text) {
		return nil
	}
	return os.WriteFile(file, text, 0o644)
}

// sorted returns the keys of m in order.
func sorted[K cmp.Ordered, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}
