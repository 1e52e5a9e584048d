package ebsdirect

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

// mostBlocks is the size of a page if the request gives none.
const mostBlocks = 10_000

// page is the part of a list of blocks that a request asks for.
type page struct {
	list        string // names the list, so that it does not accept another list's token
	token       *string
	size, start *int64
}

// from returns the index of the page's first block. A token has the list's name and that index.
func (p page) from() (int64, error) {
	if p.token == nil {
		return ptr.Val(p.start), nil
	}
	b, err := base64.RawURLEncoding.DecodeString(*p.token)
	list, at, ok := strings.Cut(string(b), "@")
	from, _ := strconv.ParseInt(at, 10, 64)
	if err != nil || !ok || list != p.list || from < 0 {
		return 0, invalid("The NextToken is not valid for this request.")
	}
	return from, nil
}

func nextToken(list string, next int64) *string {
	if next < 0 {
		return nil
	}
	return new(base64.RawURLEncoding.EncodeToString([]byte(fmt.Sprintf("%s@%d", list, next))))
}

// blocks asks a host for a list. First may be nil.
func (a *api) blocks(c *action.Call, first, s *model.Snapshot, p page) (*agentpb.BlockList, error) {
	from, err := p.from()
	if err != nil {
		return nil, err
	}
	key, err := a.key(c, s)
	if err != nil {
		return nil, err
	}
	q := &agentpb.ListBlocks{Snapshot: s.ID, Key: key, From: from, Limit: int32(ptr.Or(p.size, mostBlocks))}
	if first != nil {
		if q.FirstKey, err = a.key(c, first); err != nil {
			return nil, err
		}
		q.First = first.ID
	}
	b, err := a.ask(c, s, &agentpb.Command{Kind: &agentpb.Command_ListBlocks{ListBlocks: q}})
	if err != nil {
		return nil, err
	}
	out := new(agentpb.BlockList)
	if err := proto.Unmarshal(b, out); err != nil || len(out.Has) != len(out.Indexes) {
		return nil, fmt.Errorf("cannot read the block list of %s: %v", s.ID, err)
	}
	return out, nil
}

// key returns the key that encrypts a snapshot's blocks.
func (a *api) key(c *action.Call, s *model.Snapshot) ([]byte, error) {
	if s.KMSKey == "" {
		return s.Key, nil
	}
	key, err := envelope.DataKey(c, a.env.Keys, s.Key)
	if _, refused := errors.AsType[*apierr.Error](err); err != nil && !refused {
		err = unavailable(s.ID, err)
	}
	return key, err
}

// ask sends a command to a host that can reach a snapshot's repository.
func (a *api) ask(c *action.Call, s *model.Snapshot, command *agentpb.Command) ([]byte, error) {
	if a.env.Command == nil {
		return nil, invalid("This server cannot access snapshots on the hosts.")
	}
	r, err := a.env.Command(c, lifecycle.SnapshotReaderHost(c, s), command)
	if err != nil {
		return nil, unavailable(s.ID, err)
	}
	return r.Data, nil
}

func (a *api) listSnapshotBlocks(c *action.Call, in *ebs.ListSnapshotBlocksRequest) (*ebs.ListSnapshotBlocksResponse, error) {
	s, err := readable(c, *in.SnapshotId)
	if err != nil {
		return nil, err
	}
	found, err := a.blocks(c, nil, s, page{s.ID, in.NextToken, in.MaxResults, in.StartingBlockIndex})
	if err != nil {
		return nil, err
	}
	ends := expiry(c)
	out := &ebs.ListSnapshotBlocksResponse{Blocks: []*ebs.Block{}, ExpiryTime: ends, VolumeSize: new(int64(s.SizeGiB)), BlockSize: new(int64(blockSize)), NextToken: nextToken(s.ID, found.Next)}
	for _, i := range found.Indexes {
		out.Blocks = append(out.Blocks, &ebs.Block{BlockIndex: &i, BlockToken: blockToken(s, i, *ends)})
	}
	return out, nil
}

