// Package template reads and evaluates CloudFormation templates. It is pure: a World supplies what depends on the cloud.
//
// Parse checks a template's structure. Bind adds the parameters' values, which decide the resources and their order. An
// Evaluator then computes the properties of one resource at a time.
package template

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The limits of a template, which are AWS's.
const (
	MaxBytes     = 1 << 20
	MaxResources = 500
	// MaxEntries limits the parameters, the mappings and the outputs.
	MaxEntries = 200
)

// LanguageExtensions is the only transform that Mica has.
const LanguageExtensions = "AWS::LanguageExtensions"

var (
	logicalID  = lazy.Regexp(`^[A-Za-z0-9]{1,255}$`)
	jsonNumber = regexp.MustCompile(`^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?$`)
)

// Template is a parsed template. It is not changed after Parse.
type Template struct {
	Description string
	Parameters  []*Parameter
	Transforms  []string

	root *node
}

// Parse reads a template in JSON or YAML.
func Parse(body string, how Reading) (*Template, error) {
	root, err := parse(body, how)
	if err != nil {
		return nil, malformed(err)
	}

	t, err := fromRoot(root)
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return nil, apierr.New(refusal.Code, "%s%s.", strings.TrimSuffix(refusal.Message, "."), userdoc.Suspect(body))
	}
	return t, err
}

func fromRoot(root *node) (*Template, error) {
	t := &Template{root: root, Description: root.get("Description").text()}
	for _, n := range root.get("Transform").list() {
		if n.text() != LanguageExtensions {
			return nil, refuseTransform(n)
		}
		t.Transforms = []string{LanguageExtensions}
	}
	if err := t.checkSections(); err != nil {
		return nil, err
	}

	for name, n := range root.get("Parameters").all() {
		p, err := parseParameter(name, n)
		if err != nil {
			return nil, err
		}
		t.Parameters = append(t.Parameters, p)
	}
	return t, cmp.Or(t.checkReferences(root.get("Resources")), t.checkReferences(root.get("Outputs")))
}

func refuseTransform(n *node) error {
	name := cmp.Or(n.get("Name"), n).text()
	if strings.HasPrefix(name, "AWS::Serverless") {
		return ErrorAt(n.line, "SAM templates (%.100s) are not supported, because Mica has no Lambda", name)
	}
	return ErrorAt(n.line, "the transform %.100s is a macro, and Mica does not support macros", name)
}

func (t *Template) checkSections() error {
	sections := []string{"Parameters", "Mappings", "Outputs", "Conditions", "Rules", "Resources"}
	err := checkMembers(t.root, "the template", append(sections, "AWSTemplateFormatVersion", "Description", "Metadata", "Transform")...)
	if err != nil {
		return err
	}
	for i, name := range sections {
		switch n := t.root.get(name); {
		case n.isNull():
		case n.members == nil:
			return ErrorAt(n.line, "%s must be a mapping of names", name)
		case i < 3 && len(n.names) > MaxEntries:
			return ErrorAt(n.line, "%s has more than %d entries", name, MaxEntries)
		}
	}

	switch version, resources := t.root.get("AWSTemplateFormatVersion"), t.root.get("Resources"); {
	case version != nil && version.text() != "2010-09-09":
		return ErrorAt(version.line, "AWSTemplateFormatVersion must be 2010-09-09")
	case resources == nil || len(resources.names) == 0:
		return ErrorAt(cmp.Or(resources, t.root).line, "Resources must have at least one resource")
	case len(t.Description) > 4096:
		return ErrorAt(t.root.get("Description").line, "the Description is longer than 4,096 bytes")
	}
	return nil
}

// checkMembers returns an error unless n is an object that has no other members than the known ones.
func checkMembers(n *node, what string, known ...string) error {
	if n.members == nil {
		return ErrorAt(n.line, "%s must be a mapping", what)
	}
	for name, member := range n.all() {
		if !slices.Contains(known, name) {
			return ErrorAt(member.line, "%s cannot have %.100q%s", what, name, suggest(name, known))
		}
	}
	return nil
}

// suggest returns the end of a message, which names what a misspelled name may have meant.
func suggest(name string, known []string) string {
	for _, k := range known {
		if strings.EqualFold(strings.TrimSuffix(k, "s"), strings.TrimSuffix(name, "s")) {
			return "; use " + k
		}
	}
	return ""
}

// checkReferences finds macros and undefined names without the parameters' values, also in branches that are not taken.
func (t *Template) checkReferences(n *node) error {
	if n == nil {
		return nil
	}
	for name, member := range n.all() {
		target, isText := member.scalar.(string)
		switch {
		case name == "Fn::Transform":
			return refuseTransform(member)
		case strings.HasPrefix(name, forEach) && t.Transforms == nil:
			return ErrorAt(member.line, "Fn::ForEach needs the line Transform: %s", LanguageExtensions)
		case name == "Ref" && len(n.names) == 1 && isText && t.Transforms == nil && !strings.HasPrefix(target, "AWS::") &&
			t.root.get("Resources").get(target) == nil && t.root.get("Parameters").get(target) == nil:
			return ErrorAt(member.line, undefinedName, target)
		}
		if err := t.checkReferences(member); err != nil {
			return err
		}
	}
	for _, item := range n.items {
		if err := t.checkReferences(item); err != nil {
			return err
		}
	}
	return nil
}

const undefinedName = "%.255q is neither a parameter nor a resource of the template"

// Metadata returns the template's section of that name as JSON, or "".
func (t *Template) Metadata() string { return value.Text(t.root.get("Metadata").literal()) }

// Declared returns the resources as they are written, whatever their conditions are. A loop's resources appear once.
func (t *Template) Declared() []*Resource { return declared(t.root.get("Resources")) }

func declared(section *node) (all []*Resource) {
	for name, n := range section.all() {
		if strings.HasPrefix(name, forEach) && len(n.items) == 3 {
			all = append(all, declared(n.items[2])...)
		} else {
			all = append(all, newResource(name, n))
		}
	}
	return all
}
