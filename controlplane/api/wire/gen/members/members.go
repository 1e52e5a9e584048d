// Package members holds a hand-written list for each service, which says which actions Mica has, what it does with the
// request members that no handler reads, and where it departs from the service's model. The generator turns the lists into code, and
// TestEveryMemberIsClassified in package conformance compares them with the handlers. ../../DESIGN.md explains each rule.
package members

import (
	"embed"
	"fmt"
	"strings"
)

//go:embed *.txt
var files embed.FS

// Kind is the first word of a line.
type Kind string

// The classes of members. A member has at most one.
const (
	Ignore   Kind = "ignore"   // accepted with any value, because it only describes or hints
	Default  Kind = "default"  // accepted only with one of the values in Args
	Refuse   Kind = "refuse"   // accepted only if it is false, zero or empty
	Indirect Kind = "indirect" // a handler reads it through reflection or stored JSON
	Whole    Kind = "whole"    // a handler refuses it as a whole, so its own members need no class
)

// The other rules.
const (
	Action    Kind = "action"    // the types of the action are generated
	Copied    Kind = "copied"    // handlers copy the structure, by member names, into the structures in Args
	Require   Kind = "require"   // the member is required here, although the model has it optional
	Unbounded Kind = "unbounded" // the handler checks the bounds of the member, with its own error code
	With      Kind = "with"      // the enumeration also has the values in Args, which only Mica's own client sends
	Without   Kind = "without"   // the enumeration's values in Args are refused
	Rename    Kind = "rename"    // the Go type of the structure is named Args[0]
	Invalid   Kind = "invalid"   // the service's error code for a request that violates the model
	Stores    Kind = "stores"    // the action only stores a value
	Empty     Kind = "empty"     // the action lists things that cannot exist
	Unlisted  Kind = "unlisted"  // the action is refused, because an empty list would be wrong
	Instead   Kind = "instead"   // the comment is added to the refusal of an action
)

// arity is the least number of arguments that each kind takes after its subject. Kinds with 0 take none, except Empty.
var arity = map[Kind]int{
	Ignore: 0, Default: 1, Refuse: 0, Indirect: 0, Whole: 0,
	Action: 0, Copied: 1, Require: 0, Unbounded: 0, With: 1, Without: 1, Rename: 1, Invalid: 0, Stores: 0,
	Empty: 0, Unlisted: 0, Instead: 0,
}

// IsClass reports whether the kind classifies a member.
func (k Kind) IsClass() bool { return k.Drops() || k == Ignore || k == Indirect || k == Whole }

// Drops reports whether the decoder checks such a member and then discards it.
func (k Kind) Drops() bool { return k == Default || k == Refuse }

// Rule is one line of a list, for one subject.
type Rule struct {
	Kind    Kind
	Subject string // Structure.Member with Go's names, or the name of a shape, an action or an error code
	Args    []string
	Why     string // the line's comment
	Place   string // file and line, for messages
}

// List is the rules of one service, in the order of its file.
type List []Rule

// Read returns the list of a service.
func Read(service string) (List, error) {
	text, err := files.ReadFile(service + ".txt")
	if err != nil {
		return nil, fmt.Errorf("each service needs a list in gen/members: %w", err)
	}
	return Parse("gen/members/"+service+".txt", string(text))
}

// Parse reads lines of the form "KIND SUBJECT ARG... # why". The subject Structure.A,B stands for two lines.
func Parse(file, text string) (List, error) {
	var out List
	classified := map[string]bool{}
	for i, line := range strings.Split(text, "\n") {
		line, why, _ := strings.Cut(line, "#")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		r := Rule{Kind: Kind(words[0]), Why: strings.TrimSpace(why), Place: fmt.Sprintf("%s:%d", file, i+1)}
		least, known := arity[r.Kind]
		if !known || len(words) < 2+least || (least == 0 && len(words) > 2 && r.Kind != Empty) {
			return nil, fmt.Errorf("%s: %q is not a rule", r.Place, strings.TrimSpace(line))
		}
		if r.Why == "" && (r.Kind == Ignore || r.Kind == Stores || r.Kind == Unlisted) {
			return nil, fmt.Errorf("%s: the rule needs a comment that says why", r.Place)
		}
		r.Args = words[2:]
		dot := strings.IndexByte(words[1], '.') + 1
		for name := range strings.SplitSeq(words[1][dot:], ",") {
			r.Subject = words[1][:dot] + name
			if r.Kind.IsClass() || r.Kind == Action || r.Kind == Empty || r.Kind == Unlisted {
				if classified[r.Subject] {
					return nil, fmt.Errorf("%s: %s is listed twice", r.Place, r.Subject)
				}
				classified[r.Subject] = true
			}
			out = append(out, r)
		}
	}
	return out, nil
}

// Of returns the rules of one kind.
func (l List) Of(kind Kind) (out List) {
	for _, r := range l {
		if r.Kind == kind {
			out = append(out, r)
		}
	}
	return out
}

// Actions returns the names of the service's actions.
func (l List) Actions() (out []string) {
	for _, r := range l.Of(Action) {
		out = append(out, r.Subject)
	}
	return out
}

// Services returns the names of all services that have a list.
func Services() (out []string) {
	entries, _ := files.ReadDir(".") // the folder is embedded
	for _, e := range entries {
		out = append(out, strings.TrimSuffix(e.Name(), ".txt"))
	}
	return out
}

// Classes returns the rules that classify members, by Structure.Member.
func (l List) Classes() map[string]Rule {
	out := map[string]Rule{}
	for _, r := range l {
		if r.Kind.IsClass() {
			out[r.Subject] = r
		}
	}
	return out
}
