package problem

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Kind describes the problems of one kind. Its texts are templates, in which {id}, {name} and {region} stand for the subject's.
// Two kinds may have the same name if only their severities or remedies differ.
type Kind struct {
	Name     string
	Severity Severity
	// Needs is Problem.Needs. A kind without it is about the machines, and has no account.
	Needs string

	// Title, Page and Remedy are those of one problem.
	Title  string
	Page   string
	Remedy Remedy

	// Many follows the number in the title of a summary, as in "instances are paused". List is the summary's page.
	// The default is Page.
	Many string
	List string
	// Separate is how many problems are listed separately. More become one summary. The default is 3.
	Separate int

	// Operator replaces Remedy for the operator, if only the operator can solve the problem. OperatorPage is its page.
	Operator     Remedy
	OperatorPage string
	// Consequence says that the operator's list has the cause, such as a host that is down, and leaves this problem out.
	Consequence bool

	// TenantCause replaces the cause for everybody but the operator, because the cause describes a host.
	TenantCause string
	// QuotesHost says that the cause can quote a host's error. Only the operator sees the names of hosts in it.
	QuotesHost bool
}

var kinds []*Kind

// Define adds a kind to Kinds. Call it only to initialize a package's variable.
func Define(k Kind) *Kind {
	k.List = cmp.Or(k.List, k.Page)
	k.Separate = cmp.Or(k.Separate, 3)
	kinds = append(kinds, &k)
	return &k
}

// Kinds returns the kinds of all packages in the program.
func Kinds() []*Kind { return slices.Clone(kinds) }

// The longest name and cause, in characters.
const (
	maxName  = 100
	maxCause = 400
)

// Of returns a problem of an account's resource. The name may be empty.
func (k *Kind) Of(owner model.Owned, id, name, cause string) Problem {
	p := Problem{
		Kind: k.Name, Severity: k.Severity, Needs: k.Needs,
		Account: owner.Account, Region: owner.Region, Subject: id,
		Cause: clip(cause, maxCause), Remedy: k.Remedy,
		kind: k, operator: k.Operator, name: cmp.Or(name, id),
	}
	p.Title = p.fill(k.Title, func(text string) string { return clip(text, maxName) })
	p.Page = p.fill(k.Page, escape)
	p.Remedy.Command = p.fill(k.Remedy.Command, quote)
	return p
}

// OfMachine returns a problem that only the operator sees.
func (k *Kind) OfMachine(id, name, cause string) Problem { return k.Of(model.Owned{}, id, name, cause) }

// From returns the problem with the time at which it began.
func (p Problem) From(since time.Time) Problem {
	p.Since = since
	return p
}

// WithOperatorRemedy returns the problem with another remedy in place of its kind's Operator.
func (p Problem) WithOperatorRemedy(r Remedy) Problem {
	p.operator = r
	return p
}

// fill replaces a template's placeholders in one pass, so that a name cannot contain another placeholder.
func (p Problem) fill(template string, encode func(string) string) string {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(template, "{")
		out.WriteString(before)
		if !found {
			return out.String()
		}

		var placeholder string
		placeholder, template, _ = strings.Cut(rest, "}")
		switch placeholder {
		case "id":
			out.WriteString(encode(p.Subject))
		case "name":
			out.WriteString(encode(p.name))
		case "region":
			out.WriteString(encode(p.Region))
		}
	}
}

// escape encodes a text for both the path and the query of an address.
func escape(text string) string { return strings.ReplaceAll(url.QueryEscape(text), "+", "%20") }

// quote makes a text one word of a POSIX shell.
func quote(word string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./:@=+,-"
	if word != "" && strings.Trim(word, plain) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// clip returns the beginning of a text, on one line.
func clip(text string, most int) string {
	text = strings.Join(strings.Fields(text), " ")
	if len(text) <= most {
		return text
	}
	if letters := []rune(text); len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return text
}
