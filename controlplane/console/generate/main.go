// Generate writes the pages' types of the server's JSON, and bundles web into dist. Run it with `make generate`.
// It needs npm for the packages in the lock file. Building Mica needs neither, because dist is committed.
// With -check it writes nothing. It checks the pages' imports and types, runs their unit tests, and verifies that the
// generated files are current.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Mica</title>
<link rel="icon" href="/console/%s">
<link rel="stylesheet" href="/console/%s">
<script type="module" src="/console/%s"></script>%s
<div id="console"></div>
<noscript>Mica's console needs JavaScript. The AWS CLI and SDKs do not.</noscript>
`

var imported = regexp.MustCompile(`(?:from|import)"(/console/part-\w+\.js)"`)

func main() {
	check := flag.Bool("check", false, "check the pages and verify that the generated files are current")
	flag.Parse()
	if err := run(*check); err != nil {
		fmt.Fprintln(os.Stderr, "console:", err)
		os.Exit(1)
	}
}

func run(check bool) error {
	if err := packages(); err != nil {
		return err
	}

	// The bundle contains this module, so it is written first.
	if !check {
		if err := os.WriteFile(configRulesFile, configRules(), 0o644); err != nil {
			return err
		}
	}

	files, err := bundle()
	if err != nil {
		return err
	}
	files[configRulesFile] = configRules()
	// The bundle does not depend on this file, because the pages import only types from it.
	files["web/src/data/types.gen.ts"] = typeScript(reflect.TypeFor[roots]())
	if files["dist/pages.json"], err = registry(); err != nil {
		return err
	}

	if !check {
		return write(files)
	}
	return errors.Join(same(files), checkCycles(os.DirFS("web/src")), checkCommands(os.DirFS("web/src")), checkTypes(), runUnitTests())
}

// bundle returns the files of dist, and NOTICE with the licences of what is in them.
func bundle() (map[string][]byte, error) {
	out := api.Build(api.BuildOptions{
		EntryPointsAdvanced: []api.EntryPoint{{InputPath: "web/src/main.tsx", OutputPath: "main"}, {InputPath: "web/src/favicon.svg", OutputPath: "favicon"}},
		Outdir:              "dist", Bundle: true, Splitting: true, Format: api.FormatESModule, Target: api.ES2022, Platform: api.PlatformBrowser,
		MinifySyntax: true, MinifyWhitespace: true, MinifyIdentifiers: true, JSX: api.JSXAutomatic, JSXImportSource: "preact",
		Loader:     map[string]api.Loader{".md": api.LoaderText, ".woff2": api.LoaderFile, ".svg": api.LoaderCopy},
		EntryNames: "[name]-[hash]", ChunkNames: "part-[hash]", PublicPath: "/console", LegalComments: api.LegalCommentsNone, Charset: api.CharsetUTF8, LogLevel: api.LogLevelWarning,
	})
	if len(out.Errors) > 0 {
		return nil, fmt.Errorf("%d errors", len(out.Errors))
	}
	files := map[string][]byte{}
	var script, style, icon string
	for _, f := range out.OutputFiles {
		name := filepath.Base(f.Path)
		switch {
		case strings.HasPrefix(name, "main-") && strings.HasSuffix(name, ".js"):
			script = name
		case strings.HasPrefix(name, "main-") && strings.HasSuffix(name, ".css"):
			style = name
		case strings.HasPrefix(name, "favicon-"):
			icon = name
		}
		files["dist/"+name] = f.Contents
	}
	var early string // preloads the script's static imports, so that they load in parallel with it
	for _, m := range imported.FindAllSubmatch(files["dist/"+script], -1) {
		early += fmt.Sprintf("\n<link rel=\"modulepreload\" href=%q>", m[1])
	}
	files["dist/index.html"] = fmt.Appendf(nil, page, icon, style, script, early)
	var err error
	files["NOTICE"], err = notice()
	return files, err
}

func write(files map[string][]byte) error {
	if err := errors.Join(os.RemoveAll("dist"), os.MkdirAll("dist", 0o755)); err != nil {
		return err
	}
	for name, b := range files {
		if err := os.WriteFile(name, b, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// same returns an error unless the files on disk are exactly the given files.
func same(files map[string][]byte) error {
	have, err := filepath.Glob("dist/*")
	if err != nil {
		return err
	}
	for name, want := range files {
		if got, err := os.ReadFile(name); err != nil || !bytes.Equal(got, want) {
			return fmt.Errorf("%s is out of date: run make generate", name)
		}
	}
	if slices.ContainsFunc(have, func(name string) bool { return files[name] == nil }) {
		return errors.New("dist contains stale files: run make generate")
	}
	return nil
}

// checkTypes runs the TypeScript compiler on the pages.
func checkTypes() error {
	tsc := exec.Command("node", "node_modules/typescript/bin/tsc", "-p", ".")
	tsc.Dir, tsc.Stdout, tsc.Stderr = "web", os.Stderr, os.Stderr
	if err := tsc.Run(); err != nil {
		return fmt.Errorf("type check failed: %w", err)
	}
	return nil
}

// packages installs the packages in the lock file, unless they are installed. It does not run their scripts.
func packages() error {
	lock, err := os.ReadFile("web/package-lock.json")
	if err != nil {
		return err
	}
	const have = "web/node_modules/.lock"
	if was, err := os.ReadFile(have); err == nil && string(was) == string(lock) {
		return nil
	}
	npm := exec.Command("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund")
	npm.Dir, npm.Stdout, npm.Stderr = "web", os.Stderr, os.Stderr
	if err := npm.Run(); err != nil {
		return fmt.Errorf("npm ci: %w (on Debian, install the packages nodejs and npm)", err)
	}
	return os.WriteFile(have, lock, 0o644)
}

// licences lists the licence files of the bundled packages, by the package that the pages import.
var licences = map[string][]string{
	"uplot":                      {"LICENSE"},
	"lucide":                     {"LICENSE"},
	"@fontsource-variable/inter": {"LICENSE"},
	"marked":                     {"LICENSE"},
	"preact":                     {"LICENSE"},
	"@xterm/xterm":               {"LICENSE"},
	"@xterm/addon-fit":           {"LICENSE"},
	"@novnc/novnc":               {"LICENSE.txt", "docs/LICENSE.MPL-2.0", "vendor/pako/LICENSE"},
}

func notice() ([]byte, error) {
	var b strings.Builder
	b.WriteString("The console contains these packages, unchanged. Each address has the source.\n")
	for _, name := range slices.Sorted(maps.Keys(licences)) {
		dir := filepath.Join("web/node_modules", name)
		var about struct {
			Version    string
			Repository json.RawMessage // an address, or an object with one
		}
		text, err := os.ReadFile(filepath.Join(dir, "package.json"))
		if err == nil {
			err = json.Unmarshal(text, &about)
		}
		if err != nil {
			return nil, err
		}
		var source struct{ URL string }
		if json.Unmarshal(about.Repository, &source) != nil {
			_ = json.Unmarshal(about.Repository, &source.URL) // a text without an address is shown as it is
		}
		title := name + " " + about.Version
		fmt.Fprintf(&b, "\n%s\n%s\n\n%s\n", title, strings.Repeat("=", len(title)), strings.TrimPrefix(source.URL, "git+"))
		for _, file := range licences[name] {
			text, err := os.ReadFile(filepath.Join(dir, file))
			if err != nil {
				return nil, err
			}
			fmt.Fprintf(&b, "\n%s\n", strings.TrimSpace(string(text)))
		}
	}
	return []byte(b.String()), nil
}
