package server

import (
	"bytes"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Auditor writes calls down.
type Auditor interface {
	// Wants reports whether such a call is written down.
	Wants(reads, refused bool) bool
	Add(c trail.Call)
}

// recordedAnswer is how much of an answer is searched for the ids of what was made.
const recordedAnswer = 16 << 10

// audit has a call written down that has a caller and is an action's: what strangers send and
// what comes too fast would fill the disk.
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
