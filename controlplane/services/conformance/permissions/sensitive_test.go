package permissions

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// canary has a length that is a multiple of 3, so that its base64 is the beginning of the base64 of each secret.
const canary = "Canary9Zebra"

// secrets are ordinary, too long, and malformed in several ways.
var secrets = []string{
	canary, canary + "!x1-long-enough-for-a-password", canary + strings.Repeat("x", 70_000), canary + " \t\"<é>{",
	canary + "://" + canary + "@" + canary, canary + ": [" + canary,
}

// TestSensitiveMembersStayHidden looks in errors, the log and the audit trail for the members that AWS's models or Mica mark.
func TestSensitiveMembersStayHidden(t *testing.T) {
	tried, shows := 0, func(text string) bool {
		return strings.Contains(text, canary) || strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(canary)))
	}
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		f := newFront(t, w, s)
		for _, a := range actions {
			for _, member := range f.model.Members(a.Name) {
				if !member.IsText() || (!member.Sensitive && !slices.ContainsFunc(member.Path, a.IsSensitive)) {
					continue
				}
				for _, secret := range secrets {
					r := f.model.Encode(a.Name, f.model.With(a.Name, f.model.Bases(a.Name)[0], member, secret))
					response, _ := f.send(r)
					tried++
					if response.Code >= 400 && shows(response.Body.String()) {
						t.Errorf("%s: the error shows %s: %.400s", r.Name, member, response.Body)
					}
					if records := string(f.records()); shows(records) || (records == "" && !a.Data && r.Size()-len(r.Body) < maxHeaders) {
						t.Errorf("%s: the audit trail is empty or shows %s: %.900s", r.Name, member, records)
					}
					if shows(f.log.String()) {
						t.Errorf("%s: the log shows %s: %.400s", r.Name, member, f.log.String())
					}
					f.log.Reset()
				}
			}
		}
	})
	if tried < 300 {
		t.Errorf("only %d requests had a sensitive member", tried)
	}
}
