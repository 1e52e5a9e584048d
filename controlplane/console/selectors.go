package console

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Selectors evaluates selectors with the services' own code, and checks that the user may list what they match.
type Selectors interface {
	Preview(ctx context.Context, v store.View, who action.Identity, q selector.Query) (selector.Preview, error)
}

// maxSelectorQuery fits the largest selection of AWS Backup.
const maxSelectorQuery = 128 << 10

// previewSelector responds with what a form's tags match now. AWS's APIs have no action for that.
func (c *Console) previewSelector(w http.ResponseWriter, r *http.Request) {
	var q selector.Query
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxSelectorQuery)).Decode(&q); err != nil {
		refuse(w, err)
		return
	}

	who := policyIdentity(r)
	who.Region = r.PathValue("region")
	preview, err := c.cfg.Selectors.Preview(r.Context(), c.cfg.DB.Stale(), who, q)
	if err != nil {
		refuse(w, err)
		return
	}
	answer(w, preview)
}
