package policy

import (
	"encoding/json"
	"strings"
)

// Named is one entry of a Principal or NotPrincipal element, as the document spells it.
type Named struct {
	Kind string // AWS, Service, Federated or CanonicalUser
	Text string

	start, end int // offsets of its JSON string
}

// Principals returns the entries of all statements, in the order of the document. The caller must not change them.
func (p *Policy) Principals() []Named { return p.named }

// ReplacePrincipals returns the document that p was parsed from, with each AWS principal replaced by what replace
// returns for it. All other text stays as it is. The result can always be parsed: a replacement that is not a valid
// principal is ignored, and so are all if the document would become too long.
func (p *Policy) ReplacePrincipals(document string, replace func(string) string) string {
	text := strings.TrimPrefix(document, string(byteOrderMark))
	var out strings.Builder
	copied := 0
	for _, n := range p.named {
		if n.Kind != "AWS" {
			continue
		}
		if with := replace(n.Text); with != n.Text && isAWSPrincipal(with) {
			quoted, _ := json.Marshal(with) // it cannot fail for a string
			out.WriteString(text[copied:n.start])
			out.Write(quoted)
			copied = n.end
		}
	}
	if copied == 0 || out.Len()+len(text)-copied > MaxBytes {
		return document
	}
	return document[:len(document)-len(text)] + out.String() + text[copied:]
}
