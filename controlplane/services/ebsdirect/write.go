package ebsdirect

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	maxSize  = 64 << 10 // GiB
	maxOpen  = 100      // concurrent snapshot uploads of an account
	patience = 60       // minutes, if the request has no Timeout
)

func (a *api) startSnapshot(c *action.Call, in *ebs.StartSnapshotRequest) (*ebs.StartSnapshotResponse, error) {
	switch {
	case *in.VolumeSize < 1 || *in.VolumeSize > maxSize:
		return nil, invalid("VolumeSize is %d GiB, but must be between 1 and %d.", *in.VolumeSize, maxSize)
	case in.ParentSnapshotId != nil && (in.Encrypted != nil || in.KmsKeyArn != nil):
		return nil, invalid("Encrypted and KmsKeyArn cannot be used with ParentSnapshotId. They are inherited from the parent snapshot.")
	case in.KmsKeyArn != nil && !ptr.Val(in.Encrypted):
		return nil, invalid("KmsKeyArn requires Encrypted to be true.")
	}
	tags, err := kit.TagRule{Invalid: "ValidationException"}.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	s := model.Snapshot{
		Owned: c.Owner(), SizeGiB: int(*in.VolumeSize), Description: ptr.Val(in.Description), Tags: tags,
		Upload: model.SnapshotUpload{Patience: time.Duration(ptr.Or(in.Timeout, patience)) * time.Minute},
	}
	open := 0
	for x := range store.SnapshotsByOpen.All(c, "open") {
		if x.Account == c.Account {
			open++
		}
	}
	if open >= maxOpen {
		return nil, apierr.New("ConcurrentLimitExceededException",
			"The account already has %d snapshots waiting for blocks, the maximum allowed. Complete or delete some of them.", open)
	}
	if refusal, ok := errors.AsType[*apierr.Error](ec2.CheckSnapshotQuota(c, a.quotas, s.SizeGiB)); ok {
		return nil, apierr.WithStatus(http.StatusPaymentRequired, "ServiceQuotaExceededException", "%s", refusal.Message)
	}
	var parent *model.Snapshot
	if in.ParentSnapshotId != nil {
		if parent, err = readable(c, *in.ParentSnapshotId); err != nil {
			return nil, err
		}
		if parent.SizeGiB > s.SizeGiB {
			return nil, invalid("VolumeSize (%d GiB) must not be smaller than the parent snapshot (%d GiB).", s.SizeGiB, parent.SizeGiB)
		}
	} else if s.KMSKey, s.Key, err = ec2.SnapshotKey(c, a.env.Keys, in.Encrypted, in.KmsKeyArn); err != nil {
		return nil, err
	}
	made, err := lifecycle.OpenSnapshot(c.Tx, parent, s)
	if errors.Is(err, lifecycle.ErrNoRepository) {
		return nil, invalid("Cannot start the snapshot: %v.", err)
	} else if err != nil {
		return nil, err
	}
	c.Made = made.ID
	out := &ebs.StartSnapshotResponse{
		SnapshotId: &made.ID, OwnerId: &made.Account, Status: new("pending"), StartTime: new(made.Created.Truncate(time.Millisecond)), VolumeSize: in.VolumeSize, BlockSize: new(int64(blockSize)),
		Description: in.Description, Tags: in.Tags, ParentSnapshotId: in.ParentSnapshotId,
	}
	if made.KMSKey != "" {
		out.KmsKeyArn, out.SseType = &made.KMSKey, new("sse-kms")
	}
	return out, nil
}

// open returns one of the caller's snapshots that still accepts blocks.
func open(c *action.Call, id string) (*model.Snapshot, error) {
	if !ids.Valid(ids.Snapshot, id) {
		return nil, invalid("The snapshot ID '%.100s' is not valid.", id)
	}
	s := store.Snapshots.Get(c, id)
	switch {
	case s == nil || !s.OwnedBy(c.Account, c.Region):
		return nil, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The snapshot '%s' does not exist.", id)
	case !s.Open():
		return nil, invalid("Cannot write blocks to the snapshot '%s' because it is %s.", id, s.State)
	}
	return s, nil
}

func (a *api) putSnapshotBlock(c *action.Call, in *ebs.PutSnapshotBlockRequest) (*ebs.PutSnapshotBlockResponse, error) {
	if *in.DataLength != blockSize || len(in.BlockData) != blockSize {
		return nil, invalid("BlockData is %d bytes long and DataLength is %d. Both must be %d.", len(in.BlockData), *in.DataLength, blockSize)
	}
	s, err := open(c, *in.SnapshotId)
	if err != nil {
		return nil, err
	}
	switch {
	case *in.BlockIndex < 0 || *in.BlockIndex >= int64(s.SizeGiB)*blocksPerGiB:
		return nil, invalid("Block index %d is out of range for a volume of %d GiB.", *in.BlockIndex, s.SizeGiB)
	case *in.ChecksumAlgorithm != sha256Name && !s.Upload.Temporary:
		return nil, errAlgorithm
	case *in.Checksum != blockChecksum(*in.ChecksumAlgorithm, in.BlockData):
		return nil, invalid("The Checksum does not match the block data.")
	}
	key, err := a.key(c, s)
	if err != nil {
		return nil, err
	}
	block := &agentpb.PutBlock{Snapshot: s.ID, Key: key, Index: *in.BlockIndex, Data: in.BlockData, Temporary: s.Upload.Temporary}
	_, err = a.ask(c, s, &agentpb.Command{Kind: &agentpb.Command_PutBlock{PutBlock: block}})
	if err != nil {
		return nil, err
	}
	return &ebs.PutSnapshotBlockResponse{Checksum: in.Checksum, ChecksumAlgorithm: in.ChecksumAlgorithm}, nil
}

var errAlgorithm = invalid("The ChecksumAlgorithm must be SHA256.")

// blockChecksum also computes CRC32C, which mica import sends over TLS. Without a processor's SHA extensions, SHA-256 takes longer
// than all the rest of an import.
func blockChecksum(algorithm string, b []byte) string {
	if algorithm == sha256Name {
		return *checksum(b)
	}
	return base64.StdEncoding.EncodeToString(binary.BigEndian.AppendUint32(nil, crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli))))
}

func completeSnapshot(c *action.Call, in *ebs.CompleteSnapshotRequest) (*ebs.CompleteSnapshotResponse, error) {
	s, err := open(c, *in.SnapshotId)
	if err != nil {
		return nil, err
	}
	if ptr.Or(in.ChecksumAlgorithm, sha256Name) != sha256Name {
		return nil, errAlgorithm
	}
	var sum []byte
	if in.Checksum != nil {
		if sum, err = base64.StdEncoding.DecodeString(*in.Checksum); err != nil || len(sum) != sha256.Size {
			return nil, invalid("The Checksum must be a Base64-encoded SHA-256 hash.")
		}
	}
	if *in.ChangedBlocksCount < 0 || *in.ChangedBlocksCount > int64(s.SizeGiB)*blocksPerGiB {
		return nil, invalid("A volume of %d GiB cannot have %d changed blocks.", s.SizeGiB, *in.ChangedBlocksCount)
	}
	return &ebs.CompleteSnapshotResponse{Status: new("pending")}, lifecycle.CloseSnapshot(c.Tx, s, *in.ChangedBlocksCount, sum)
}
