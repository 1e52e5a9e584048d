package eventbus

import (
	"context"
	"encoding/json"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// mailTarget begins the target of a delivery that goes to an address without a subscription. No webhook has this scheme.
const mailTarget = "mailto:"

// Mail queues a message's subject and text for an address. An error means that nothing was written.
func Mail(tx *store.Tx, owner model.Owned, address string, m Message) error {
	document, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return Post(tx, owner, mailTarget+address, document)
}

// toMailbox sends a message that Mail has queued, once.
func (t *Targets) toMailbox(ctx context.Context, address, document string) error {
	var m Message
	if err := json.Unmarshal([]byte(document), &m); err != nil {
		return final(err)
	}
	return t.Mail.Send(ctx, address, m.Subject, m.Message+"\n")
}
