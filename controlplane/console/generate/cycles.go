package main

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// staticImport matches a statement that imports or re-exports a relative path, but not a dynamic import().
// esbuild's metafile would not do, because it leaves out the imports of types.
var staticImport = regexp.MustCompile(`(?m)^(?:import|export)\b(?:[\w\s{},*]*\bfrom)?\s*"(\.[^"]*)"`)

// checkCycles returns an error that names the files of an import cycle, if there is one.
func checkCycles(sources fs.FS) error {
	imports := map[string][]string{}
	err := fs.WalkDir(sources, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(sources, name)
		for _, match := range staticImport.FindAllSubmatch(text, -1) {
			imports[name] = append(imports[name], path.Join(path.Dir(name), string(match[1])))
		}
		return err
	})
	if err != nil {
		return err
	}

	visited := map[string]bool{}
	var visit func(importers, files []string) error
	visit = func(importers, files []string) error {
		for _, file := range files {
			if start := slices.Index(importers, file); start >= 0 {
				return fmt.Errorf("import cycle: %s -> %s", strings.Join(importers[start:], " -> "), file)
			}
			if visited[file] {
				continue
			}
			visited[file] = true
			if err := visit(append(importers, file), imports[file]); err != nil {
				return err
			}
		}
		return nil
	}
	return visit(nil, slices.Sorted(maps.Keys(imports)))
}
