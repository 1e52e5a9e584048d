package policy

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Kind is the purpose of a document. It determines which elements are required or forbidden.
type Kind int

// The kinds of policies.
const (
	Identity   Kind = iota // for users, groups and roles; also for boundaries and session policies
	Resource               // attached to a resource; names principals
	Trust                  // says who may assume a role
	FileSystem             // like Resource, but a statement may omit its resource
)

// Policy is a parsed document. It never changes, and may be shared.
type Policy struct {
	Statements []*Statement

	named []Named
}

// Statement is one statement of a policy.
type Statement struct {
	Sid        string
	Index      int      // its place in the document, from 0
	Start, End Position // of its braces

	deny         bool
	actions      []string // compiled, in lower case
	notActions   bool
	resources    []pattern // nil is any: in trust policies
	notResources bool
	principals   []principal
	notPrincipal bool
	conditions   []condition
}

// Size counts a document as IAM's limits do: characters that are not white space.
func Size(document string) (n int) {
	for _, r := range document {
		if !unicode.IsSpace(r) && r != byteOrderMark {
			n++
		}
	}
	return n
}

// byteOrderMark is what some editors put before a text.
const byteOrderMark = '\uFEFF'

// TrimBOM removes a byte order mark from the start of a document. JSON parsers refuse a text that has one.
func TrimBOM(document string) string { return strings.TrimPrefix(document, string(byteOrderMark)) }

// Parse parses a document strictly. It returns a *SyntaxError for anything outside IAM's grammar, and for anything that
// could never match. It ignores a byte order mark and surrounding white space.
func Parse(kind Kind, document string) (*Policy, error) {
	document = TrimBOM(document)
	if len(document) > MaxBytes {
		return nil, &SyntaxError{Line: 1, Column: 1, Text: "the document is longer than 131072 bytes"}
	}
	r, root, err := read(document)
	if err != nil {
		return nil, err
	}
	p := &parser{reader: r, kind: kind}
	return p.policy(root)
}

type parser struct {
	*reader
	kind      Kind
	variables bool
	sids      []string
	named     []Named
}

func (p *parser) about(n *node, format string, args ...any) error {
	return p.fail(n.start, n.path(), format, args...)
}

// members returns an object's members by name. Names that are not in the list are errors.
func (p *parser) members(n *node, what string, known ...string) (map[string]*node, error) {
	if n.kind != '{' {
		return nil, p.about(n, "%s must be an object, not %s", what, n.says())
	}
	out := map[string]*node{}
	for i, name := range n.names {
		if !slices.Contains(known, name) {
			for _, k := range known {
				if strings.EqualFold(k, name) {
					return nil, p.about(n.items[i], "%s has no element %q; did you mean %q?", what, name, k)
				}
			}
			return nil, p.about(n.items[i], "%s has no element %q; valid elements are %s", what, name, strings.Join(known, ", "))
		}
		out[name] = n.items[i]
	}
	return out, nil
}

func (p *parser) policy(root *node) (*Policy, error) {
	in, err := p.members(root, "a policy", "Version", "Id", "Statement")
	if err != nil {
		return nil, err
	}
	if v := in["Version"]; v != nil {
		if v.kind != '"' || (v.text != "2012-10-17" && v.text != "2008-10-17") {
			return nil, p.about(v, "the version must be \"2012-10-17\" or \"2008-10-17\"")
		}
		p.variables = v.text == "2012-10-17"
	}
	if id := in["Id"]; id != nil && id.kind != '"' {
		return nil, p.about(id, "the Id must be a string, not %s", id.says())
	}
	all := in["Statement"]
	if all == nil {
		return nil, p.about(root, "a policy requires the element \"Statement\"")
	}
	list := []*node{all}
	if all.kind == '[' {
		list = all.items
	}
	if len(list) == 0 {
		return nil, p.about(all, "a policy requires at least one statement")
	}
	out := &Policy{}
	for i, n := range list {
		s, err := p.statement(n)
		if err != nil {
			return nil, err
		}
		s.Index = i
		out.Statements = append(out.Statements, s)
	}
	out.named = p.named
	return out, nil
}

func (p *parser) statement(n *node) (*Statement, error) {
	in, err := p.members(n, "a statement", "Sid", "Effect", "Principal", "NotPrincipal", "Action", "NotAction", "Resource", "NotResource", "Condition")
	if err != nil {
		return nil, err
	}
	s := &Statement{Start: p.position(n.start), End: p.position(n.end)}
	if err := p.sid(s, in["Sid"]); err != nil {
		return nil, err
	}
	effect := in["Effect"]
	switch {
	case effect == nil:
		return nil, p.about(n, "a statement requires the element \"Effect\"")
	case effect.kind != '"' || (effect.text != "Allow" && effect.text != "Deny"):
		return nil, p.about(effect, "the effect must be \"Allow\" or \"Deny\"")
	}
	s.deny = effect.text == "Deny"
	for _, part := range []func(*Statement, *node, map[string]*node) error{p.principal, p.action, p.resource, p.condition} {
		if err := part(s, n, in); err != nil {
			return nil, err
		}
	}
	return s, nil
}

