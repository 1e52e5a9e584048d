package console

import (
	"maps"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/services/inspector/osv"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/client/operator"
)

// rosterRoute is the only operator route whose request contains a file.
const rosterRoute = "POST classes/*/import"

// bodyLimit returns the size of the largest request that a route accepts.
func bodyLimit(route operator.Route) int64 {
	if route.Pattern == rosterRoute {
		return 2 * roster.MaxBytes // the file is in base64
	}
	if route.Pattern == advisoryRoute {
		return 2 * osv.MaxData
	}
	return maxOperatorBody
}

// redactRoster keeps students' details out of the operator's audit trail, which outlives the class.
func redactRoster(fields map[string]any, out *outcome) {
	maps.DeleteFunc(fields, func(name string, _ any) bool { return strings.EqualFold(name, "roster") })
	if out.status == http.StatusBadRequest { // the message can quote a line
		out.message.Reset()
		out.message.WriteString("The roster was refused.")
	}
}
