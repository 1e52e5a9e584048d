// Package oversized builds large, deep and repetitive requests for any action, from AWS's API models. Tests and benchmarks
// send them to their own server, to check that a request's cost stays in proportion to its size.
package oversized

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/models"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// Model is the API model of one service.
type Model struct {
	Service *protocol.Service
	// Values returns a value that gets past the lookups of an action, such as the ID of a resource. It may be nil.
	Values func(action, member string) (value string, known bool)

	Operations map[string]struct {
		Input ref
		HTTP  struct{ Method, RequestURI string }
	}
	Shapes map[string]*shape
}

type ref struct {
	Shape, Location, LocationName, QueryName string
	Flattened                                bool
}

type shape struct {
	Type, Payload, LocationName string
	Members                     map[string]ref
	Member, Key, Value          *ref
	Required, Enum              []string
	Min, Max                    float64
	Flattened, Sensitive        bool
}

// Load reads a service's model.
func Load(s *protocol.Service) (*Model, error) {
	m := &Model{Service: s}
	text, err := models.Read(s.Name)
	if err == nil {
		err = json.Unmarshal(text, m)
	}
	return m, err
}

// Members is a request or a structure, by the model's names of its members. A value is a string, an int, a bool, a []any,
// Members, or for a map a map[string]any.
type Members = map[string]any

// Member is a member of a request at any depth.
type Member struct {
	Path []string
	// Type is the model's type, such as string or list. The items of a list and the values of a map are members too.
	Type string
	// Sensitive says that the model marks the member or one of its parents.
	Sensitive bool

	shape *shape
}

// String returns the path, with * for an item or a value.
func (m Member) String() string { return strings.Join(m.Path, ".") }

// Name returns the name of the member, or of its list or map.
func (m Member) Name() string {
	for _, name := range slices.Backward(m.Path) {
		if name != item {
			return name
		}
	}
	return ""
}

// Limit returns the model's limit on the member's length, or 0.
func (m Member) Limit() int { return int(min(m.shape.Max, 1<<30)) }

// item is the step of a path into a list or a map.
const item = "*"

// Members returns the members of an action's request. It enters a type that contains itself once.
func (m *Model) Members(action string) (all []Member) {
	var walk func(name string, at Member, within []string)
	walk = func(name string, at Member, within []string) {
		s := m.Shapes[name]
		if s == nil || slices.Contains(within, name) {
			return
		}
		at.Type, at.shape, at.Sensitive = s.Type, s, at.Sensitive || s.Sensitive
		if len(at.Path) > 0 {
			all = append(all, at)
		}

		below := func(step string) Member {
			return Member{Path: append(slices.Clip(at.Path), step), Sensitive: at.Sensitive}
		}
		for _, member := range slices.Sorted(maps.Keys(s.Members)) {
			walk(s.Members[member].Shape, below(member), append(within, name))
		}
		if inner := cmp.Or(s.Member, s.Value); inner != nil {
			walk(inner.Shape, below(item), append(within, name))
		}
	}
	walk(m.Operations[action].Input.Shape, Member{}, nil)
	return all
}

// Smallest returns a request that has only the required members.
func (m *Model) Smallest(action string) Members {
	out, _ := m.smallest(action, "", m.Shapes[m.Operations[action].Input.Shape], 0).(Members)
	if out == nil {
		return Members{}
	}
	return out
}

// smallest returns the least value of a shape. Its strings differ by n, unless n is 0.
func (m *Model) smallest(action, member string, s *shape, n int) any {
	if s == nil {
		return nil
	}
	switch s.Type {
	case "structure":
		out := Members{}
		for _, name := range s.Required {
			out[name] = m.smallest(action, name, m.Shapes[s.Members[name].Shape], n)
		}
		return out
	case "list":
		return []any{m.smallest(action, member, m.Shapes[s.Member.Shape], n)}
	case "map":
		return map[string]any{"k": m.smallest(action, member, m.Shapes[s.Value.Shape], n)}
	case "string", "blob":
		return m.text(action, member, s, n)
	case "boolean":
		return true
	case "timestamp":
		return 1_800_000_000
	}
	return int(max(s.Min, 1))
}

func (m *Model) text(action, member string, s *shape, n int) string {
	if len(s.Enum) > 0 {
		return s.Enum[0]
	}
	if m.Values != nil && n == 0 {
		if value, known := m.Values(action, member); known && value != "" {
			return value
		}
	}
	return fmt.Sprintf("x%0*d", max(int(s.Min)-1, 0), n)
}

// With returns a copy of a request in which a member has a value. It adds the member's parents, as small as they can be.
func (m *Model) With(action string, base Members, member Member, value any) Members {
	root := m.Shapes[m.Operations[action].Input.Shape]
	return m.with(action, "", root, base, member.Path, value).(Members)
}

func (m *Model) with(action, member string, s *shape, old any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if old == nil {
		old = m.smallest(action, member, s, 0)
	}
	if s.Type == "list" {
		return []any{m.with(action, member, m.Shapes[s.Member.Shape], old.([]any)[0], path[1:], value)}
	}

	out := maps.Clone(old.(Members))
	if s.Type == "map" {
		key := slices.Sorted(maps.Keys(out))[0]
		out[key] = m.with(action, member, m.Shapes[s.Value.Shape], out[key], path[1:], value)
	} else {
		out[path[0]] = m.with(action, path[0], m.Shapes[s.Members[path[0]].Shape], out[path[0]], path[1:], value)
	}
	return out
}
