package gentest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/elb"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
	"github.com/micacloud/mica/internal/test/require"
)

// Each action of the rule "empty" accepts what botocore sends, and botocore reads only empty lists from its response.
func TestEmptyLists(t *testing.T) {
	for _, s := range append(slices.Clone(services), service{Service: elb.Service}) {
		if len(s.Empty) == 0 {
			continue
		}

		t.Run(s.Name, func(t *testing.T) {
			registry, p := wire.NewRegistry[any](s.Service), s.Protocols[0]
			b := wiretest.Start(t, s.Service, "1")
			for name, list := range s.Empty {
				a, err := registry.Find(s.Service, name)
				require.NoError(t, err)
				if err := wiretest.Decode(s.Service, p, name, b.Request(name), a.NewInput()); err != nil {
					t.Errorf("%s: %v", name, err)
				}

				out, err := a.Call(nil, a.NewInput())
				require.NoError(t, err)
				head := http.Header{}
				status, body := s.Open(p, name, head, s.AppendAnswer(nil, p, name, "an-id", out))

				var members map[string]json.RawMessage
				require.NoError(t, json.Unmarshal(b.Parse(name, status, head, body).Params, &members))
				if len(members) != len(strings.Fields(list.Lists+" "+list.False)) {
					t.Errorf("%s: botocore reads %s from %s", name, members, body)
				}
				for member, value := range members {
					if string(value) != "[]" && string(value) != "false" {
						t.Errorf("%s: %s is %s", name, member, value)
					}
				}
			}
		})
	}
}
