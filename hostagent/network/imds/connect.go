package imds

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// connectFresh is for how long the signer of a guest's keys is given out without asking a server: a guest reads the keys, the
// signer's certificate and that it is good in one go.
const connectFresh = 10 * time.Second

// connect is what a guest was last told of the SSH keys that were sent to it.
type connect struct {
	mu    sync.Mutex
	have  *agentpb.ConnectKeysReply
	asked time.Time
}

// connectPath returns what a path names below managed-ssh-keys. No listing has that: a guest's sshd knows where to look, and
// cloud-init, which reads all that is listed, would ask a server at each start.
func connectPath(path string) (name string, ok bool) {
	_, rest, _ := strings.Cut(path, "/")
	if rest == "meta-data/managed-ssh-keys" {
		return "", true
	}
	return strings.CutPrefix(rest, "meta-data/managed-ssh-keys/")
}

// getConnectKeys answers what the package ec2-instance-connect asks for, in its format.
func (v *vpc) getConnectKeys(w http.ResponseWriter, r *http.Request, c *caller, instance, name string) {
	kind, name, _ := strings.Cut(name, "/")
	got, err := v.connectKeys(r.Context(), c, instance, kind == "active-keys")
	if err != nil {
		v.cfg.Log.Warn("cannot serve Instance Connect SSH keys to a guest", "instance_id", instance, "err", err)
		fail(w, http.StatusServiceUnavailable)
		return
	}
	body := ""
	switch {
	case kind == "active-keys" && name != "":
		body = got.GetKeys()[name]
	case kind == "active-keys":
		body = names(got.GetKeys())
	case kind == "signer-cert" && name == "":
		body = got.GetChain()
	case kind == "signer-ocsp" && name != "":
		body = got.GetStaples()[name]
	case kind == "signer-ocsp":
		body = names(got.GetStaples())
	case kind == "" && got.GetChain() != "":
		body = "active-keys/\nsigner-cert\nsigner-ocsp/"
	}
	if body == "" {
		fail(w, http.StatusNotFound)
		return
	}
	send(w, r, plainText, []byte(body))
}

func names(m map[string]string) string { return strings.Join(slices.Sorted(maps.Keys(m)), "\n") }

// connectKeys asks the server, one question of a guest at a time.
func (v *vpc) connectKeys(ctx context.Context, c *caller, instance string, fresh bool) (*agentpb.ConnectKeysReply, error) {
	c.connect.mu.Lock()
	defer c.connect.mu.Unlock()
	now := v.cfg.Now()
	if !fresh && c.connect.have != nil && now.Sub(c.connect.asked) < connectFresh {
		return c.connect.have, nil
	}
	ctx, cancel := context.WithTimeout(ctx, askingRole)
	defer cancel()
	got, err := v.cfg.ConnectKeys(ctx, instance)
	if err == nil {
		c.connect.have, c.connect.asked = got, now
	}
	return got, err
}
