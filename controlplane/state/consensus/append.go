package consensus

import "github.com/hashicorp/raft"

// maxAppend bounds the entries of one request to a follower, in bytes. Raft counts entries
// alone: 64 large ones would not reach a follower within the time that a request has, and the
// next try would be the same.
const maxAppend = 4 << 20

// AppendEntries implements raft.Transport. It sends large requests in parts, one after the
// other, each of which is a whole request to the follower. What a part changed there stays if
// a later one fails: Raft sends all of them again, and the follower knows them.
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
