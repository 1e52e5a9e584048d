package console

import (
	"encoding/json"
	"net/http"

	"github.com/micacloud/mica/controlplane/console/equivalent"
)

// equivalentOf answers with the commands that do what a page's requests did. It reads no state, so it needs no permission.
func (c *Console) equivalentOf(w http.ResponseWriter, r *http.Request) {
	var requests []equivalent.Request
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxBody)).Decode(&requests); err != nil {
		http.Error(w, "the request is not valid JSON: "+err.Error(), http.StatusBadRequest)
		return
	}

	tools, err := equivalent.Translator{API: c.cfg.Preview, Regional: len(c.cfg.Regions) > 1}.Translate(requests)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	answer(w, tools)
}
