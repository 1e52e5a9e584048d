package alarm

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Rule is a composite alarm's rule. NOT has the highest precedence, then AND, then OR.
type Rule struct {
	// Names lists the alarms that the rule refers to, without duplicates.
	Names []string
	holds func(state func(name string) string) bool
}

const (
	maxRule  = 100 // alarms that a rule names
	maxDepth = 50
)

var ruleToken = regexp.MustCompile(`^\s*([()]|"(?:[^"\\]|\\.)*"|[^\s()"]+)`)

// ParseRule reads a rule such as ALARM(cpu) AND NOT ALARM("in deployment").
func ParseRule(text string) (*Rule, error) {
	p := &ruleParser{}
	for rest := text; strings.TrimSpace(rest) != ""; {
		m := ruleToken.FindStringSubmatch(rest)
		if m == nil {
			return nil, errors.New("missing closing quotation mark")
		}
		p.tokens, rest = append(p.tokens, m[1]), rest[len(m[0]):]
	}
	holds, err := p.either(0)
	if err == nil && len(p.tokens) > 0 {
		err = fmt.Errorf("unexpected %q", p.tokens[0])
	}
	if err == nil && len(p.names) > maxRule {
		err = fmt.Errorf("it references %d alarms, but the maximum is %d", len(p.names), maxRule)
	}
	if err != nil {
		return nil, err
	}
	return &Rule{p.names, holds}, nil
}

// Holds reports whether the rule is true, with the states of the alarms that it names.
func (r *Rule) Holds(state func(name string) string) bool { return r.holds(state) }

type holds = func(state func(string) string) bool

type ruleParser struct {
	tokens []string
	names  []string
}

func (p *ruleParser) next() string {
	if len(p.tokens) == 0 {
		return ""
	}
	t := p.tokens[0]
	p.tokens = p.tokens[1:]
	return t
}

func (p *ruleParser) either(depth int) (holds, error) {
	return p.joined("OR", func() (holds, error) {
		return p.joined("AND", func() (holds, error) { return p.not(depth) }, func(a, b bool) bool { return a && b })
	}, func(a, b bool) bool { return a || b })
}

// joined parses terms that are separated by an operator word.
func (p *ruleParser) joined(word string, term func() (holds, error), of func(a, b bool) bool) (holds, error) {
	left, err := term()
	for err == nil && len(p.tokens) > 0 && p.tokens[0] == word {
		p.next()
		var right holds
		before := left
		if right, err = term(); err == nil {
			left = func(s func(string) string) bool { return of(before(s), right(s)) }
		}
	}
	return left, err
}

func (p *ruleParser) not(depth int) (holds, error) {
	if depth > maxDepth {
		return nil, errors.New("parentheses are nested too deeply")
	}
	switch t := p.next(); t {
	case "NOT":
		of, err := p.not(depth + 1)
		return func(s func(string) string) bool { return !of(s) }, err
	case "(":
		of, err := p.either(depth + 1)
		if err == nil && p.next() != ")" {
			err = errors.New("missing closing parenthesis")
		}
		return of, err
	case "TRUE", "FALSE":
		return func(func(string) string) bool { return t == "TRUE" }, nil
	case model.AlarmFires, model.AlarmOK, model.AlarmNoData:
		if p.next() != "(" {
			return nil, fmt.Errorf("%s requires an alarm in parentheses", t)
		}
		name := p.next()
		if quoted, ok := strings.CutPrefix(name, `"`); ok {
			name = strings.NewReplacer(`\"`, `"`, `\\`, `\`).Replace(strings.TrimSuffix(quoted, `"`))
		}
		if i := strings.Index(name, alarmARN); strings.HasPrefix(name, "arn:") && i > 0 {
			name = name[i+len(alarmARN):]
		}
		if name == "" || name == "(" || name == ")" || p.next() != ")" {
			return nil, fmt.Errorf("%s requires one alarm name or ARN; quote names that contain spaces or parentheses", t)
		}
		if !slices.Contains(p.names, name) {
			p.names = append(p.names, name)
		}
		return func(s func(string) string) bool { return s(name) == t }, nil
	case "":
		return nil, errors.New("unexpected end of rule")
	default:
		return nil, fmt.Errorf("unexpected %q", t)
	}
}

const alarmARN = ":alarm:"