var sidForm = regexp.MustCompile(`^[0-9A-Za-z]*$`)

func (p *parser) sid(s *Statement, n *node) error {
	switch {
	case n == nil:
		return nil
	case n.kind != '"':
		return p.about(n, "a Sid must be a string, not %s", n.says())
	case p.kind != Resource && p.kind != FileSystem && !sidForm.MatchString(n.text):
		return p.about(n, "invalid Sid %q: only A-Z, a-z and 0-9 are allowed", n.text)
	case p.kind != Resource && n.text != "" && slices.Contains(p.sids, n.text): // a bucket policy in AWS's samples repeats a Sid
		return p.about(n, "duplicate Sid %q: each Sid must be unique", n.text)
	}
	s.Sid = n.text
	p.sids = append(p.sids, n.text)
	return nil
}

// either returns whichever of two alternative elements a statement has, such as Action or NotAction.
func (p *parser) either(n *node, in map[string]*node, name string) (list []*node, not bool, err error) {
	plain, negated := in[name], in["Not"+name]
	switch {
	case plain != nil && negated != nil:
		return nil, false, p.about(negated, "a statement cannot have both %q and %q", name, "Not"+name)
	case plain == nil && negated == nil:
		return nil, false, p.about(n, "a statement requires the element %q or %q", name, "Not"+name)
	case negated != nil:
		plain, not = negated, true
	}
	if list, err = p.texts(plain); err == nil && len(list) == 0 {
		err = p.about(plain, "the list must not be empty")
	}
	return list, not, err
}

// texts returns a text, or a list of texts, as a list.
func (p *parser) texts(n *node) ([]*node, error) {
	list := []*node{n}
	if n.kind == '[' {
		list = n.items
	}
	for _, item := range list {
		if item.kind != '"' {
			return nil, p.about(item, "expected a string, not %s", item.says())
		}
	}
	return list, nil
}

var vendorForm = regexp.MustCompile(`^[A-Za-z0-9-]+$`)

func (p *parser) action(s *Statement, n *node, in map[string]*node) error {
	list, not, err := p.either(n, in, "Action")
	if err != nil {
		return err
	}
	s.notActions = not
	for _, item := range list {
		vendor, name, found := strings.Cut(item.text, ":")
		switch {
		case p.kind == Trust && !strings.EqualFold(vendor, "sts"):
			return p.about(item, "a trust policy can contain only sts actions, such as \"sts:AssumeRole\", not %q", item.text)
		case item.text == "*":
		case !found || name == "":
			return p.about(item, "invalid action %q: expected \"*\" or service:action, such as \"ec2:StopInstances\"", item.text)
		case !vendorForm.MatchString(vendor):
			return p.about(item, "invalid service prefix %q: wildcards are allowed only after the colon", vendor)
		}
		s.actions = append(s.actions, compile(strings.ToLower(item.text), true, false).parts[0])
	}
	return nil
}

func (p *parser) resource(s *Statement, n *node, in map[string]*node) error {
	if p.kind == Trust {
		for _, name := range []string{"Resource", "NotResource"} {
			if in[name] != nil {
				return p.about(in[name], "a trust policy cannot have the element %q, because it always applies to its role", name)
			}
		}
		return nil
	}
	if p.kind == FileSystem && in["Resource"] == nil && in["NotResource"] == nil {
		s.resources = append(s.resources, p.compileARN("*"))
		return nil
	}
	list, not, err := p.either(n, in, "Resource")
	if err != nil {
		return err
	}
	s.notResources = not
	for _, item := range list {
		if !resourceForm(item.text) {
			return p.about(item, "invalid resource %q: expected \"*\" or an ARN, such as \"arn:aws:ec2:*:*:instance/*\"", item.text)
		}
		s.resources = append(s.resources, p.compileARN(item.text))
	}
	return nil
}

// resourceForm accepts "*" and ARNs. An ARN may omit its last parts after a "*".
func resourceForm(s string) bool {
	if s == "*" {
		return true
	}
	return strings.HasPrefix(s, "arn:") && (strings.Count(s, ":") >= 5 || strings.HasSuffix(s, "*"))
}

// compileARN compiles an ARN with wildcards. Variables are substituted only in its last part.
func (p *parser) compileARN(s string) pattern {
	at := 0
	for range 5 {
		i := strings.IndexByte(s[at:], ':')
		if i < 0 {
			return compile(s, true, false)
		}
		at += i + 1
	}
	head, tail := compile(s[:at], true, false), compile(s[at:], true, p.variables)
	tail.parts[0] = head.parts[0] + tail.parts[0]
	return tail
}
