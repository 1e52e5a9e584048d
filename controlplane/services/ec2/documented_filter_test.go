package ec2_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest/resources"
	"github.com/micacloud/mica/internal/test/require"
)

// TestDocumentedFilters checks that each filter that AWS documents for an action is accepted, and finds nothing for an
// unused value. Other filter names are refused.
func TestDocumentedFilters(t *testing.T) {
	c := newCloud(t)
	c.running()
	c.askSpot()
	file, err := os.ReadFile(filepath.Join("testdata", "filters.txt"))
	require.NoError(t, err)
	documented := map[string][]string{}
	for _, line := range append(strings.Split(string(file), "\n"), resources.Section("filters")...) {
		if f := strings.Fields(line); len(f) > 0 && f[0] != "#" {
			documented[f[0]] = f[1:]
		}
	}
	for a := range c.reg.Actions() {
		params := []string{"Filter.1.Name", "colour", "Filter.1.Value.1", "sg-0123456789abcdef0"}
		if a.Name == "GetSecurityGroupsForVpc" {
			params = append(params, "VpcId", c.defaultVPC())
		}
		if a.Name == "DescribeLaunchTemplateVersions" {
			params = append(params, "LaunchTemplateVersion.1", "$Default")
		}
		if _, err := a.Decode(form(params)); err != nil {
			continue // it has no filters
		}
		if len(documented[a.Name]) == 0 {
			t.Errorf("testdata/filters.txt has no filters of %s", a.Name)
		}
		c.fails("InvalidParameterValue", "The filter 'colour' is invalid", a.Name, params...)
		for _, name := range documented[a.Name] {
			params[1] = name
			if out, _, err := c.raw(a.Name, params...); err != nil {
				t.Errorf("%s by %s: %v", a.Name, name, err)
			} else if bytes.Contains(out.AppendXML(nil), []byte("<item>")) {
				t.Errorf("%s by %s: something has the value %s", a.Name, name, params[3])
			}
		}
	}
}
