package agent

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/guestfiles"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// filesCacheSize is the size in bytes of the cache for snapshot blocks while files are read from snapshots. The files
// are read by libguestfs, which mounts the snapshots in a small helper VM. All disks of that VM share the cache.
const filesCacheSize = 64 << 20

// readFiles reads files from a snapshot at a server's request. It opens a gRPC stream (a tunnel) to the server, and
// sends the response through it in the background.
func (a *Agent) readFiles(ctx context.Context, conn *grpc.ClientConn, in *agentpb.ReadFiles) error {
	if a.snapshots.maker == nil {
		return errNoRepository
	}
	if err := guestfiles.Installed(); err != nil {
		return err
	}

	stream, err := agentpb.NewControlClient(conn).Tunnel(ctx)
	if err != nil {
		return err
	}
	if err := stream.Send(&agentpb.Chunk{Tunnel: in.Tunnel}); err != nil {
		return err
	}

	// Cancel the reading when the user who asked for the files disconnects. The server then closes the tunnel, and
	// since it sends nothing else, Recv returns only then.
	request, cancel := context.WithCancel(ctx)
	a.commands.Go(func() {
		defer cancel()
		_, _ = stream.Recv()
	})
	a.commands.Go(func() {
		last := &agentpb.Chunk{End: true}
		if err := a.guestFiles.Read(request, a.guestFilesConfig(ctx), in, chunkWriter{stream}); err != nil {
			last.Error = strings.ToValidUTF8(err.Error(), "?")
		}
		_ = stream.Send(last) // if this final chunk is lost, the server reports an incomplete response
	})
	return nil
}

// guestFilesConfig returns the configuration for reading files from the snapshots that this host can access.
func (a *Agent) guestFilesConfig(ctx context.Context) guestfiles.Host {
	cache := repository.NewCache(filesCacheSize)
	return guestfiles.Host{
		Dir: filepath.Join(a.cfg.RunDir, "guestfs"), Emulated: a.cfg.Accel != hypervisor.KVM, Log: a.cfg.Log, Lifetime: ctx,
		Open: func(ctx context.Context, s *agentpb.ReadFiles_Snapshot) (blocks.Disk, error) {
			r, err := a.snapshots.place.Repository(ctx)
			if err != nil {
				return nil, err
			}
			line, err := r.Lineage(s.Key)
			if err != nil {
				return nil, err
			}
			return line.Disk(ctx, s.Id, cache)
		},
	}
}

// chunkWriter is an io.Writer that sends data through a tunnel to the server, in chunks of at most 64 KiB.
type chunkWriter struct{ stream agentpb.Control_TunnelClient }

func (w chunkWriter) Write(p []byte) (int, error) {
	for part := range slices.Chunk(p, 64<<10) {
		if err := w.stream.Send(&agentpb.Chunk{Data: part}); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}
