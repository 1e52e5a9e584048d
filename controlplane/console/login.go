package console

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/store"
)

// codeLife is how long a single-use link from `mica console-login` is valid.
const codeLife = 5 * time.Minute

// codes has the codes of unused links. Only the server that created a code has it.
type codes struct {
	mu   sync.Mutex
	ends map[string]time.Time
}

func (c *codes) make(now time.Time) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ends == nil {
		c.ends = map[string]time.Time{}
	}
	for code, ends := range c.ends {
		if now.After(ends) {
			delete(c.ends, code)
		}
	}
	code := rand.Text()
	c.ends[code] = now.Add(codeLife)
	return code
}

func (c *codes) take(code string, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	ends, ok := c.ends[code]
	delete(c.ends, code)
	return ok && now.Before(ends)
}

// Link is a handler for the operator's socket. It responds with a single-use link that signs in the operator's root
// user.
func (c *Console) Link(w http.ResponseWriter, _ *http.Request) {
	answer(w, map[string]string{"code": c.codes.make(c.cfg.Now())})
}

// TakeLink uses up the code of a link that this server has created, and reports whether it was valid.
func (c *Console) TakeLink(code string) bool { return c.codes.take(code, c.cfg.Now()) }

// takeAnyLink is TakeLink for the links of all servers. A shared address may lead the browser to any server.
func (c *Console) takeAnyLink(ctx context.Context, code string) bool {
	return c.TakeLink(code) || (c.cfg.TakeLinkElsewhere != nil && c.cfg.TakeLinkElsewhere(ctx, code))
}

// operatorsKey returns an active access key of the operator's root user.
func (c *Console) operatorsKey(ctx context.Context) (auth.Temporary, error) {
	for k := range store.AccessKeysByAccount.All(c.cfg.DB.Stale(), c.cfg.Account) {
		if k.User != "root" {
			continue
		}
		if key, err := auth.FromStore(c.cfg.DB)(ctx, k.ID); err == nil && key != nil {
			return auth.Temporary{AccessKey: k.ID, Secret: key.Secret}, nil
		}
	}
	return auth.Temporary{}, errors.New("the root user of the operator account has no active access key")
}
