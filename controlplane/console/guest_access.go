package console

import (
	"cmp"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/state/store"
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
	body, err := json.Marshal(map[string]string{"InstanceId": id, "SSHPublicKey": key})
	if err != nil {
		return err
	}
	region := c.cfg.Regions[0] // another account's instance gets the same answer as a missing instance
	if i := store.Instances.Get(c.cfg.DB.Stale(), id); i != nil && i.Account == of(r).Account {
		region = i.Region
	}
	call := r.Clone(r.Context())
	call.Header.Set("X-Amz-Target", "AWSEC2InstanceConnectService.SendSerialConsoleSSHPublicKey")
	got := &responseRecorder{header: http.Header{}, code: http.StatusOK}
	if err := c.ask(got, call, of(r).Temporary, region, "ec2-instance-connect", "/", "application/x-amz-json-1.1", body); err != nil {
		return err
	}
	var result struct {
		Success bool
		Message string
	}
	if err := json.Unmarshal(got.body.Bytes(), &result); err == nil && got.code == http.StatusOK && result.Success {
		return nil
	}
	return errors.New(cmp.Or(result.Message, "the API answered "+http.StatusText(got.code)))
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
