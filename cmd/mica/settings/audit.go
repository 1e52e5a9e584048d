package settings

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/trail"
)

// usualAuditKeep is how long CloudTrail keeps calls.
const usualAuditKeep = 90 * 24 * time.Hour

var usualAudit = []string{"changes", "refused"}

// parseAudit returns which calls the audit log records.
func parseAudit(words []string) (out trail.What, err error) {
	for _, w := range words {
		switch w {
		case "changes":
			out.Changes = true
		case "refused":
			out.Refused = true
		case "reads":
			out.Reads = true
		case "none":
		default:
			return out, fmt.Errorf("audit %q: must be changes, refused, reads or none", w)
		}
	}
	return out, nil
}
