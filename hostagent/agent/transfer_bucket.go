package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/proto/agentpb"
)

var (
	// errInterrupted means that a server or its object store became unavailable. The transfer starts again after
	// interruptedRetryDelay.
	errInterrupted = errors.New("the transfer was interrupted")
	// errBucket means that the bucket, its policies or its quota do not allow the transfer.
	errBucket = errors.New("the bucket refused the request")
)

// interruptedRetryDelay is the wait before an interrupted import or export starts again.
const interruptedRetryDelay = 15 * time.Second

// bucketError converts a gRPC error from ReadObject or WriteObject to errInterrupted or errBucket, where one of them
// applies.
func bucketError(err error) error {
	switch s := status.Convert(err); {
	case errors.Is(err, errNoServer), s.Code() == codes.Unavailable, s.Code() == codes.Canceled:
		return fmt.Errorf("%w: %w", errInterrupted, err)
	case s.Code() == codes.FailedPrecondition:
		return fmt.Errorf("%w: %s", errBucket, s.Message())
	}
	return err
}

// readFromServer opens the object in a bucket from which the given snapshot is imported. It returns the object's
// content, streamed through a server until ctx ends, and its size.
func (t *transfers) readFromServer(ctx context.Context, snapshot string) (io.ReadCloser, int64, error) {
	client, err := t.a.bulkClient()
	if err != nil {
		return nil, 0, bucketError(err)
	}

	stream, err := client.ReadObject(ctx, &agentpb.ObjectData{HostId: t.a.cfg.HostID, Task: snapshot})
	if err != nil {
		return nil, 0, bucketError(err)
	}

	recv := func() (*agentpb.ObjectData, error) {
		next, err := stream.Recv()
		return next, bucketError(err)
	}
	first, err := recv()
	if err != nil {
		return nil, 0, err
	}
	return io.NopCloser(&agentpb.ObjectReader{Recv: recv, Missing: first.Size}), first.Size, nil
}

// writeToServer uploads an export's file to the server, which stores it as an S3 object.
func (t *transfers) writeToServer(ctx context.Context, task string, file io.Reader, size int64) error {
	client, err := t.a.bulkClient()
	if err != nil {
		return bucketError(err)
	}
	stream, err := client.WriteObject(ctx)
	if err != nil {
		return bucketError(err)
	}

	err = agentpb.SendObject(stream.Send, &agentpb.ObjectData{HostId: t.a.cfg.HostID, Task: task, Size: size}, file)
	if err == nil || errors.Is(err, io.EOF) { // io.EOF means that the server has ended the stream, and its reply has the reason
		_, err = stream.CloseAndRecv()
	}
	return bucketError(err)
}
