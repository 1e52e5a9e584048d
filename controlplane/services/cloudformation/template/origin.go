package template

import (
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// Only a template's author may write syntax: the ${ and } of Fn::Sub, and the braces of a reference. Parameters, imports and
// attributes are data, which other users may have chosen. Data can fill in a name, as in {{resolve:secretsmanager:${Secret}}}.
// The evaluator therefore keeps track of the origin of each part of a text.

// mixed is a text of which some parts are data. It exists only within the evaluator, where a string has no data in it.
type mixed struct {
	text string
	data []span // in order, and not empty
}

type span struct{ from, to int }

// mixedOf returns a scalar as a text.
func mixedOf(v any) mixed {
	if m, ok := v.(mixed); ok {
		return m
	}
	return mixed{text: value.Text(v)}
}

// value returns the text as a value of the evaluator.
func (m mixed) value() any {
	if len(m.data) == 0 || m.text == Unknown {
		return m.text
	}
	return m
}

// dataIn returns the spans that overlap a part of the text.
func (m mixed) dataIn(from, to int) []span {
	if from == to {
		return nil
	}
	first := sort.Search(len(m.data), func(i int) bool { return m.data[i].to > from })
	end := sort.Search(len(m.data), func(i int) bool { return m.data[i].from >= to })
	return m.data[first:end]
}

// written reports whether the template's author has written a part of the text.
func (m mixed) written(from, to int) bool { return len(m.dataIn(from, to)) == 0 }

// enclosed reports whether the author has written the delimiters of a part of the text, which have the given lengths.
func (m mixed) enclosed(from, to, opening, closing int) bool {
	return m.written(from, from+opening) && m.written(to-closing, to)
}

func (m mixed) slice(from, to int) mixed {
	part := mixed{text: m.text[from:to]}
	for _, s := range m.dataIn(from, to) {
		part.data = append(part.data, span{max(s.from, from) - from, min(s.to, to) - from})
	}
	return part
}

// replace returns the text with each match of a pattern replaced. The replacements are not searched.
func (m mixed) replace(pattern *regexp.Regexp, with func(from, to int) mixed) mixed {
	var out mixedBuilder
	at := 0
	for {
		match := pattern.FindStringIndex(m.text[at:])
		if match == nil {
			break
		}
		from, to := at+match[0], at+match[1]
		out.add(m.slice(at, from))
		out.add(with(from, to))
		at = to
	}
	if at == 0 {
		return m
	}

	out.add(m.slice(at, len(m.text)))
	return out.result()
}

// mixedBuilder joins its pieces at the end. A growing buffer would allocate several times what the budget pays for.
type mixedBuilder struct {
	pieces []string
	length int
	data   []span
}

func (b *mixedBuilder) add(m mixed) {
	if m.text == "" {
		return
	}

	offset := b.length
	for _, s := range m.data {
		if last := len(b.data) - 1; last >= 0 && b.data[last].to == offset+s.from {
			b.data[last].to = offset + s.to
		} else {
			b.data = append(b.data, span{offset + s.from, offset + s.to})
		}
	}
	b.pieces = append(b.pieces, m.text)
	b.length += len(m.text)
}

func (b *mixedBuilder) result() mixed { return mixed{strings.Join(b.pieces, ""), b.data} }

const referenceOpening = "{{resolve:"

var (
	// ssmOpening begins a reference that Systems Manager resolves, in a document or in the parameters of one.
	ssmOpening = regexp.MustCompile(`\{\{\s*ssm:`)
	// anyOpening and anyReference are for the references of both services.
	anyOpening   = regexp.MustCompile(`\{\{(resolve|\s*ssm):`)
	anyReference = regexp.MustCompile(`\{\{(resolve:[\w-]+|\s*ssm):[^{}]+\}\}`)
)

// HasAnyReference reports whether a text has the beginning of a reference of CloudFormation or of Systems Manager.
func HasAnyReference(text string) bool { return anyOpening.MatchString(text) }

// dataText returns a text that is all data.
func dataText(text string) mixed {
	if text == "" {
		return mixed{}
	}
	return mixed{text, []span{{0, len(text)}}}
}

// asData marks the strings in a value as data. The exception is each complete reference that authored accepts. authored may
// be nil.
func asData(v any, authored func(reference string) bool) any {
	switch v := v.(type) {
	case []any:
		return value.Each(v, func(item any) any { return asData(item, authored) })
	case value.Map:
		out := value.Map{}
		for name, member := range v {
			out[name] = asData(member, authored)
		}
		return out
	case string:
		return dataText(v).replace(anyReference, func(from, to int) mixed {
			if authored != nil && authored(v[from:to]) {
				return mixed{text: v[from:to]}
			}
			return dataText(v[from:to])
		}).value()
	}
	return v
}

// allAuthored is for asData on a value whose references have been checked.
func allAuthored(string) bool { return true }

// plain returns a value without the origins of its texts. It fails if data has formed a reference, because the receiver
// of the value could not tell that reference from a reference by the template's author.
func (e *Evaluator) plain(at *node, v any) any {
	switch v := v.(type) {
	case []any:
		return value.Each(v, func(item any) any { return e.plain(at, item) })
	case value.Map:
		out := make(value.Map, len(v))
		for name, member := range v {
			out[name] = e.plain(at, member)
		}
		return out
	case mixed:
		e.checkOrigins(at, v)
		return v.text
	}
	return v
}

func (e *Evaluator) checkOrigins(at *node, m mixed) {
	if e.binding {
		return
	}

	for start := 0; ; {
		opening := anyOpening.FindStringIndex(m.text[start:])
		if opening == nil {
			return
		}
		from, name := start+opening[0], start+opening[1]
		start = name

		if !e.feedsSSM && ssmOpening.MatchString(m.text[from:name]) {
			continue
		}

		// Data that closes the reference early would cut off the rest of the author's text, such as the key of a secret.
		closing := name + strings.IndexAny(m.text[name:], "{}")
		closedByData := closing >= name && strings.HasPrefix(m.text[closing:], "}}") && !m.written(closing, closing+2)
		if !m.written(from, name) || closedByData {
			e.fail(at, "a parameter, an import or an attribute forms the reference %.20s...}}; only the template can write one", m.text[from:name])
			return
		}
	}
}

// feedsSSM reports whether Systems Manager may resolve references in the properties of a type.
func feedsSSM(resourceType string) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(resourceType, prefix) }
	return resourceType != "AWS::SSM::Parameter" &&
		slices.ContainsFunc([]string{"AWS::SSM::", "AWS::Config::", "AWS::CloudFormation::Stack"}, hasPrefix)
}
