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

// removalCheckTimeout limits how long WasRemoved waits for the servers.
const removalCheckTimeout = time.Second

// RemovalAdvice returns advice for the operator if a server's error means that this host was removed from the cluster.
// It returns "" for other errors.
func (u *Link) RemovalAdvice(err error) string {
	if !u.meansRemoved(err) {
		return ""
	}
	return fmt.Sprintf("this host was removed from the cluster, and the servers reject it; guests are not affected. To rejoin as a new host: "+
		"run `mica token create --role agent` on a server, then restart this agent with --join https://%s --token TOKEN and the same data directory",
		u.Servers()[0])
}

// meansRemoved reports whether an error means that this host was removed. A server says so either with an error code,
// or by rejecting the host's certificate. An expired certificate is rejected in any case, so its rejection counts only
// if a server has also refused to renew it.
func (u *Link) meansRemoved(err error) bool {
	for _, e := range flattenErrors(err) {
		if status.Code(e) == codes.PermissionDenied && agentpb.HasCode(e, agentpb.CodeHostRemoved) {
			return true
		}
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	return pki.Refused(err) && (u.renewalRefused || !u.member.Ended())
}

// flattenErrors returns the individual errors inside an error from errors.Join, recursively.
func flattenErrors(err error) (out []error) {
	if all, ok := err.(interface{ Unwrap() []error }); ok {
		for _, e := range all.Unwrap() {
			out = append(out, flattenErrors(e)...)
		}
		return out
	}
	return []error{err}
}

// WasRemoved asks all servers whether they reject this host's certificate. One rejection is enough, because the other
// servers may not know about the removal yet. Servers that do not answer are ignored.
func (u *Link) WasRemoved(ctx context.Context) bool {
	client := u.client
	if u.member.Ended() {
		client = u.renewalClient
	}

	answers := make(chan bool)
	servers := u.Servers()
	ctx, cancel := context.WithTimeout(ctx, removalCheckTimeout)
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
