package oversized

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// MaxBody is about the largest body that the API reads.
const MaxBody = 1<<20 - 4<<10

// Sizes returns the lengths that are worth trying for a string member: the usual limits of documents, and the model's own.
func (m Member) Sizes() []int {
	sizes := []int{1 << 10, 4 << 10, 20 << 10, 64 << 10, 250 << 10}
	if m.Limit() == 0 {
		return sizes
	}
	return append(slices.DeleteFunc(sizes, func(size int) bool { return size >= m.Limit() }), min(m.Limit(), 250<<10))
}

// IsText reports whether a member takes free text.
func (m Member) IsText() bool {
	return m.Type == "blob" || (m.Type == "string" && len(m.shape.Enum) == 0)
}

// WithText returns a request in which a member has a text.
func (m *Model) WithText(action string, base Members, member Member, text Text, size int) *Request {
	return named(m.Encode(action, m.With(action, base, member, text.Make(size))), "%s: %d bytes of %s", member, size, text.Name)
}

func named(r *Request, format string, args ...any) *Request {
	r.Name += " " + fmt.Sprintf(format, args...)
	return r
}

// Random returns a request in which one member is as large as it can be: a text, a long list or map, a deep structure or a
// large number. It returns nil if the action has no such member.
func (m *Model) Random(r *rand.Rand, action string, base Members) *Request {
	members := slices.DeleteFunc(m.Members(action), func(x Member) bool {
		return (!x.IsText() && !slices.Contains([]string{"list", "map", "integer", "long", "structure"}, x.Type)) ||
			(x.Type == "structure" && m.recursion(x.shape) == "")
	})
	if len(members) == 0 {
		return nil
	}

	switch member := members[r.IntN(len(members))]; member.Type {
	case "list", "map":
		return m.withItems(r, action, base, member)
	case "structure":
		depth := 2 + r.IntN(30)
		return named(m.Encode(action, m.With(action, base, member, m.deep(action, member.shape, depth))), "%s: %d levels", member, depth)
	case "integer", "long":
		n := cmp.Or(member.Limit(), []int{1000, 100_000, math.MaxInt32}[r.IntN(3)])
		return named(m.Encode(action, m.With(action, base, member, n)), "%s: %d", member, n)
	default:
		sizes := member.Sizes()
		return m.WithText(action, base, member, Texts[r.IntN(len(Texts))], sizes[r.IntN(len(sizes))])
	}
}

// withItems fills a list or a map with equal or different items, as many as the model allows and the body holds.
func (m *Model) withItems(r *rand.Rand, action string, base Members, member Member) *Request {
	inner, differ := m.Shapes[cmp.Or(member.shape.Member, member.shape.Value).Shape], r.IntN(2)
	for n := min(cmp.Or(member.Limit(), []int{200, 1000, 10_000}[r.IntN(3)]), 10_000); ; n /= 2 {
		list, entries := []any{}, map[string]any{}
		for i := range n {
			v := m.smallest(action, member.Name(), inner, differ*(i+1))
			list, entries[fmt.Sprint("k", i)] = append(list, v), v
		}
		value := any(list)
		if member.Type == "map" {
			value = entries
		}
		if out := m.Encode(action, m.With(action, base, member, value)); out.Size() <= MaxBody {
			return named(out, "%s: %d items (different: %t)", member, n, differ == 1)
		}
	}
}

// recursion returns the member through which a structure contains itself, directly or in a list, or "".
func (m *Model) recursion(s *shape) (first string) {
	for name, of := range s.Members {
		inner := m.Shapes[of.Shape]
		if inner.Member != nil {
			inner = m.Shapes[inner.Member.Shape]
		}
		if inner == s && (first == "" || name < first) {
			first = name
		}
	}
	return first
}

func (m *Model) deep(action string, s *shape, depth int) any {
	out := m.smallest(action, "", s, 0).(Members)
	if name := m.recursion(s); depth > 0 && m.Shapes[s.Members[name].Shape].Type == "list" {
		out[name] = []any{m.deep(action, s, depth-1), m.deep(action, s, 0)}
	} else if depth > 0 {
		out[name] = m.deep(action, s, depth-1)
	}
	return out
}

// bodies are for the parsers of the protocols, which run before an action looks at anything.
var bodies = map[protocol.Protocol][]Text{
	protocol.AWSQuery: {
		repeated("parameters", "", "&#=", ""), repeated("deep names", "", "&#.a.a.a.a.a.a.a.a.a.a.a.a.a.a=", ""),
		repeated("one name", "", "&a", ""), repeated("separators", "", "&", ""),
	},
	protocol.RESTXML: {
		repeated("elements", "<ROOT>", "<b/>", "</ROOT>"), repeated("different elements", "<ROOT>", "<b#><c/></b#>", "</ROOT>"),
		repeated("attributes", "<ROOT ", `a=""`, "/>"), repeated("namespaces", "<ROOT ", `xmlns:a#="" `, "/>"),
		repeated("comments", "<ROOT>", "<!---->", "</ROOT>"), repeated("entities", "<ROOT><a>", "&lt;", "</a></ROOT>"),
		nested("depth", "<ROOT>", "<a>", "", "</a>", "</ROOT>"),
	},
	protocol.CBOR: {
		repeated("CBOR maps", "\xa1\x61a\x9f", "\x98\x20"+strings.Repeat("\xa0", 32), "\xff"),
		repeated("CBOR pairs", "\xa1\x61a\x9f", "\xa1\x60\xa1\x60\xa1\x60\x00", "\xff"),
		repeated("CBOR open maps", "\xa1\x61a\x9f", "\xbf\x60\xbf\xff\xff", "\xff"),
	},
}

// Bodies returns requests for an action whose bodies follow its protocols, but not its model.
func (m *Model) Bodies(action string) (all []*Request) {
	for _, p := range m.Service.Protocols {
		texts := bodies[max(p, protocol.AWSQuery)]
		if texts == nil {
			texts = slices.DeleteFunc(slices.Clone(Texts), func(t Text) bool { return !strings.HasPrefix(t.Name, "JSON") })
		}
		for _, text := range texts {
			for _, size := range []int{50 << 10, 100 << 10, 195 << 10, 380 << 10, MaxBody} {
				all = append(all, named(m.withBody(action, p, text.Make(size)), "in %s: %d bytes of %s", p, size, text.Name))
			}
		}
	}
	return all
}

func (m *Model) withBody(action string, p protocol.Protocol, body string) *Request {
	r := m.Encode(action, m.Smallest(action))
	switch p {
	case protocol.EC2Query, protocol.AWSQuery:
		r.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}}
		body = "Action=" + action + body
	case protocol.CBOR:
		r.Header = http.Header{"Content-Type": {"application/cbor"}, "Smithy-Protocol": {"rpc-v2-cbor"}}
		r.Target = "/service/" + m.Service.Target + "/operation/" + action
	case protocol.JSON10, protocol.JSON11:
		r.Header = http.Header{"Content-Type": {"application/x-amz-json-1.0"}, "X-Amz-Target": {m.Service.Target + "." + action}}
	case protocol.RESTXML:
		root, _, _ := strings.Cut(strings.TrimPrefix(string(r.Body), "<"), ">")
		body = strings.ReplaceAll(body, "ROOT", root)
	}
	r.Body = []byte(body)
	return r
}
