package conformance

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/servicetest/fixtures"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

type documentLine struct{ service, action, request string }

func largestDocuments() (all []documentLine) {
	for _, line := range fixtures.Lines("largest") {
		service, action, request := splitRequest(line)
		all = append(all, documentLine{service, action, request})
	}
	return all
}

var (
	repeated = regexp.MustCompile(`<<.*?>>`)
	variable = regexp.MustCompile(`\$\w+`)
)

// growDocuments is grow for the requests in the services' sections "largest".
func (c *cluster) growDocuments(t *testing.T, most int) {
	actions := registry()
	known := value.Map{"long": strings.Repeat("x", 120), "role": caretaker, "image": image, "region": region}
	for _, line := range largestDocuments() {
		a, err := actions.Find(actions.Service(line.service), line.action)
		require.NoError(t, err)
		request := variable.ReplaceAllStringFunc(line.request, func(name string) string { return known.Text(name[1:]) })

		for n := most; ; n = n * 9 / 10 {
			answer, err := c.run(t, a, repeated.ReplaceAllStringFunc(request, func(item string) string {
				items := make([]string, n)
				for i := range items {
					items[i] = strings.ReplaceAll(strings.Trim(item, "<>"), "#", strconv.Itoa(i))
				}
				return strings.Join(items, ",")
			}))
			if _, refused := errors.AsType[*apierr.Error](err); refused && n > 1 {
				continue
			} else if err != nil {
				t.Errorf("%s of %d: %v", line.action, n, err)
			}
			known = known.With(answer)
			break
		}
	}
}

// run decodes a request, and runs it on the leader as the account's root.
func (c *cluster) run(t *testing.T, a *wire.Action[*action.Call], request string) (answer value.Map, err error) {
	in, _, err := provider.Decode(a, *kit.Unpack[value.Map](request))
	if err != nil {
		return nil, err
	}
	who := action.Identity{Account: account, Region: region, User: "root"}
	err = c.leader.Update(t.Context(), store.Meta{Action: a.Name}, func(tx *store.Tx) error {
		out, err := a.Call(&action.Call{Tx: tx, Context: t.Context(), Account: account, Region: region, Identity: who}, in)
		answer = *kit.Alike[value.Map](out)
		return err
	})
	return answer, err
}
