package wire

import (
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// emptyList returns the action that answers a list of things which cannot exist. It is authorized like any other action, but
// Registry.Actions leaves it out, because it has no handler and no generated types.
//
//go:noinline
func (r *Registry[C]) emptyList(s *Service, name string) *Action[C] {
	list := s.Empty[name]
	parent := r.actions[key(s.Name, list.Of)]

	a := &Action[C]{Spec: Spec{Service: s.Name, Name: name}, Of: s, OutputType: reflect.TypeFor[struct{}](), registry: r}
	a.newInput = func() Input {
		if parent == nil {
			return &emptyRequest{list: list}
		}
		return &emptyRequest{list: list, parent: parent.newInput()}
	}
	a.resources = func(c C, in Input) []Resource {
		if parent == nil {
			return nil
		}
		return r.Resources(parent, c, in.(*emptyRequest).parent)
	}
	a.handle = func(c C, in Input) (Output, error) {
		request := in.(*emptyRequest)
		if request.named != "" {
			return nil, apierr.New(list.NotFound, "The resource '%s' does not exist.", apierr.Clip(request.named))
		}
		if parent != nil {
			if _, err := parent.handle(c, request.parent); err != nil {
				return nil, err
			}
		}
		return list, nil
	}
	return a
}

// emptyRequest is the request of an action from emptyList. Filters and page sizes cannot change the result, so only their
// names are checked.
type emptyRequest struct {
	list   *protocol.EmptyList
	parent Input  // the request of list.Of, or nil
	named  string // the first item that the request asks for
	dryRun bool
}

// DecodeQuery implements query.Decodable.
func (e *emptyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	members := strings.Fields(e.list.Members)
	for _, k := range n.Kids() {
		switch {
		case !slices.Contains(members, k.Name):
			d.Unknown(k)
		case k.Name == "DryRun":
			asked := d.Bool(k)
			e.dryRun = asked != nil && *asked
		case k.Name == e.list.Names:
			for len(k.Kids()) > 0 {
				k = k.Kids()[0]
			}
			e.named = k.Value
		case e.parent != nil:
			e.passOn(d, k)
		}
	}

	for name := range strings.FieldsSeq(e.list.Required) {
		d.Require(n.Kid(name) != nil, n, name)
	}
}

// passOn copies a text member to the parent's request, if that has a member of the same name.
func (e *emptyRequest) passOn(d *query.Decoder, k *query.Node) {
	if f := reflect.ValueOf(e.parent).Elem().FieldByName(k.Name); f.IsValid() && f.Type() == reflect.TypeFor[*string]() {
		if k.Name != "NextToken" && k.Name != "Marker" {
			f.Set(reflect.ValueOf(d.Text(k)))
		}
	}
}

// AsksDryRun implements Input.
func (e *emptyRequest) AsksDryRun() (asked, has bool) {
	return e.dryRun, slices.Contains(strings.Fields(e.list.Members), "DryRun")
}

// Idempotency implements Input.
func (e *emptyRequest) Idempotency() (token *string, has bool) { return nil, false }
