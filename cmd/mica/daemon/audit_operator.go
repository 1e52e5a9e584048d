package daemon

import (
	"crypto/rand"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/console"
)

// auditOperator adds an operator's action to the audit trail of the operator's account.
func (s *serverProcess) auditOperator(call console.OperatorCall) {
	if !s.journal.Wants(false, call.Code != "") {
		return
	}
	s.journal.Add(trail.Call{
		Who: call.Who, Signs: "mica", Action: call.Action, ID: rand.Text(), Code: call.Code, Message: call.Message,
		Request: &protocol.Request{Protocol: protocol.JSON11, Action: call.Action, Document: call.Parameters},
	})
}
