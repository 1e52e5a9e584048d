package dispatch

import (
	"context"
	"io"

	"github.com/micacloud/mica/proto/agentpb"
)

// ReadFiles has a host read a file or a directory listing from a guest's file system, as it is stored in the given
// volume snapshots. It returns the data as a stream.
func (s *Server) ReadFiles(ctx context.Context, host string, in *agentpb.ReadFiles) (io.ReadCloser, error) {
	return s.requestTunnel(ctx, host, func(tunnel string) *agentpb.Command {
		return &agentpb.Command{Kind: &agentpb.Command_ReadFiles{ReadFiles: &agentpb.ReadFiles{
			Tunnel: tunnel, Snapshots: in.Snapshots, Filesystem: in.Filesystem, Path: in.Path, Want: in.Want,
		}}}
	})
}
