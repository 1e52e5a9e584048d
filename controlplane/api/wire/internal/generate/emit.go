package main

import (
	"bytes"
	"fmt"
	"go/token"
	"slices"
	"strings"
	"unicode"

	lists "github.com/micacloud/mica/controlplane/api/wire/gen/members"
)

// openEnums are the enumerations that an operator may extend, or of which the model lacks
// values that EC2 takes: they are not checked on decoding.
var openEnums = []string{
	"InstanceType", "SpotAllocationStrategy", "FleetOnDemandAllocationStrategy",
	"AccountAttributeName", "VpcTenancy", "ExcessCapacityTerminationPolicy", "FleetExcessCapacityTerminationPolicy",
	"VPCRegion", "CloudWatchRegion", "ResourceRecordSetRegion", "BucketLocationConstraint", "BucketCannedACL",
	"QueueAttributeName", "MessageSystemAttributeName", "FilterRuleName",
}

// answered are the required members that handlers check, because AWS has a special error for them or does not always
// require them.
var answered = map[string][]string{
	"ec2": {
		"TerminateInstancesRequest.InstanceIds", "CreateTagsRequest.Resources", "CreateTagsRequest.Tags", "DeleteTagsRequest.Resources",
		"CreateLaunchTemplateVersionRequest.LaunchTemplateData",
	},
	"sqs": {"SendMessageBatchRequest.Entries", "DeleteMessageBatchRequest.Entries", "ChangeMessageVisibilityBatchRequest.Entries"},
}

// maybeEmpty lists the members of EC2's requests for which an empty value is meaningful, as "Structure.Member" or
// "Member". For all other members, an empty value means omitted.
var maybeEmpty = []string{
	"Value", "Description", // of tags and attributes: sets an empty value
	"NoDevice", // suppresses the device
	"ModifyInstancePlacementRequest.GroupName", // removes the instance from its group
}

// pairs lists the shapes of EC2's lists of two structures whose positions matter. An empty structure has no parameters, so
// a request may have only the second.
var pairs = []string{"VpnTunnelOptionsSpecificationsList"}

// generator emits the code of one service.
type generator struct {
	*model
	service *service
	list    lists.List
	actions []string
	inputs  map[string]bool // structures reachable from a request
	outputs map[string]bool // structures reachable from an answer
	roots   map[string]bool // request structures of the actions themselves
	named   map[string]bool // the names of other packages' identifiers that Mica's own code uses
	buf     bytes.Buffer
}

func newGenerator(m *model, actions []string) (*generator, error) {
	g := &generator{model: m, actions: actions, inputs: map[string]bool{}, outputs: map[string]bool{}, roots: map[string]bool{}}
	for _, a := range actions {
		op := m.Operations[a]
		if op == nil {
			return nil, fmt.Errorf("the model has no action %s", a)
		}
		g.roots[op.Input.Shape] = true
		g.reach(op.Input.Shape, g.inputs, true)
		if op.Output != nil {
			g.reach(op.Output.Shape, g.outputs, false)
		}
	}
	return g, nil
}

// reach marks the structures that name's values can hold. In a request, it leaves out those below refused members.
func (g *generator) reach(name string, seen map[string]bool, request bool) {
	s := g.Shapes[name]
	switch s.Type {
	case "list":
		g.reach(s.Member.Shape, seen, request)
	case "map":
		g.reach(s.Value.Shape, seen, request)
	case "structure":
		if seen[name] {
			return
		}
		seen[name] = true
		for _, m := range s.Members {
			if !request || !m.dropped {
				g.reach(m.Shape, seen, request)
			}
		}
	}
}

func (g *generator) printf(form string, args ...any) { fmt.Fprintf(&g.buf, form, args...) }

// scalars maps the model's scalar types to Go's.
var scalars = map[string]string{
	"string": "string", "integer": "int64", "long": "int64", "boolean": "bool",
	"double": "float64", "float": "float64", "timestamp": "time.Time",
}

// goType is the type of a member with that shape.
func (g *generator) goType(name string) string {
	s := g.Shapes[name]
	if goType, ok := scalars[s.Type]; ok {
		return "*" + goType
	}
	return g.itemType(name)
}

