package kit

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// isAudited reports whether a service's call belongs in the audit trail.
func isAudited(c *action.Call, a *wire.Action[*action.Call]) bool {
	return a.Mutates && !a.Data && !c.IsRehearsal()
}

func describe(c *action.Call, a *wire.Action[*action.Call], in wire.Input) trail.Call {
	return trail.Call{
		Who: c.Identity, Signs: a.Of.Signs, Action: a.Name, Reads: !a.Mutates, Sensitive: a.Sensitive,
		ID: ids.UUID(), Request: trail.RequestOf(in, c.Conceal), ResourceMembers: a.ResourceMembers,
	}
}

// audited runs the work of an action. It undoes the work if that fails, and records the outcome.
func (e *Env) audited(c *action.Call, a *wire.Action[*action.Call], in wire.Input, work func() (wire.Output, error)) error {
	var record trail.Call
	if isAudited(c, a) {
		record = describe(c, a, in) // now, because a handler may fill in defaults
	}

	before := c.Savepoint()
	out, refusal := work()
	if refusal != nil {
		if isAudited(c, a) {
			e.auditRefusal(c, record, refusal)
		}
		return cmp.Or(c.RollBack(before), refusal)
	}
	if !isAudited(c, a) {
		return nil
	}

	c.AfterCommit(func(unknown error) {
		if unknown != nil {
			record.Code = "UnknownOutcome"
			record.Message = "The leader changed during the call, which may have taken effect."
		}
		record.Answer = trail.AnswerOf(out)
		e.audit(record)
	})
	return trail.Announce(c.Tx, record, out)
}

// AuditRead records a reading call that a user has told a service to make. It may have read a secret.
func (e *Env) AuditRead(c *action.Call, p *Prepared) {
	if a, err := e.Action(p.name); err == nil {
		e.audit(describe(c, a, p.in))
	}
}

// auditRefusal records at once, because a refusal has happened even if its transaction is discarded.
func (e *Env) auditRefusal(c *action.Call, record trail.Call, err error) {
	if errors.Is(err, context.Canceled) { // the leader is stepping down, and the next one repeats the call
		return
	}

	refusal := e.Registry.Signed(record.Signs)[0].Refusal(apierr.From(err))
	record.Code = refusal.Code
	record.Message = refusal.Message
	if c.Conceal != nil {
		record.Message = c.Conceal(record.Message)
	}

	same := c.Actor + record.Action + record.Code + string(record.Request.Document)
	if e.refusals.isNew(same, c.Now()) {
		e.audit(record)
	}
}

func (e *Env) audit(record trail.Call) {
	if e.Audit != nil {
		e.Audit(record)
	}
}

// A service may repeat a refused call every few seconds for days. The trail gets such a call once in a period.
const (
	refusalPeriod = 10 * time.Minute
	keptRefusals  = 10_000
)

// recentRefusals has the digests of the refused calls that were recorded in the current period.
type recentRefusals struct {
	mu    sync.Mutex
	since time.Time
	seen  map[[sha256.Size]byte]bool
}

func (r *recentRefusals) isNew(call string, now time.Time) bool {
	digest := sha256.Sum256([]byte(call))

	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Sub(r.since) > refusalPeriod || len(r.seen) >= keptRefusals {
		r.since = now
		r.seen = map[[sha256.Size]byte]bool{}
	}
	if r.seen[digest] {
		return false
	}
	r.seen[digest] = true
	return true
}
