package stacktest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/cdk"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/test/require"
)

// caseFile is a file in testdata/providers. It can use YAML's anchors, and short functions such as !Ref.
type caseFile struct {
	// Given are resources that all of its cases need, as in a template.
	Given Map
	Cases []providerCase
}

// providerCase is the life of one resource, whose logical ID is It. A type can have several cases.
type providerCase struct {
	Type  string
	Given Map
	// Objects are put into the bucket "templates".
	Objects map[string]string
	// Create has the first properties. Each of Changes sets some properties, or removes them with null.
	Create  Map
	Changes []map[string]any

	// Ref and Attributes are regular expressions for the whole values after Create. A list is joined with commas. Attributes
	// that are not listed must have some value, and "-" says that the resource has none. The name A also stands for A.B.
	Ref        string
	Attributes map[string]string

	// These have a reason for each property that is exempt from a check. Untested properties are in none of the Changes.
	// A change of a OneWay property cannot be rolled back. A Kept property stays as it is when the template omits it.
	Untested, OneWay, Kept map[string]string
	// Unknown has the properties that drift detection cannot compare. NotDrift has the changes that it rightly ignores, by
	// their names in sightings.
	Unknown, NotDrift map[string]string
	// Shared says why a second resource with the same properties takes this one over.
	Shared string

	name     string
	provider *provider.Provider
}

// allProviders also has CloudFormation's own types.
func allProviders() map[string]*provider.Provider {
	return cloudformation.New(services.Providers, nil).Providers
}

func readCases(t *testing.T) (all []providerCase) {
	providers := allProviders()
	paths, err := filepath.Glob("testdata/providers/*.yaml")
	require.NoError(t, err)
	for _, path := range paths {
		file, err := readCaseFile(path)
		if err != nil {
			t.Errorf("%s: %v", path, err)
		}

		for _, c := range file.Cases {
			c.provider = providers[c.Type]
			if c.provider == nil {
				t.Errorf("%s: %s has no provider", path, c.Type)
				continue
			}
			c.name = strings.ReplaceAll(strings.TrimPrefix(c.Type, "AWS::"), "::", "-")
			c.Given = merged(file.Given, c.Given)
			all = append(all, c)
		}
	}
	return all
}

func readCaseFile(path string) (file caseFile, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return file, err
	}
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		return file, err
	}

	var tree any
	expandFunctions(&document)
	if err := document.Decode(&tree); err != nil {
		return file, err
	}
	d := json.NewDecoder(bytes.NewBufferString(value.JSON(tree)))
	d.DisallowUnknownFields()
	d.UseNumber()
	err = d.Decode(&file)
	return file, err
}

// expandFunctions gives functions their long form, and keeps dates as text.
func expandFunctions(n *yaml.Node) {
	for _, inner := range n.Content {
		expandFunctions(inner)
	}
	if n.Tag == "!!timestamp" {
		n.Tag = "!!str"
	}
	if n.Tag == "" || strings.HasPrefix(n.Tag, "!!") {
		return
	}

	name, argument := strings.Replace("Fn::"+n.Tag[1:], "Fn::Ref", "Ref", 1), *n
	argument.Tag = ""
	*n = yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{{Kind: yaml.ScalarNode, Value: name}, &argument}}
}

// TestCasesAreComplete finds the types and properties that TestProviders does not reach.
func TestCasesAreComplete(t *testing.T) {
	covered := map[string]bool{}
	for _, c := range readCases(t) {
		covered[c.Type] = true
		for property, reason := range c.Untested {
			covered[fmt.Sprint(c.Type, ".", property)] = reason != ""
		}
		for _, change := range c.Changes {
			for property := range change {
				covered[fmt.Sprint(c.Type, ".", property)] = true
			}
		}
	}

	env := services.New(newConfig(t))
	for _, p := range services.Providers {
		if slices.Contains(cdk.Providers, p) { // they cannot be read back, so cdk_test.go checks their effects
			continue
		}
		if !covered[p.Type] {
			t.Errorf("%s has no case in testdata/providers", p.Type)
			continue
		}

		var missing []string
		for name := range p.Schema().Members {
			_, fixed := p.Fixed[name]
			if p.Supports(env, name) && !fixed && !slices.Contains(p.Ignored, name) && !covered[p.Type+"."+name] {
				missing = append(missing, name)
			}
		}
		slices.Sort(missing)
		if len(missing) > 0 {
			t.Errorf("%s: add %s to the Changes of a case, or to Untested with a reason", p.Type, strings.Join(missing, ", "))
		}
	}
}
