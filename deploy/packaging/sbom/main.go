// Command sbom prints the bill of materials of a release in the format CycloneDX 1.6. It lists what the given programs
// contain: Go, the Go modules that were linked, and the npm packages of the web console.
package main

import (
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/base64"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

type document struct {
	Format      string `json:"bomFormat"`
	SpecVersion string `json:"specVersion"`
	Version     int    `json:"version"`
	Metadata    struct {
		Component component `json:"component"`
	} `json:"metadata"`
	Components   []component  `json:"components"`
	Dependencies []dependency `json:"dependencies"`
}

type component struct {
	Type    string `json:"type"`
	Ref     string `json:"bom-ref"`
	Name    string `json:"name"`
	Version string `json:"version"`
	URL     string `json:"purl,omitempty"`
	Hashes  []hash `json:"hashes,omitempty"`
}

type hash struct {
	Algorithm string `json:"alg"`
	Content   string `json:"content"`
}

type dependency struct {
	Ref       string   `json:"ref"`
	DependsOn []string `json:"dependsOn"`
}

func main() {
	version := flag.String("version", "", "the release's version")
	lock := flag.String("npm", "", "the console's package-lock.json")
	flag.Parse()

	if err := write(os.Stdout, *version, *lock, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "sbom:", err)
		os.Exit(1)
	}
}

// write prints the document. It has no time and no serial number, so that the same programs give the same document.
func write(w io.Writer, version, lock string, programs []string) error {
	console, err := npmPackages(lock)
	if err != nil {
		return err
	}

	d := document{Format: "CycloneDX", SpecVersion: "1.6", Version: 1}
	d.Metadata.Component = component{Type: "application", Ref: "mica", Name: "mica", Version: version}
	all, release := map[string]component{}, dependency{Ref: "mica"}
	for _, path := range programs {
		program, parts, err := readProgram(path, version, console)
		if err != nil {
			return err
		}

		uses := dependency{Ref: program.Ref}
		for _, part := range parts {
			all[part.Ref] = part
			uses.DependsOn = append(uses.DependsOn, part.Ref)
		}
		all[program.Ref] = program
		release.DependsOn = append(release.DependsOn, program.Ref)
		d.Dependencies = append(d.Dependencies, uses)
	}

	d.Dependencies = append(d.Dependencies, release)
	for _, ref := range slices.Sorted(maps.Keys(all)) {
		d.Components = append(d.Components, all[ref])
	}
	out := json.NewEncoder(w)
	out.SetIndent("", "  ")
	return out.Encode(d)
}

// readProgram describes a program and its parts.
func readProgram(path, version string, console []component) (program component, parts []component, err error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return program, nil, err
	}
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return program, nil, err
	}

	name := filepath.Base(path)
	program = component{Type: "application", Ref: name, Name: name, Version: version}
	program.Hashes = []hash{{"SHA-256", fmt.Sprintf("%x", sha256.Sum256(content))}}

	parts = []component{library("golang", "stdlib", strings.TrimPrefix(info.GoVersion, "go"))}
	for _, module := range info.Deps {
		if module.Replace != nil {
			module = module.Replace
		}
		parts = append(parts, library("golang", module.Path, module.Version))
	}

	// The clients for macOS and Windows have no console.
	for _, s := range info.Settings {
		if s.Key == "GOOS" && s.Value == "linux" {
			parts = append(parts, console...)
		}
	}
	return program, parts, nil
}

func library(kind, name, version string) component {
	escape := strings.NewReplacer("@", "%40", "+", "%2B").Replace
	url := fmt.Sprintf("pkg:%s/%s@%s", kind, escape(name), escape(version))
	return component{Type: "library", Ref: url, Name: name, Version: version, URL: url}
}

// npmPackages returns the packages of a lock file, except the tools that only build and test.
func npmPackages(path string) (all []component, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var lock struct {
		Packages map[string]struct {
			Version, Integrity string
			Dev                bool
		}
	}
	if err := json.Unmarshal(text, &lock); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}

	const folder = "node_modules/"
	for _, place := range slices.Sorted(maps.Keys(lock.Packages)) {
		p, at := lock.Packages[place], strings.LastIndex(place, folder)
		if at < 0 || p.Dev {
			continue
		}

		// npm can install one version in several places.
		c := library("npm", place[at+len(folder):], p.Version)
		if slices.ContainsFunc(all, func(other component) bool { return other.Ref == c.Ref }) {
			continue
		}

		if encoded, ok := strings.CutPrefix(p.Integrity, "sha512-"); ok {
			sum, err := base64.StdEncoding.DecodeString(encoded)
			if err != nil {
				return nil, fmt.Errorf("%s: %s: %w", path, place, err)
			}
			c.Hashes = []hash{{"SHA-512", fmt.Sprintf("%x", sum)}}
		}
		all = append(all, c)
	}
	return all, nil
}
