package trail

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maxAnswer is how much of an answer is searched for the IDs of new resources.
const maxAnswer = 16 << 10

// AnswerOf returns the Answer of a Call for a generated response.
func AnswerOf(out any) []byte {
	text, _ := json.Marshal(out) // an answer without an encoding names no resources
	return text[:min(len(text), maxAnswer):min(len(text), maxAnswer)]
}

// Announce stores the EventBridge event of a changing call that has succeeded, in the call's transaction. It does nothing
// unless one of the account's rules may match the event.
func Announce(tx *store.Tx, c Call, out any) error {
	owner := model.Owned{Account: c.Who.Account, Region: c.Who.Region}
	if !eventbus.AwaitsCall(tx, owner, c.Signs, c.Action) {
		return nil
	}

	c.Answer = AnswerOf(out)
	return eventbus.Keep(tx, eventbus.CallKind(c.Signs).Event(owner, tx.Now(), nil, record(&c, tx.Now())))
}
