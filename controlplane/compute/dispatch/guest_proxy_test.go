package dispatch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// A proxied connection carries its guest's address and VPC, if the forwarding host runs that guest. Each side sees when
// the other closes.
func TestVisitorsAreTheHostsOwnGuests(t *testing.T) {
	db, who := store.NewMemory(), hostA
	world(t, db)
	s := &Server{DB: db, Log: slog.New(slog.DiscardHandler), Lease: time.Minute, GuestListener: NewGuestListener(), Authorities: func() []byte { return []byte("PEM") },
		HostOf: func(context.Context) (string, bool) { return who, true }}
	c := dial(t, s)
	var at, vpc string
	for n := range store.InterfacesByInstance.All(db.Stale(), instance) {
		at, vpc = n.PrivateIP.String(), n.VPC
	}
	visit := func(says, instance, from string) agentpb.Control_VisitClient {
		t.Helper()
		stream, err := c.Visit(t.Context())
		require.NoError(t, err)
		require.NoError(t, stream.Send(&agentpb.Chunk{Visitor: &agentpb.Visitor{HostId: says, InstanceId: instance, Address: from}}))
		return stream
	}
	refused := func(what string, stream agentpb.Control_VisitClient) {
		t.Helper()
		if _, err := stream.Recv(); status.Code(err) != codes.PermissionDenied {
			t.Errorf("%s: %v", what, err)
		}
	}
	refused("another's address", visit(hostA, instance, "10.9.9.9:1000"))
	refused("no address", visit(hostA, instance, ""))
	refused("an instance that is not there", visit(hostA, "i-00000000000000009", at+":1000"))
	who = "host-0000000000000000b"
	refused("another host's guest", visit(who, instance, at+":1000"))
	refused("another host's name", visit(hostA, instance, at+":1000"))
	who = hostA

	stream := visit(hostA, instance, at+":1000")
	guest, err := s.GuestListener.Accept()
	require.NoError(t, err)
	if got, want := guest.RemoteAddr().String(), fmt.Sprintf("%s%%%s:1000", at, vpc); got != want {
		t.Errorf("it comes from %s, want %s", got, want)
	}
	go func() { _ = stream.Send(&agentpb.Chunk{Data: []byte("question")}) }()
	buf := make([]byte, 8)
	if _, err := io.ReadFull(guest, buf); err != nil || string(buf) != "question" {
		t.Errorf("%q, %v", buf, err)
	}
	go func() {
		_, _ = guest.Write([]byte("answer"))
		_ = guest.Close()
	}()
	var said []byte
	for {
		in, err := stream.Recv()
		if err != nil {
			if !errors.Is(err, io.EOF) {
				t.Errorf("the end: %v", err)
			}
			break
		}
		said = append(said, in.Data...)
	}
	if string(said) != "answer" {
		t.Errorf("%q", said)
	}

	ctx, cancel := context.WithCancel(t.Context())
	stream, err = c.Visit(ctx)
	if err == nil {
		err = stream.Send(&agentpb.Chunk{Visitor: &agentpb.Visitor{HostId: hostA, InstanceId: instance, Address: at + ":1001"}})
	}
	require.NoError(t, err)
	if guest, err = s.GuestListener.Accept(); err != nil {
		t.Fatal(err)
	}
	cancel()
	if _, err := guest.Read(buf); err == nil {
		t.Error("a guest that is gone still speaks")
	}
	if out, err := c.Trust(t.Context(), &agentpb.TrustRequest{}); err != nil || string(out.Pem) != "PEM" {
		t.Errorf("%v, %v", out, err)
	}
}