// itemType is the type of an item with that shape in a list or a map.
func (g *generator) itemType(name string) string {
	s := g.Shapes[name]
	switch s.Type {
	case "structure":
		return "*" + name
	case "list":
		return "[]" + g.itemType(s.Member.Shape)
	case "map":
		return "map[string]" + g.itemType(s.Value.Shape)
	case "blob":
		return "[]byte"
	}
	return scalars[s.Type]
}

// field is the Go name of a member.
func field(name string) string { return strings.ToUpper(name[:1]) + name[1:] }

func (g *generator) types() error {
	all := map[string]bool{}
	for _, set := range []map[string]bool{g.inputs, g.outputs} {
		for name := range set {
			all[name] = true
		}
	}
	var body bytes.Buffer
	enums := map[string]bool{}
	for _, name := range sorted(all) {
		fmt.Fprintf(&body, "\n// %s is the structure of that name in the model.\ntype %s struct {\n", name, name)
		for _, m := range g.fields(name) {
			fmt.Fprintf(&body, "\t%s %s%s\n", field(m.Name), g.goType(m.Shape), g.tag(name, m))
			g.noteEnum(m.Shape, enums)
		}
		body.WriteString("}\n")
	}
	for _, a := range sorted(g.void()) {
		fmt.Fprintf(&body, "\n// %sResult is the answer to %s, which says no more than that it succeeded.\ntype %sResult struct{}\n", a, a, a)
	}
	if bytes.Contains(body.Bytes(), []byte("time.Time")) {
		g.printf("\nimport \"time\"\n")
	}
	g.buf.Write(body.Bytes())
	return g.enums(sorted(enums), all)
}

// tag returns a field's tags. "xml" has the member's name in a response of a Query protocol, as encoding/xml would need it.
// "flattened" marks a list or map without an element around its items. "wire" is described in emit_client.go.
func (g *generator) tag(structure string, m member) string {
	var tags []string
	if g.outputs[structure] && g.hasForms() {
		name := g.answerName(m)
		if s := g.Shapes[m.Shape]; s.Flattened || m.Flattened {
			tags = append(tags, `flattened:"true"`)
		} else if s.Type == "list" {
			name += ">" + g.itemName(s)
		}
		tags = append(tags, `xml:"`+name+`"`)
	}

	if wire := g.wireTag(m); wire != field(m.Name) && (g.inputs[structure] || (!g.hasForms() && !g.isRESTXML())) {
		tags = append(tags, `wire:"`+wire+`"`)
	}
	if len(tags) == 0 {
		return ""
	}
	return " `" + strings.Join(tags, " ") + "`"
}

// void returns the actions that have no response structure.
func (g *generator) void() map[string]bool {
	out := map[string]bool{}
	for _, a := range g.actions {
		if g.Operations[a].Output == nil {
			out[a] = true
		}
	}
	return out
}

func (g *generator) noteEnum(name string, enums map[string]bool) {
	s := g.Shapes[name]
	if s.Type == "list" {
		name = s.Member.Shape
		s = g.Shapes[name]
	}
	if len(s.Enum) > 0 && !slices.Contains(openEnums, name) {
		enums[name] = true
	}
}

// enums emits a constant for each value of an enumeration that the program's own code names.
func (g *generator) enums(names []string, taken map[string]bool) error {
	for _, name := range names {
		var lines []string
		for _, value := range g.Shapes[name].Enum {
			constant := name + camel(value)
			if taken[constant] || !token.IsIdentifier(constant) {
				constant = name + "Value" + camel(value)
			}
			if taken[constant] {
				return fmt.Errorf("the constant %s of %s is there twice", constant, name)
			}
			taken[constant] = true
			if g.named[constant] {
				lines = append(lines, fmt.Sprintf("\t%s = %q\n", constant, value))
			}
		}
		if len(lines) > 0 {
			g.printf("\n// Values of %s.\nconst (\n%s)\n", name, strings.Join(lines, ""))
		}
	}
	return nil
}

// camel turns "shutting-down" into ShuttingDown and "io1" into Io1.
func camel(value string) string {
	var b strings.Builder
	up := true
	for _, r := range value {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			up = true
			continue
		}
		if up {
			r = unicode.ToUpper(r)
		}
		up = false
		b.WriteRune(r)
	}
	return b.String()
}
