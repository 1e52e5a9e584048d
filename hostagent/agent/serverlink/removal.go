package serverlink

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/proto/agentpb"
)

// probing bounds how long WasRemoved waits for a server.
const probing = time.Second

// Removed returns what the operator can do if an error of a server says that this host was
// removed from the cluster, and nothing for other errors.
func (u *Link) Removed(err error) string {
	if !u.saysRemoved(err) {
		return ""
	}
	return fmt.Sprintf("this host was removed from the cluster, and the servers reject it; guests are not affected. To rejoin as a new host: "+
		"run `mica token create --role agent` on a server, then restart this agent with --join https://%s --token TOKEN and the same data directory",
		u.Servers()[0])
}

// saysRemoved looks for the answer of a server that still listens, or for the refusal of the
// certificate, which means the same unless the certificate has ended and can be renewed.
func (u *Link) saysRemoved(err error) bool {
	for _, e := range flat(err) {
		if status.Code(e) == codes.PermissionDenied && agentpb.HasCode(e, agentpb.CodeHostRemoved) {
			return true
		}
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return pki.Refused(err) && (u.out || !u.member.Ended())
}

// flat returns the errors that were joined.
func flat(err error) (out []error) {
	if all, ok := err.(interface{ Unwrap() []error }); ok {
		for _, e := range all.Unwrap() {
			out = append(out, flat(e)...)
		}
		return out
	}
	return []error{err}
}

// WasRemoved asks the servers whether they refuse this host. One that says so is enough: the
// others may not have heard of it. Servers that do not answer say nothing.
func (u *Link) WasRemoved(ctx context.Context) bool {
	client := u.client
	if u.member.Ended() {
		client = u.late
	}
	answers := make(chan bool)
	servers := u.Servers()
	ctx, cancel := context.WithTimeout(ctx, probing)
	defer cancel()
	for _, address := range servers {
		go func() {
			req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/", nil)
			if err == nil {
				var resp *http.Response
				if resp, err = client.Do(req); err == nil {
					resp.Body.Close()
				}
			}
			answers <- err != nil && pki.Refused(err)
		}()
	}
	out := false
	for range servers {
		out = <-answers || out
	}
	return out
}
