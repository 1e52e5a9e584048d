package dispatch

import (
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"github.com/micacloud/mica/proto/agentpb"
)

// maxMessageBytes is the maximum size of a gRPC message. It is large, because old agents receive the descriptions of
// all their guests in a single message.
const maxMessageBytes = 64 << 20

// NewGRPCServer creates the gRPC server for agents. It sends keepalive pings to silent agents, and allows agents to
// ping frequently. By default, gRPC treats more than one ping in five minutes as abuse, and would end the sessions of
// idle hosts.
func (s *Server) NewGRPCServer(opts ...grpc.ServerOption) *grpc.Server {
	g := grpc.NewServer(append([]grpc.ServerOption{
		grpc.MaxRecvMsgSize(maxMessageBytes), grpc.MaxSendMsgSize(maxMessageBytes),
		grpc.StaticStreamWindowSize(agentpb.StreamWindow), grpc.StaticConnWindowSize(agentpb.ConnectionWindow),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: 10 * time.Second, Timeout: 5 * time.Second}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}),
	}, opts...)...)
	agentpb.RegisterControlServer(g, s)
	return g
}
