package logs

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
)

var (
	// A pattern's parts end at commas outside of quotes. A message's fields end at spaces outside of quotes and brackets.
	patternPart  = regexp.MustCompile(`(?:` + quoted + `|[^,])+`)
	messageField = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|\S+`)
	fieldName    = regexp.MustCompile(`^\w+`)
)

// gap stands for any number of fields.
const gap = "..."

// maxFields is the maximum number of fields that a message is split into.
const maxFields = 2000

// parseFieldPattern parses a space-delimited pattern such as [ip, ..., status = 4*, bytes > 1000].
func parseFieldPattern(text string) (pattern, error) {
	inner, closed := strings.CutSuffix(text[1:], "]")
	if !closed {
		return pattern{}, errors.New("missing ]")
	}
	var names []string
	var conditions []condition
	budget := maxRegexpSize
	for _, part := range patternPart.FindAllString(inner, -1) {
		part = strings.TrimSpace(part)
		name := fieldName.FindString(part)
		switch {
		case part == gap && !slices.Contains(names, gap):
			name = gap
		case name == "":
			return pattern{}, fmt.Errorf("expected a field name or a single ... at %.20q", part)
		case name != part:
			p := &jsonParser{rest: part, bare: true, budget: &budget}
			conditions = append(conditions, p.joined("||"))
			if p.err != nil || strings.TrimSpace(p.rest) != "" {
				return pattern{}, fmt.Errorf("expected a comparison such as status = 404 at %.20q", part)
			}
		}
		names = append(names, name)
	}
	out := pattern{fields: func(message string) map[string]string { return split(names, message) }}
	out.matches = func(message string) bool {
		fields, document := out.fields(message), map[string]any{}
		for name, value := range fields {
			if n, err := strconv.ParseFloat(value, 64); err == nil && strconv.FormatFloat(n, 'f', -1, 64) == value {
				document[name[1:]] = n
			} else {
				document[name[1:]] = value
			}
		}
		return fields != nil && !slices.ContainsFunc(conditions, func(c condition) bool { return !c(document) })
	}
	return out, nil
}

// split returns a message's fields by name, or nil if it has too few. Fields in the gap are named by their numbers.
// Without a gap, the last name gets the rest of the message.
func split(names []string, message string) map[string]string {
	places, at := messageField.FindAllStringIndex(message, maxFields), slices.Index(names, gap)
	if len(names) == 0 {
		names, at = []string{gap}, 0
	}
	if at >= 0 {
		var numbers []string
		for n := range max(0, len(places)-len(names)+1) {
			numbers = append(numbers, strconv.Itoa(at+n+1))
		}
		names = slices.Concat(names[:at], numbers, names[at+1:])
	}
	if len(places) < len(names) {
		return nil
	}
	out := map[string]string{}
	for n, name := range names {
		value := message[places[n][0]:places[n][1]]
		if n == len(names)-1 && len(places) > len(names) {
			value = message[places[n][0]:]
		} else if ends := value[:1] + value[len(value)-1:]; len(value) > 1 && (ends == `""` || ends == "[]") {
			value = value[1 : len(value)-1]
		}
		out["$"+name] = value
	}
	return out
}

// field returns what a selector names in a message: $.a.b of JSON, or $status of the pattern's fields.
func (p pattern) field(message, selector string) (value string, found bool) {
	path, isJSON := strings.CutPrefix(selector, "$.")
	if !isJSON {
		if p.fields != nil {
			value, found = p.fields(message)[selector]
		}
		return value, found
	}
	var document any
	if bounded.UnmarshalJSON(message, &document) != nil {
		return "", false
	}
	v, found := lookUp(document, steps(path))
	return fmt.Sprint(v), found && v != nil
}
