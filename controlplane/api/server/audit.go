package server

import (
	"bytes"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Auditor records API calls.
type Auditor interface {
	// Wants reports whether such a call is recorded.
	Wants(reads, refused bool) bool
	Add(c trail.Call)
}

// recordedAnswer is how much of a response is searched for the IDs of new resources.
const recordedAnswer = 16 << 10

// audit records a call only if it has an authenticated caller and a known action. Unauthenticated and throttled
// requests would fill the disk.
func (c *exchange) audit(e *apierr.Error, answer []byte) {
	to := c.s.cfg.Audit
	if to == nil || c.action == nil || (c.action.Data && e == nil) {
		return
	}
	reads, refused := !c.action.Mutates, e != nil
	if refused && e.Code == errDryRun.Code { // nothing was refused, and nothing done
		reads, refused = true, false
	}
	if !to.Wants(reads, refused) {
		return
	}
	call := c.trailCall()
	if e != nil {
		call.Code, call.Message = e.Code, e.Message
	} else if c.action.Mutates {
		call.Answer = bytes.Clone(answer[:min(len(answer), recordedAnswer)])
	}
	to.Add(call)
}

// trailCall describes the request, without its outcome.
func (c *exchange) trailCall() trail.Call {
	return trail.Call{
		Who: c.who, Signs: c.service.Signs, Action: c.action.Name, Reads: !c.action.Mutates,
		Request: c.request, ID: c.id, Sensitive: c.action.Sensitive, ResourceMembers: c.action.ResourceMembers,
	}
}
