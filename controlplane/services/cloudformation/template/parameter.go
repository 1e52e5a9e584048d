package template

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// maxParameter is the length of a parameter's value.
const maxParameter = 4096

// Parameter is the declaration of a parameter.
type Parameter struct {
	Name, Type, Description string
	Line                    int
	Default                 *string
	NoEcho                  bool
	Allowed                 []string

	// FromSSM says that the user gives the name of an SSM parameter, which has the value. List says that the value has items
	// between commas. Item is the type of the value or its items: String, Number, or a type such as AWS::EC2::VPC::Id.
	FromSSM, List bool
	Item          string

	node *node
}

// Argument is the value of a parameter in one stack. It is stored as JSON.
type Argument struct {
	Value string
	// Resolved is the value of the SSM parameter that Value names.
	Resolved string `json:",omitempty"`
	Secret   bool   `json:",omitempty"`
}

func parseParameter(name string, n *node) (*Parameter, error) {
	if !logicalID.MatchString(name) {
		return nil, ErrorAt(n.line, "the parameter name %.100q must have only letters and digits", name)
	}
	err := checkMembers(n, "the parameter "+name, "Type", "Default", "Description", "NoEcho", "AllowedValues", "AllowedPattern",
		"MinLength", "MaxLength", "MinValue", "MaxValue", "ConstraintDescription")
	if err != nil {
		return nil, err
	}

	p := &Parameter{
		Name: name, Type: n.get("Type").text(), Description: n.get("Description").text(), Line: n.line, node: n,
		NoEcho: strings.EqualFold(n.get("NoEcho").text(), "true"),
	}
	if echo := n.get("NoEcho"); !echo.isNull() && !p.NoEcho && !strings.EqualFold(echo.text(), "false") {
		return nil, ErrorAt(echo.line, "NoEcho must be true or false")
	}
	if d := n.get("Default"); !d.isNull() {
		p.Default = new(d.text())
		if d.scalar == nil {
			return nil, ErrorAt(d.line, "the Default of %s must be text; write a list with commas", name)
		}
	}
	for _, allowed := range n.get("AllowedValues").list() {
		p.Allowed = append(p.Allowed, allowed.text())
	}

	p.Item, p.FromSSM = unwrap(p.Type, "AWS::SSM::Parameter::Value")
	if p.Item, p.List = unwrap(p.Item, "List"); p.Item == "CommaDelimitedList" {
		p.Item, p.List = "String", true
	}
	return p, nil
}

// unwrap returns T for the type outer<T>.
func unwrap(name, outer string) (string, bool) {
	if inner, ok := strings.CutPrefix(name, outer+"<"); ok && strings.HasSuffix(inner, ">") {
		return inner[:len(inner)-1], true
	}
	return name, false
}

// Items returns the items of an argument, or the argument itself if the parameter is not a list.
func (p *Parameter) Items(a Argument) []string {
	text := a.Value
	if p.FromSSM {
		text = a.Resolved
	}
	if !p.List {
		return []string{text}
	}
	items := strings.Split(text, ",")
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
	}
	return items
}

// value returns an argument for the evaluator. The code that accepts the argument must check that its
// complete references may be resolved.
func (p *Parameter) value(a Argument) any {
	if !IsKnown(a.Value) {
		return Unknown
	}

	authored := allAuthored
	if p.FromSSM {
		authored = nil
	}
	if !p.List {
		return asData(p.Items(a)[0], authored)
	}
	return value.Each(p.Items(a), func(item string) any { return asData(item, authored) })
}

// check returns an error unless an argument meets the constraints. The error does not have the value.
func (p *Parameter) check(a Argument, patterns *patterns) error {
	if !IsKnown(a.Value) {
		return nil
	}
	if len(a.Value) > maxParameter {
		return apierr.New("ValidationError", "Parameter '%s' is longer than %d bytes.", p.Name, maxParameter)
	}
	items, problem := p.Items(a), ""
	if p.FromSSM {
		items = []string{a.Value}
	}
	for i := 0; i < len(items) && problem == ""; i++ {
		problem = p.violation(items[i])
	}

	if pattern := p.node.get("AllowedPattern"); problem == "" && !pattern.isNull() {
		if ok, err := patterns.matchAll(pattern.text(), items); err != nil {
			return ErrorAt(pattern.line, "the AllowedPattern of %s cannot be used: %.200s", p.Name, err.Error())
		} else if !ok {
			problem = "must match pattern " + pattern.text()
		}
	}
	if problem == "" {
		return nil
	}
	text := fmt.Sprintf("Parameter '%s' %.500s. %.500s", p.Name, problem, p.node.get("ConstraintDescription").text())
	return apierr.New("ValidationError", "%s", strings.TrimSpace(text))
}

func (p *Parameter) violation(item string) string {
	number, err := strconv.ParseFloat(item, 64)
	length := float64(utf8.RuneCountInString(item))
	beyond := func(bound string, x float64, sign int) bool {
		limit, err := strconv.ParseFloat(p.node.get(bound).text(), 64)
		return err == nil && cmp.Compare(x, limit) == sign
	}

	switch isNumber := p.Item == "Number" && !p.FromSSM; {
	case isNumber && err != nil:
		return "must be a number"
	case p.Allowed != nil && !slices.Contains(p.Allowed, item):
		return "must be one of AllowedValues: " + strings.Join(p.Allowed, ", ") + p.booleanHint(item)
	case isNumber && beyond("MinValue", number, -1):
		return "must be a number not less than " + p.node.get("MinValue").text()
	case isNumber && beyond("MaxValue", number, 1):
		return "must be a number not greater than " + p.node.get("MaxValue").text()
	case beyond("MinLength", length, -1):
		return "must contain at least " + p.node.get("MinLength").text() + " characters"
	case beyond("MaxLength", length, 1):
		return "must contain at most " + p.node.get("MaxLength").text() + " characters"
	}
	return ""
}

// booleanHint explains the refusal of a word such as Yes, which the user may have seen among the template's AllowedValues.
func (p *Parameter) booleanHint(item string) string {
	meant, isBoolean := userdoc.ParseBool(item)
	isUnquoted := func(allowed *node) bool { return allowed.scalar == meant }
	if !isBoolean || !slices.ContainsFunc(p.node.get("AllowedValues").list(), isUnquoted) {
		return ""
	}
	return ". In a YAML template, the unquoted words yes, no, on and off mean true and false. " +
		"Pass true or false, or put the words in quotes in the template"
}

// CheckArguments returns an error unless the arguments meet their parameters' constraints.
func (t *Template) CheckArguments(arguments map[string]Argument) error {
	budget, cost := patterns{size: 50_000}, 0
	for _, p := range t.Parameters {
		if cost += bounded.ParseCost(p.node.get("AllowedPattern").text()); cost > bounded.MaxParseCost {
			return ErrorAt(p.Line, "the parameters' patterns are too complex")
		}
		if err := p.check(arguments[p.Name], &budget); err != nil {
			return err
		}
	}
	return nil
}
