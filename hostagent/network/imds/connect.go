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

// connectCacheTime is how long a connectCache is used. EC2 Instance Connect gives a guest temporary, signed SSH keys.
// The guest reads the keys, and immediately afterwards the signer's certificate and the proof that it is not revoked
// (an OCSP response). Only those two later reads use the cache.
const connectCacheTime = 10 * time.Second

// connectCache is the control plane's last reply about the SSH keys that Instance Connect sent to a guest.
type connectCache struct {
	mu        sync.Mutex
	reply     *agentpb.ConnectKeysReply
	fetchedAt time.Time
}

// connectPath returns the part of a path below meta-data/managed-ssh-keys, or false for any other path. That directory
// is left out of its parent's listing, because cloud-init reads everything listed, which would cause a control plane
// request at each boot. A guest's sshd knows the path anyway.
func connectPath(path string) (name string, ok bool) {
	_, rest, _ := strings.Cut(path, "/")
	if rest == "meta-data/managed-ssh-keys" {
		return "", true
	}
	return strings.CutPrefix(rest, "meta-data/managed-ssh-keys/")
}

// getConnectKeys serves SSH keys and their signer's certificate, in the format that the guest package
// ec2-instance-connect expects. name is the path below managed-ssh-keys.
func (v *vpcServer) getConnectKeys(w http.ResponseWriter, r *http.Request, c *caller, instance, name string) {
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
		body = keyListing(got.GetKeys())
	case kind == "signer-cert" && name == "":
		body = got.GetChain()
	case kind == "signer-ocsp" && name != "":
		body = got.GetStaples()[name]
	case kind == "signer-ocsp":
		body = keyListing(got.GetStaples())
	case kind == "" && got.GetChain() != "":
		body = "active-keys/\nsigner-cert\nsigner-ocsp/"
	}

	if body == "" {
		fail(w, http.StatusNotFound)
		return
	}
	send(w, r, plainText, []byte(body))
}

// keyListing returns the keys of m as a directory listing: sorted, one per line.
func keyListing(m map[string]string) string { return strings.Join(slices.Sorted(maps.Keys(m)), "\n") }

// connectKeys fetches a guest's keys from the control plane, one request at a time. Unless fresh is set, it may return
// a cached reply.
func (v *vpcServer) connectKeys(ctx context.Context, c *caller, instance string, fresh bool) (*agentpb.ConnectKeysReply, error) {
	c.connect.mu.Lock()
	defer c.connect.mu.Unlock()
	now := v.cfg.Now()
	if !fresh && c.connect.reply != nil && now.Sub(c.connect.fetchedAt) < connectCacheTime {
		return c.connect.reply, nil
	}

	ctx, cancel := context.WithTimeout(ctx, controlPlaneTimeout)
	defer cancel()
	got, err := v.cfg.ConnectKeys(ctx, instance)
	if err == nil {
		c.connect.reply, c.connect.fetchedAt = got, now
	}
	return got, err
}
