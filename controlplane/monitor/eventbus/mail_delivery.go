package eventbus

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// directMail is the document of a delivery to an address without a subscription.
type directMail struct {
	Subject, Message string
	// Unasked says that a user has chosen the address, and that its owner has not confirmed it.
	Unasked bool `json:",omitempty"`
}

// Mail queues a message's subject and text for an address. An error means that nothing was written.
func Mail(tx *store.Tx, owner model.Owned, address string, m Message, unasked bool) error {
	document, err := json.Marshal(directMail{m.Subject, m.Message, unasked})
	if err != nil {
		return err
	}
	return Post(tx, owner, model.MailTarget+address, document)
}

// toMailbox sends a message that Mail has queued, once.
func (t *Targets) toMailbox(ctx context.Context, account, address, document string) error {
	var m directMail
	if err := json.Unmarshal([]byte(document), &m); err != nil {
		return final(err)
	}
	if m.Unasked && !t.unasked.allow(account) {
		return errUnasked
	}
	return t.Mail.Send(ctx, address, m.Subject, m.Message+"\n")
}

// unaskedPerDay limits an account's mail to addresses that have not agreed to it. Without a limit, any account could have
// the operator's mail server blocked as a source of spam.
const unaskedPerDay = 50

var errUnasked = fmt.Errorf("the account has sent its %d mails a day to addresses that are not confirmed", unaskedPerDay)

// unaskedMail counts in the leader's memory, so a new leader starts afresh.
type unaskedMail struct{ accounts sync.Map }

func (u *unaskedMail) allow(account string) bool {
	limiter, _ := u.accounts.LoadOrStore(account, rate.NewLimiter(rate.Every(24*time.Hour/unaskedPerDay), unaskedPerDay))
	return limiter.(*rate.Limiter).Allow()
}
