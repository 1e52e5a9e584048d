package archtest

import (
	"os/exec"
	"strings"
	"testing"
)

// If a package has tests inside it, and also external tests that import its importers, go test compiles those importers again.
func TestNoTestRecompilesEC2(t *testing.T) {
	out, err := exec.Command("go", "list", "-test", "-deps", Module+"/...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	for line := range strings.Lines(string(out)) {
		path, test, variant := strings.Cut(strings.TrimSuffix(line, ".test]\n"), " [")
		if variant && path != test && anyMatch([]string{"controlplane/services/ec2", "controlplane/services/ec2/vpc"}, Relative(path)) {
			t.Errorf("the tests of %s compile %s again; move its internal tests to the package _test or to a leaf package", Relative(test), Relative(path))
		}
	}
}
