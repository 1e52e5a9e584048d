package document

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// Parameter is the declaration of a parameter.
type Parameter struct {
	Type, Description, DisplayType         string
	Default                                list // nil if the parameter is required
	AllowedValues                          list
	AllowedPattern                         string
	MinItems, MaxItems, MinChars, MaxChars int
	InterpolationType                      string
}

// Given has the values of a document's parameters.
type Given struct {
	Values map[string][]string
	// Literal says that the values are data, in which {{ssm:NAME}} is not a reference.
	Literal bool
}

// Lookup returns the value for a reference {{ssm:NAME}} to the Parameter Store.
type Lookup func(name string) (string, error)

const (
	maxParameters = 100
	maxPattern    = 1024
)

var (
	parameterName = lazy.Regexp(`^\w{1,128}$`)
	placeholder   = regexp.MustCompile(`\{\{\s*([\w:/.-]+)\s*\}\}`)
)

// Defaults returns the parameter's default values.
func (p Parameter) Defaults() (values []string) {
	for _, v := range p.Default {
		values = append(values, string(v))
	}
	return values
}

func (d *Document) checkParameters() error {
	if len(d.Parameters) > maxParameters {
		return fmt.Errorf("a document can have at most %d parameters", maxParameters)
	}
	cost := 0
	for _, name := range slices.Sorted(maps.Keys(d.Parameters)) {
		p := d.Parameters[name]
		switch cost += bounded.ParseCost(p.AllowedPattern); {
		case !parameterName.MatchString(name):
			return fmt.Errorf("the parameter name %.130q must consist of letters, digits and underscores", name)
		case !slices.Contains([]string{"String", "StringList", "Integer", "Boolean"}, p.Type):
			return fmt.Errorf("the type %q of the parameter %s is not supported; use String, StringList, Integer or Boolean", p.Type, name)
		case p.InterpolationType != "" && (p.InterpolationType != "ENV_VAR" || d.SessionType != ""):
			return fmt.Errorf("the interpolationType of the parameter %s must be ENV_VAR, in a Command document", name)
		case len(p.AllowedPattern) > maxPattern:
			return fmt.Errorf("the allowedPattern of the parameter %s is longer than %d bytes", name, maxPattern)
		case cost > bounded.MaxParseCost:
			return fmt.Errorf("up to the parameter %s, the allowedPatterns have too many Unicode classes, or ranges too wide to ignore case", name)
		}
		if _, err := bounded.RegexpSize(p.AllowedPattern, maxPatternSize); err != nil {
			return fmt.Errorf("the allowedPattern of the parameter %s is not valid: %w", name, err)
		}
	}
	return nil
}

// check validates values. Its errors do not quote them, because they may be secret.
func (p Parameter) check(values []string, budget *int) error {
	if p.Type != "StringList" && len(values) != 1 {
		return errors.New("needs exactly one value")
	}
	if len(values) < p.MinItems || (p.MaxItems > 0 && len(values) > p.MaxItems) {
		return errors.New("has too few or too many values")
	}
	for _, v := range values {
		_, notInteger := strconv.Atoi(v)
		switch length := utf8.RuneCountInString(v); {
		case p.Type == "Integer" && notInteger != nil, p.Type == "Boolean" && v != "true" && v != "false":
			return fmt.Errorf("must be of type %s", p.Type)
		case len(p.AllowedValues) > 0 && !slices.Contains(p.AllowedValues, scalar(v)):
			return fmt.Errorf("must be one of %q", p.AllowedValues)
		case length < p.MinChars || (p.MaxChars > 0 && length > p.MaxChars):
			return errors.New("is too short or too long")
		}
	}
	return matchAll(p.AllowedPattern, values, budget)
}

// filler replaces placeholders. After its first error, the results are meaningless.
type filler struct {
	values  map[string][]string
	exports string // shell commands that set the parameters with ENV_VAR
	lookup  Lookup
	size    int // of the results so far
	err     error
}

// fill checks the given values against the document's parameters.
func (d *Document) fill(given Given, lookup Lookup) *filler {
	f, references, budget := &filler{values: map[string][]string{}, lookup: lookup}, &filler{lookup: lookup}, matchBudget
	for _, name := range slices.Sorted(maps.Keys(given.Values)) {
		if _, ok := d.Parameters[name]; !ok {
			f.fail("the document has no parameter %.130q", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(d.Parameters)) {
		p := d.Parameters[name]
		values := slices.Clone(given.Values[name])
		literal := given.Literal && len(values) > 0
		if len(values) == 0 {
			values = p.Defaults()
			if p.Default == nil {
				f.fail("the parameter %s is required", name)
			}
		}
		for i := range values {
			if literal {
				references.count(values[i])
			} else {
				values[i] = references.text(scalar(values[i]))
			}
		}
		if f.err = cmp.Or(f.err, references.err); f.err != nil {
			break
		}
		if err := p.check(values, &budget); err != nil {
			f.fail("the parameter %s %v", name, err)
		}
		f.values[name] = values
		if p.InterpolationType != "" {
			f.exports += "export SSM_" + name + "=" + guestexec.Quote(strings.Join(values, "\n")) + "\n"
			f.values[name] = []string{"${SSM_" + name + "}"}
		}
	}
	return f
}

func (f *filler) fail(format string, args ...any) {
	f.err = cmp.Or(f.err, fmt.Errorf(format, args...))
}

// count adds text to the size of the results.
func (f *filler) count(text string) string {
	if f.size += len(text) + 1; f.size > MaxSize {
		f.fail("the document is larger than %d KiB with its parameters filled in", MaxSize>>10)
	}
	if strings.ContainsRune(text, 0) {
		f.fail("a value contains a zero byte")
	}
	return text
}

// text fills in placeholders once: a value that looks like a placeholder stays as it is. So does an unknown name, as in
// docker ps --format '{{.Names}}'. The items of a list become lines.
func (f *filler) text(s scalar) string {
	return placeholder.ReplaceAllStringFunc(f.count(string(s)), func(match string) string {
		name := strings.TrimSpace(match[2 : len(match)-2])
		values, declared := f.values[name]
		switch reference, stored := strings.CutPrefix(name, "ssm:"); {
		case f.err != nil:
		case declared:
			match = f.count(strings.Join(values, "\n"))
		case stored:
			match, f.err = f.lookup(reference)
			f.count(match)
		case strings.HasPrefix(name, "ssm-secure:"):
			f.fail("ssm-secure references are not supported; read the parameter in the guest, with the instance's role")
		}
		return match
	})
}

// number returns a field's value from 1 to most, or fallback if the field is empty.
func (f *filler) number(field string, s scalar, fallback, most int) int {
	text := f.text(s)
	if text == "" {
		return fallback
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > most {
		f.fail("%s must be a number from 1 to %d", field, most)
	}
	return n
}

// choice returns a field's value, which must be empty or one of the allowed values.
func (f *filler) choice(field string, s scalar, allowed ...string) string {
	text := f.text(s)
	if text != "" && !slices.Contains(allowed, text) {
		f.fail("%s must be one of %q", field, allowed)
	}
	return text
}
