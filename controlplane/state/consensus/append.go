package consensus

import "github.com/hashicorp/raft"

// maxAppend limits the size in bytes of the entries in one request to a follower. Raft limits only their number. 64
// large entries would not reach a follower before the request times out, and every retry would fail in the same way.
const maxAppend = 4 << 20

// AppendEntries implements raft.Transport. It splits a large request into consecutive parts, each of which is a
// complete request. If a part fails, the follower keeps the earlier parts. Raft then sends all entries again, and the
// follower recognizes the duplicates.
func (t inOrder) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return inParts(req, resp, func(part *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
		return t.NetworkTransport.AppendEntries(id, to, part, resp)
	})
}

// inParts sends a request in parts until one is refused or fails.
func inParts(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse, send func(*raft.AppendEntriesRequest, *raft.AppendEntriesResponse) error) error {
	part := *req
	for {
		n, size := 0, 0
		for n < len(part.Entries) && (n == 0 || size+len(part.Entries[n].Data) <= maxAppend) {
			size += len(part.Entries[n].Data)
			n++
		}
		rest := part.Entries[n:]
		part.Entries = part.Entries[:n]
		var answer raft.AppendEntriesResponse
		err := send(&part, &answer)
		*resp = answer
		if err != nil || !answer.Success || len(rest) == 0 {
			return err
		}
		last := part.Entries[n-1]
		part.PrevLogEntry, part.PrevLogTerm, part.Entries = last.Index, last.Term, rest
	}
}
