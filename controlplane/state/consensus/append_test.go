package consensus

import (
	"errors"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
)

// TestLargeRequestsToFollowersGoInParts checks that each part continues from the follower's last entry, that no part is
// larger than necessary, and that the last part's response is returned.
func TestLargeRequestsToFollowersGoInParts(t *testing.T) {
	sizes := []int{10, maxAppend - 10, 1, 3 * maxAppend, 5, 5}
	req := &raft.AppendEntriesRequest{Term: 7, PrevLogEntry: 4, PrevLogTerm: 3, LeaderCommitIndex: 6}
	for i, n := range sizes {
		req.Entries = append(req.Entries, &raft.Log{Index: uint64(5 + i), Term: 7, Data: make([]byte, n)})
	}
	for name, c := range map[string]struct {
		refuse, fail int // the number of the request, starting at 1
		want         []int
	}{
		"all are taken": {want: []int{2, 1, 1, 2}},
		"one is not":    {refuse: 2, want: []int{2, 1}},
		"one fails":     {fail: 3, want: []int{2, 1, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			last, term, sent := uint64(4), uint64(3), []int(nil)
			broken := errors.New("no connection")
			var resp raft.AppendEntriesResponse
			err := inParts(req, &resp, func(part *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
				if part.PrevLogEntry != last || part.PrevLogTerm != term || part.Term != 7 || part.LeaderCommitIndex != 6 {
					t.Errorf("a part follows on %d of term %d, the follower has %d of %d", part.PrevLogEntry, part.PrevLogTerm, last, term)
				}
				sent = append(sent, len(part.Entries))
				if len(sent) == c.fail {
					return broken
				}
				last, term = part.Entries[len(part.Entries)-1].Index, 7
				resp.Success, resp.LastLog = len(sent) != c.refuse, last
				return nil
			})
			if !slices.Equal(sent, c.want) || (err != nil) != (c.fail > 0) || resp.Success != (c.fail+c.refuse == 0) {
				t.Errorf("parts of %v entries, answer %v, %v; want %v", sent, resp.Success, err, c.want)
			}
			if len(req.Entries) != len(sizes) || req.PrevLogEntry != 4 {
				t.Error("Raft's own request was changed")
			}
		})
	}
	sent := 0
	if err := inParts(&raft.AppendEntriesRequest{}, new(raft.AppendEntriesResponse), func(_ *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
		sent++
		r.Success = true
		return nil
	}); err != nil || sent != 1 {
		t.Errorf("a heartbeat is %d requests: %v", sent, err)
	}
}
