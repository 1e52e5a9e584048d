package imds

import (
	"context"
	"io"
	"net/http"

	"github.com/micacloud/mica/internal/guest/guestexec"
)

// OpenStream runs a script in an instance through its guest agent, and returns the connection that the script opens to
// the metadata service. Session Manager's remote shells use this connection, because a guest reaches the metadata
// service regardless of routes and security groups.
func (s *Server) OpenStream(ctx context.Context, agent guestexec.Agent, instance, script string) (io.ReadWriteCloser, error) {
	return s.streams.Open(ctx, agent, instance, script, Address, Address6)
}

// acceptStream accepts the connection from a script that OpenStream started. It reveals no metadata, so it also works
// for an instance whose metadata endpoint is disabled.
func (v *vpcServer) acceptStream(w http.ResponseWriter, r *http.Request, instance string) {
	if !v.streams.Accept(w, r, instance) {
		fail(w, http.StatusForbidden)
	}
}
