package template

import (
	"encoding/base64"
	"encoding/json"
	"math/big"
	"net/netip"
	"regexp"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// arities has the least and the greatest number of arguments of the functions that take a list.
var arities = map[string][2]int{
	"Fn::If": {3, 3}, "Fn::Join": {2, 2}, "Fn::Split": {2, 2}, "Fn::Select": {2, 2}, "Fn::Cidr": {3, 3}, "Fn::FindInMap": {3, 4},
	"Fn::Sub": {1, 2}, "Fn::GetAtt": {1, 3}, "Fn::Equals": {2, 2}, "Fn::Not": {1, 1}, "Fn::And": {1, 10}, "Fn::Or": {1, 10},
	"Fn::Contains": {2, 2}, "Fn::EachMemberEquals": {2, 2}, "Fn::EachMemberIn": {2, 2}, "Fn::ValueOf": {2, 2}, "Fn::ValueOfAll": {2, 2},
}

// call evaluates an intrinsic function.
func (e *Evaluator) call(name string, n *node) any {
	args := n.list()
	if arity, ok := arities[name]; ok && len(args) < arity[0] {
		return e.fail(n, "%s needs %d arguments, but has %d", name, arity[0], len(args))
	} else if ok && len(args) > arity[1] {
		return e.fail(n, "%s takes at most %d arguments, but has %d", name, arity[1], len(args))
	}

	switch name {
	case "Ref":
		return e.ref(n, e.text(n))
	case "Fn::GetAtt":
		return e.attribute(n, mixedOf(e.join(mixed{text: "."}, &node{line: n.line, items: args})).text)
	case "Fn::If":
		if e.condition(args[0], e.text(args[0])) {
			return e.eval(args[1])
		}
		return e.eval(args[2])
	case "Fn::Sub":
		return e.sub(args)
	case "Fn::Join":
		return e.join(e.mixedText(args[0]), args[1])
	case "Fn::Split":
		return e.split(e.text(args[0]), args[1])
	case "Fn::Select":
		return e.selectItem(e.text(args[0]), args[1])
	case "Fn::FindInMap":
		return e.findInMap(n, args)
	case "Fn::Base64":
		return e.base64(n, e.text(n))
	case "Fn::Cidr":
		return e.cidr(n, e.text(args[0]), e.text(args[1]), e.text(args[2]))
	case "Fn::GetAZs":
		return asData(e.ask(n, e.World.Zones, e.text(n)), nil)
	case "Fn::ImportValue":
		export := e.text(n)
		if !IsKnown(export) && e.World.Export != nil {
			return e.fail(n, "the name in Fn::ImportValue must not depend on a resource")
		}
		return asData(e.ask(n, e.World.Export, export), nil)
	case "Fn::ToJsonString":
		return e.toJSON(n)
	case "Fn::Length":
		if items, known := e.list(n); known {
			return json.Number(strconv.Itoa(len(items)))
		}
		return Unknown
	}
	return e.callInCondition(name, n, args)
}

func (e *Evaluator) toJSON(n *node) any {
	v := e.plain(n, e.eval(n))

	// JSON needs up to six bytes for one character. The evaluator pays for the real size afterwards.
	const escaped = 6
	defer e.budget.ReturnTo(e.budget.Held())
	e.check(Spend(e.budget, escaped*SizeOf(v)))
	if e.err != nil {
		return Unknown
	}
	return asData(value.JSON(v), allAuthored)
}

func (e *Evaluator) ref(at *node, name string) any {
	if v, ok := e.values[name]; ok || name == "AWS::NoValue" {
		return v
	}
	return e.ofResource(at, name, "")
}

func (e *Evaluator) attribute(at *node, path string) any {
	name, attribute, _ := strings.Cut(path, ".")
	if attribute == "" {
		return e.fail(at, "Fn::GetAtt needs a resource and an attribute, as in Bucket.Arn")
	}
	return e.ofResource(at, name, attribute)
}

func (e *Evaluator) ofResource(at *node, name, attribute string) any {
	switch r := e.ByName[name]; {
	case e.World.Resource == nil:
		return e.fail(at, "%.255q is not a parameter, and resources cannot be used here", name)
	case r != nil:
		v, err := e.World.Resource(r, attribute)
		if err != nil {
			return e.fail(at, "%v", err)
		}
		return asData(v, func(reference string) bool { return e.World.Authored != nil && e.World.Authored(r, reference) })
	case e.sections["Resources"].get(name) != nil:
		return e.fail(at, "the resource %s is not created, because its condition is false", name)
	}
	return e.fail(at, undefinedName, name)
}

var subVariable = regexp.MustCompile(`\$\{[^}]*\}`)

func (e *Evaluator) sub(args []*node) any {
	at := args[0]
	if at.scalar == nil || (len(args) == 2 && args[1].members == nil) {
		return e.fail(at, "Fn::Sub takes a text, and optionally a mapping of variables")
	}
	variables := value.Map{}
	if len(args) == 2 {
		for name, n := range args[1].all() {
			variables[name] = e.eval(n)
		}
	}

	m := mixedOf(e.scalarOf(at))
	return m.replace(subVariable, func(from, to int) mixed {
		if !m.enclosed(from, to, len("${"), len("}")) { // a loop has put it there
			return m.slice(from, to)
		}

		use := m.text[from:to]
		name := strings.TrimSpace(use[2 : len(use)-1])
		v, given := variables[name]
		switch {
		case use[2] == '!':
			var literal mixedBuilder
			literal.add(mixed{text: "${"})
			literal.add(m.slice(from+len("${!"), to))
			return literal.result()
		case given:
		case strings.Contains(name, "."):
			v = e.attribute(at, name)
		case e.values[name] == nil && e.sections["Resources"].get(name) == nil && name != "AWS::NoValue":
			e.fail(at, undefinedName+"; write ${!NAME} for a variable of a script", name)
		default:
			v = e.ref(at, name)
		}
		if text := e.scalar(at, v); e.spend(at, valueCost+SizeOf(text)) {
			return text
		}
		return mixed{}
	}).value()
}

func (e *Evaluator) join(separator mixed, n *node) any {
	items, known := e.list(n)
	if !known || !e.spend(n, SizeOf(separator)*len(items)) {
		return Unknown
	}

	var joined mixedBuilder
	for i, item := range items {
		if i > 0 {
			joined.add(separator)
		}
		joined.add(e.scalar(n, item))
	}
	return joined.result().value()
}

func (e *Evaluator) split(separator string, n *node) any {
	whole := e.mixedText(n)
	if separator == "" {
		return e.fail(n, "the separator of Fn::Split must not be empty")
	}
	if !IsKnown(whole.text) || !e.spend(n, valueCost*strings.Count(whole.text, separator)) {
		return Unknown
	}

	parts := strings.Split(whole.text, separator)
	e.derive(n, whole.text, parts...)

	items, from := make([]any, len(parts)), 0
	for i, part := range parts {
		items[i] = whole.slice(from, from+len(part)).value()
		from += len(part) + len(separator)
	}
	return items
}

// derive makes some texts secret if their source is.
func (e *Evaluator) derive(at *node, source string, results ...string) {
	const forms = 8 // Secrets.Add stores each text in several encodings
	isSecret := e.spend(at, len(e.Secrets)*len(source)/16) && e.Secrets.In(source)
	if isSecret && e.spend(at, forms*len(source)) {
		e.Secrets.Add(results...)
	}
	if len(e.Secrets) > maxSecrets {
		e.fail(at, tooManySecrets)
	}
}

func (e *Evaluator) selectItem(index string, n *node) any {
	items, known := e.list(n)
	if !known || !IsKnown(index) {
		return Unknown
	}
	i, err := strconv.Atoi(index)
	switch {
	case err == nil && i >= 0 && i < len(items):
		return items[i]
	case n.get("Fn::GetAZs") != nil && i > 0:
		return e.fail(n, "the template needs %d availability zones, but the region has %d", i+1, len(items))
	}
	return e.fail(n, "Fn::Select cannot select index %.20s of a list with %d items", index, len(items))
}

func (e *Evaluator) findInMap(at *node, args []*node) any {
	name, first, second := e.text(args[0]), e.text(args[1]), e.text(args[2])
	found := e.root.get("Mappings").get(name).get(first).get(second)
	var otherwise any
	hasDefault := len(args) == 4 && args[3].get("DefaultValue") != nil
	if hasDefault && found == nil {
		otherwise = e.eval(args[3].get("DefaultValue"))
	}

	switch {
	case !IsKnown(name + first + second):
		return Unknown
	case found != nil:
		return found.literal()
	case hasDefault:
		return otherwise
	}
	return e.fail(at, "the mapping %.100s has no value for %.100q and %.100q", name, first, second)
}

func (e *Evaluator) base64(at *node, text string) any {
	if !IsKnown(text) {
		return Unknown
	}
	encoded := base64.StdEncoding.EncodeToString([]byte(text))
	e.derive(at, text, encoded)
	if HasReference(text) {
		return "{{resolve:" + encodedSecret + ":" + encoded + "}}"
	}
	return dataText(encoded).value()
}

func (e *Evaluator) cidr(at *node, block, countText, bitsText string) any {
	if !IsKnown(block + countText + bitsText) {
		return Unknown
	}
	prefix, err := netip.ParsePrefix(block)
	count, _ := strconv.Atoi(countText)
	bits, badBits := strconv.Atoi(bitsText)
	size := prefix.Addr().BitLen()
	spare := size - prefix.Bits() - bits
	if err != nil || badBits != nil || count < 1 || count > 256 || bits < 0 || spare < 0 || count > 1<<min(spare, 8) {
		return e.fail(at, "Fn::Cidr cannot divide %.50q into %.10s blocks of %.10s host bits", block, countText, bitsText)
	}

	next, step := new(big.Int).SetBytes(prefix.Masked().Addr().AsSlice()), new(big.Int).Lsh(big.NewInt(1), uint(bits))
	blocks := make([]any, count)
	for i := range blocks {
		address, _ := netip.AddrFromSlice(next.FillBytes(make([]byte, size/8)))
		blocks[i] = netip.PrefixFrom(address, size-bits).String()
		next.Add(next, step)
	}
	return blocks
}
