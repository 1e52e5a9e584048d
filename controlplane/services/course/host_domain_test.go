package course

import (
	"encoding/xml"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestDomainsHideTheHost filters the definitions that the libvirt driver's tests generate.
func TestDomainsHideTheHost(t *testing.T) {
	files, _ := filepath.Glob("../../../hostagent/hypervisor/libvirt/testdata/*.xml")
	private, domains := regexp.MustCompile(`[">]/\w|cpuset|secret|<host|auth|nodeset`), 0
	for _, file := range files {
		var root element
		text, err := os.ReadFile(file)
		if err = errors.Join(err, xml.Unmarshal(text, &root)); err != nil {
			t.Fatal(err)
		}
		if root.XMLName.Local != "domain" {
			continue
		}
		domains++
		if got := root.public(""); private.MatchString(got) || !strings.Contains(got, "<vcpu>") || !strings.Contains(got, "<source ") {
			t.Errorf("%s became:\n%s", file, got)
		}
	}
	if domains == 0 {
		t.Error("found no domain definitions")
	}
}
