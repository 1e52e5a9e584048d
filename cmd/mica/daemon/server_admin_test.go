package daemon

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
)

// TestLogHidesSecrets: the audit trail may be shown to people.
func TestLogHidesSecrets(t *testing.T) {
	for _, row := range []any{
		&model.AccessKey{ID: "AKIA", Secret: "s3cret"},
		&model.Instance{ID: "i-1", UserData: []byte("password=s3cret")},
		&model.SingleSignOn{ClientSecret: "s3cret"},
		&model.ConsoleSession{Grant: "s3cret"},
		&model.ClientToken{ID: "t", Response: []byte("s3cret")},
	} {
		b, err := json.Marshal(withoutSecrets(row))
		if err != nil || strings.Contains(string(b), "s3cret") || strings.Contains(string(b), "czNjcmV0") {
			t.Errorf("%s %v", b, err)
		}
	}
}
