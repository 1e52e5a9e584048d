package console

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
)

// rosterRoute is the only operator route whose request contains a file.
const rosterRoute = "POST classes/*/import"

// bodyLimit returns the size of the largest request that a route accepts.
func bodyLimit(method, path string) int64 {
	if route, _ := routeOf(method, path); route == rosterRoute {
		return 2 * roster.MaxBytes // the file is in base64
	}
	return maxOperatorBody
}

// redactRoster keeps students' details out of the operator's audit trail, which outlives the class. It returns false for
// a preview, which is not recorded.
func redactRoster(fields map[string]any, out *outcome) bool {
	delete(fields, "roster")
	if out.status == http.StatusBadRequest { // the message can quote a line
		out.message.Reset()
		out.message.WriteString("The roster was refused.")
	}
	return fields["dry_run"] != true
}
