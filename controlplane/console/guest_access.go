package console

import (
	"crypto/ed25519"
	"errors"
	"net/http"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/api/wire/gen/instanceconnect"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// authorizeGuest returns the API's reason if the session's user may not open an instance's serial console or screen.
//
// It makes the call that precedes an SSH connection to the serial console, with the user's credentials. Policies, the
// account's serial console setting and the audit trail therefore apply to both ways alike. The private half of the key
// is discarded, so the key admits nobody.
func (c *Console) authorizeGuest(r *http.Request, id string) error {
	key, err := throwawayKey()
	if err != nil {
		return err
	}
	region := c.cfg.Regions[0] // another account's instance gets the same answer as a missing instance
	if i := store.Instances.Get(c.cfg.DB.Stale(), id); i != nil && i.Account == of(r).Account {
		region = i.Region
	}

	request := &instanceconnect.SendSerialConsoleSSHPublicKeyRequest{InstanceId: &id, SSHPublicKey: &key}
	err = client.Call(r.Context(), c.asUser(r, region), request)
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return errors.New(e.Message)
	}
	return err
}

// throwawayKey returns a new SSH public key in the format of authorized_keys.
func throwawayKey() (string, error) {
	public, _, err := ed25519.GenerateKey(nil)
	if err != nil {
		return "", err
	}
	key, err := ssh.NewPublicKey(public)
	if err != nil {
		return "", err
	}
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key))), nil
}
