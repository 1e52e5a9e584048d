package dispatch

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// maxPartBytes is the size above which an update of a host's assignments is split into several messages, called parts.
// The server and the agent refuse a message above maxMessageBytes, and the update for a host with many guests can
// exceed that limit.
const maxPartBytes = 2 << 20

// sendUpdate sends a host the items to add (Put) and to remove (Del). If parts is true, the host can reassemble an
// update from several messages, so a large update is split.
func sendUpdate(stream agentpb.Control_SessionServer, u *agentpb.Update, parts bool) error {
	if !parts {
		return stream.Send(&agentpb.ToAgent{Kind: &agentpb.ToAgent_Update{Update: u}})
	}

	put, del := u.Put, u.Del
	u.Put, u.Del = nil, nil // the remaining fields are sent with each part
	defer func(all []*agentpb.Item) { u.Put, u.Del = all, del }(put)

	for more := true; more; {
		part := proto.CloneOf(u)
		n, size := 0, 0
		for n < len(put) && (n == 0 || size < maxPartBytes) {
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
