// Command generate writes the Go types of AWS actions from Amazon's published API
// models: api-2.json in the module github.com/aws/aws-sdk-go, which the go command
// downloads and verifies. Only names, types, bounds and enumerations are taken;
// the models' documentation lives in other files, which are not read.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"go/format"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// source is the module that carries the models, and the one place where its
// version is written.
const source = "github.com/aws/aws-sdk-go@v1.55.8"

// module is the path of the module that is written into.
const module = "github.com/micacloud/mica"

// service is what the file of actions says of a service.
type service struct {
	name    string
	model   string   // its path within the module
	target  string   // what clients name it by in the protocols below; empty is the model's own
	more    []string // protocols that clients speak besides the model's, as in protocols
	actions []string
}

// dir is the folder below -out that the service's package goes to. EC2's is -out itself.
func (s *service) dir() string {
	if s.name == "ec2" {
		return "."
	}
	return s.name
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("generate: ")
	actions := flag.String("actions", "actions.txt", "`file` with the services and their actions")
	later := flag.String("later", "", "`file` with members that came after the model")
	out := flag.String("out", ".", "`folder` of the generated packages")
	flag.Parse()
	if err := run(*actions, *later, *out); err != nil {
		log.Fatal(err)
	}
}

func run(actionsFile, laterFile, out string) error {
	wanted, err := readActions(actionsFile)
	if err != nil {
		return err
	}
	dir, err := moduleDir()
	if err != nil {
		return err
	}
	named, err := namedIn(filepath.Join(filepath.Dir(actionsFile), "../../.."))
	if err != nil {
		return err
	}
	for _, s := range wanted {
		m, err := load(filepath.Join(dir, s.model))
		if err != nil {
			return err
		}
		if laterFile != "" {
			if err := m.addLater(laterFile, s.name); err != nil {
				return err
			}
		}
		g, err := newGenerator(m, s.actions)
		if err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
		g.service, g.named = s, named
		if err := g.write(filepath.Join(out, s.dir()), path.Join("/controlplane/api/wire/gen", s.dir())); err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
	}
	return nil
}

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
		"table_gen_test.go": func() error { g.table(pkg, importPath); return nil },
	} {
		g.buf.Reset()
		clause := pkg
		if strings.HasSuffix(name, "_test.go") {
			clause += "_test"
		}
		g.printf("// Code generated from %s of %s; DO NOT EDIT.\n\n", g.service.model, source)
		if name == "types_gen.go" && g.service.name != "ec2" {
			g.printf("// Package %s holds the generated types of %s; see package gen.\n", pkg, g.Metadata.FullName)
		}
		g.printf("package %s\n", clause)
		if err := emit(); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if err := writeGo(filepath.Join(folder, name), g.buf.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

// readActions returns the services with their actions in the order of the file. It has a
// line "service NAME MODEL" for each service, and below it "NAME Action" for each action. Where
// clients speak more protocols than the model says, "TARGET PROTOCOL..." is at the line's end.
func readActions(file string) (out []*service, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	byName := map[string]*service{}
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		f := strings.Fields(line)
		if len(f) >= 3 && f[0] == "service" && byName[f[1]] == nil {
			s := &service{name: f[1], model: path.Join("models/apis", f[2], "api-2.json")}
			if len(f) > 4 {
				s.target, s.more = f[3], f[4:]
			}
			byName[s.name], out = s, append(out, s)
			continue
		}
		if len(f) == 0 {
			continue
		}
		s := byName[f[0]]
		if s == nil || len(f) != 2 {
			return nil, fmt.Errorf("%s: %q is not \"NAME Action\" of a service above it", file, strings.TrimSpace(line))
		}
		if slices.Contains(s.actions, f[1]) {
			return nil, fmt.Errorf("%s: %s %s is there twice", file, s.name, f[1])
		}
		s.actions = append(s.actions, f[1])
	}
	return out, nil
}

var qualified = regexp.MustCompile(`\b[a-z][a-z0-9]*\.([A-Z]\w*)`)

// namedIn returns what the Go files below a folder name of other packages, such as VolumeTypeGp3 of gen.VolumeTypeGp3.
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

// moduleDir asks the go command for the folder of source.
func moduleDir() (string, error) {
	cmd := exec.Command("go", "mod", "download", "-json", source)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	text, err := cmd.Output()
	var answer struct{ Dir, Error string }
	if jsonErr := json.Unmarshal(text, &answer); err == nil {
		err = jsonErr
	}
	if answer.Error != "" {
		err = errors.New(answer.Error)
	}
	if err != nil {
		return "", fmt.Errorf("download %s: %w\n%s", source, err, stderr.Bytes())
	}
	return answer.Dir, nil
}

// writeGo formats and writes, unless the file has that content already: an
// unchanged file keeps its time, and so the build cache its entries.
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
