package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// registry returns the declarations of the pages as JSON, for the browser tests.
func registry() ([]byte, error) {
	out, err := runInNode([]string{"web/src/registry/print.ts"})
	if err != nil {
		return nil, fmt.Errorf("read the registry of pages: %w", err)
	}
	return out, nil
}

// runUnitTests runs every file named *.test.ts with Node's test runner.
func runUnitTests() error {
	var tests []string
	err := filepath.WalkDir("web/src", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, ".test.ts") {
			tests = append(tests, name)
		}
		return err
	})
	if err != nil {
		return err
	}
	if len(tests) == 0 {
		return errors.New("web/src has no unit tests")
	}

	if out, err := runInNode(tests, "--test", "--enable-source-maps"); err != nil {
		return fmt.Errorf("unit tests failed: %w\n%s", err, out)
	}
	return nil
}

// withoutLazyImports leaves out the modules that load on demand, because most of them need a browser.
var withoutLazyImports = api.Plugin{Name: "without lazy imports", Setup: func(build api.PluginBuild) {
	build.OnResolve(api.OnResolveOptions{Filter: "."}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
		if args.Kind == api.ResolveJSDynamicImport {
			return api.OnResolveResult{Path: args.Path, External: true}, nil
		}
		return api.OnResolveResult{}, nil
	})
}}

// runInNode bundles TypeScript files, passes the bundles to Node, and returns Node's standard output.
func runInNode(files []string, flags ...string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "mica-console-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	built := api.Build(api.BuildOptions{
		EntryPoints: files, Outdir: dir, OutExtension: map[string]string{".js": ".mjs"}, Write: true,
		Bundle: true, Format: api.FormatESModule, Platform: api.PlatformNode, Sourcemap: api.SourceMapInline,
		JSX: api.JSXAutomatic, JSXImportSource: "preact", Loader: map[string]api.Loader{".md": api.LoaderText},
		Plugins: []api.Plugin{withoutLazyImports}, LogLevel: api.LogLevelWarning,
	})
	if len(built.Errors) > 0 {
		return nil, fmt.Errorf("%d errors", len(built.Errors))
	}

	node := exec.Command("node", flags...)
	for _, f := range built.OutputFiles {
		node.Args = append(node.Args, f.Path)
	}
	node.Stderr = os.Stderr
	return node.Output()
}
