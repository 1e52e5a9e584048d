package console

import (
	"maps"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/tenancy/classes/roster"
	"github.com/micacloud/mica/internal/net/geo"
)

// rosterRoute is the only operator route whose request contains a file.
const rosterRoute = "POST classes/*/import"

// maxAdvisoryBody admits the largest feed of advisories in base64. The operator's API applies the exact limit.
const maxAdvisoryBody = 48 << 20

// bodyLimit returns the size of the largest request that a route accepts.
func bodyLimit(route operator.Route) int64 {
	if route.Pattern == rosterRoute {
		return 2 * roster.MaxBytes // the file is in base64
	}
	if route.Pattern == advisoryRoute {
		return maxAdvisoryBody
	}
	if route.Pattern == geolocationRoute {
		return 2 * geo.MaxEncoded // the table is in base64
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