func (a *api) listChangedBlocks(c *action.Call, in *ebs.ListChangedBlocksRequest) (*ebs.ListChangedBlocksResponse, error) {
	s, err := readable(c, *in.SecondSnapshotId)
	if err != nil {
		return nil, err
	}
	var first *model.Snapshot
	list := s.ID
	if in.FirstSnapshotId != nil {
		if first, err = readable(c, *in.FirstSnapshotId); err != nil {
			return nil, err
		}
		if (first.Line != s.Line && (first.Volume != s.Volume || s.Volume == lifecycle.UnknownVolume)) || first.Repository != s.Repository {
			return nil, invalid("The snapshots '%s' and '%s' cannot be compared because they are not snapshots of the same volume.", first.ID, s.ID)
		}
		list = first.ID + ":" + s.ID
	}
	found, err := a.blocks(c, first, s, page{list, in.NextToken, in.MaxResults, in.StartingBlockIndex})
	if err != nil {
		return nil, err
	}
	ends := expiry(c)
	out := &ebs.ListChangedBlocksResponse{ChangedBlocks: []*ebs.ChangedBlock{}, ExpiryTime: ends, VolumeSize: new(int64(s.SizeGiB)), BlockSize: new(int64(blockSize)), NextToken: nextToken(list, found.Next)}
	for n, i := range found.Indexes {
		b := &ebs.ChangedBlock{BlockIndex: &i}
		if found.Has[n]&1 != 0 {
			b.FirstBlockToken = blockToken(first, i, *ends)
		}
		if found.Has[n]&2 != 0 {
			b.SecondBlockToken = blockToken(s, i, *ends)
		}
		out.ChangedBlocks = append(out.ChangedBlocks, b)
	}
	return out, nil
}

// blockToken returns a token that allows reading a snapshot's block for a limited time. The token begins with its
// expiry time.
func blockToken(s *model.Snapshot, index int64, ends time.Time) *string {
	b := binary.BigEndian.AppendUint64(nil, uint64(ends.Unix()))
	m := hmac.New(sha256.New, s.Key)
	fmt.Fprintf(m, "token of block %d of %s until %d", index, s.ID, ends.Unix())
	return new(base64.StdEncoding.EncodeToString(m.Sum(b)))
}

func (a *api) getSnapshotBlock(c *action.Call, in *ebs.GetSnapshotBlockRequest) (*ebs.GetSnapshotBlockResponse, error) {
	s, err := readable(c, *in.SnapshotId)
	if err != nil {
		return nil, err
	}
	b, err := base64.StdEncoding.DecodeString(*in.BlockToken)
	if err != nil || len(b) != 8+sha256.Size {
		return nil, invalid("The BlockToken is not valid.")
	}
	ends := time.Unix(int64(binary.BigEndian.Uint64(b)), 0)
	switch {
	case !hmac.Equal([]byte(*in.BlockToken), []byte(*blockToken(s, *in.BlockIndex, ends))):
		return nil, invalid("The BlockToken is not valid for block %d of the snapshot '%s'.", *in.BlockIndex, s.ID)
	case c.Now().After(ends):
		return nil, invalid("The BlockToken has expired. List the blocks again to get a new token.")
	}
	key, err := a.key(c, s)
	if err != nil {
		return nil, err
	}
	data, err := a.ask(c, s, &agentpb.Command{Kind: &agentpb.Command_GetBlock{GetBlock: &agentpb.GetBlock{Snapshot: s.ID, Key: key, Index: *in.BlockIndex}}})
	if err != nil {
		return nil, err
	}
	return &ebs.GetSnapshotBlockResponse{DataLength: new(int64(len(data))), BlockData: data, Checksum: checksum(data), ChecksumAlgorithm: new(sha256Name)}, nil
}

const sha256Name = "SHA256"

func checksum(b []byte) *string {
	sum := sha256.Sum256(b)
	return new(base64.StdEncoding.EncodeToString(slices.Clone(sum[:])))
}
