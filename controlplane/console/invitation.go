package console

import (
	"encoding/json"
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
)

// invitation shows whose class sign-in link a code belongs to. With a password, it also uses up the link. It starts no
// session: the page then signs in with the new password.
func (c *Console) invitation(w http.ResponseWriter, r *http.Request) {
	var in struct{ Code, Password string }
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 4<<10))
	if err != nil || json.Unmarshal(body, &in) != nil {
		http.Error(w, "the code of a sign-in link is required", http.StatusBadRequest)
		return
	}
	var owner map[string]string
	if body, err = c.askOperator(r.Context(), http.MethodPost, "/v1/invitation", body); err == nil {
		err = json.Unmarshal(body, &owner)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusForbidden)
		return
	}
	if in.Password != "" {
		c.recordAsRoot(r, action.Identity{Account: owner["account"]}, "UseSignInLink", owner["account"])
	}
	answer(w, owner)
}
