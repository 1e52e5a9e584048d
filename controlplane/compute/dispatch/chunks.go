package dispatch

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// maxPart is from which size on an update is sent in parts: both ends refuse a message above
// maxMessage, and what a host with many guests is to have may be more than that.
const maxPart = 2 << 20

// sendUpdate sends an update, in parts if it is large and the host takes them.
func sendUpdate(stream agentpb.Control_SessionServer, u *agentpb.Update, parts bool) error {
	if !parts {
		return stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Update{Update: u}})
	}
	put, del := u.Put, u.Del
	u.Put, u.Del = nil, nil // what is left goes with each part
	defer func(all []*agentpb.Item) { u.Put, u.Del = all, del }(put)
	for more := true; more; {
		part := proto.CloneOf(u)
		n, size := 0, 0
		for n < len(put) && (n == 0 || size < maxPart) {
			size += proto.Size(put[n])
			n++
		}
		part.Put, put = put[:n], put[n:]
		if more = len(put) > 0; !more {
			part.Del = del
		}
		part.More = more
		if err := stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Update{Update: part}}); err != nil {
			return err
		}
	}
	return nil
}
