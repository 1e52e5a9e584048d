package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

const module = "github.com/micacloud/mica/"

// goPackage is a package as `go list -json` describes it.
type goPackage struct {
	ImportPath                         string
	TestGoFiles, XTestGoFiles          []string
	Imports, TestImports, XTestImports []string
}

func (p goPackage) path() string { return strings.TrimPrefix(p.ImportPath, module) }

func (p goPackage) hasTests() bool { return len(p.TestGoFiles)+len(p.XTestGoFiles) > 0 }

// hiddenInputs are the imports through which a test depends on something that Go's test cache cannot see: another program, or
// a seed that is read before the tests start. Tests that use testkit.NeedRoot or testkit.NeedProgram opt out by themselves.
var hiddenInputs = []string{"os/exec", module + "internal/test/harness", "golang.org/x/tools/go/packages", "go/importer", "pgregory.net/rapid"}

// cacheable reports whether Go's test cache may answer for the package.
func (p goPackage) cacheable() bool {
	return !slices.ContainsFunc(slices.Concat(p.Imports, p.TestImports, p.XTestImports), func(path string) bool {
		return slices.Contains(hiddenInputs, path)
	})
}

// listPackages returns the packages that match patterns in the module at root.
func listPackages(root string, patterns ...string) (packages []goPackage, _ error) {
	const fields = "-json=ImportPath,TestGoFiles,XTestGoFiles,Imports,TestImports,XTestImports"
	cmd := exec.Command("go", append([]string{"list", fields}, patterns...)...)
	cmd.Dir, cmd.Stderr = root, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}

	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var p goPackage
		if err := d.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		packages = append(packages, p)
	}
	return packages, nil
}

// slowest are the packages that take minutes, or that mostly wait. They start first, so that the run does not end with one of them and an idle CPU.
var slowest = []string{
	"internal/test/e2e", "netplane/kernel", "hostagent/hypervisor/libvirt", "internal/test/clustertest", "internal/test/labtest",
	"internal/test/backuptest", "internal/test/doctest", "hostagent/network/balancer", "hostagent/guest/boot", "imagestore", "internal/test/bench",
	"controlplane/services/conformance", "controlplane/services/ec2", "internal/test/ruleconformance", "hostagent/hypervisor/accel",
	"hostagent/network/dhcp",
}

func slowestFirst(packages []string) []string {
	rank := func(pkg string) int {
		if i := slices.Index(slowest, pkg); i >= 0 {
			return i
		}
		return len(slowest)
	}
	slices.SortStableFunc(packages, func(a, b string) int { return rank(a) - rank(b) })
	return packages
}
