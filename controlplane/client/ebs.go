package client

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/internal/base/ptr"
)

// SnapshotBlock downloads a block that ListSnapshotBlocks has listed, and verifies it.
func (c *Client) SnapshotBlock(ctx context.Context, snapshot string, block *ebs.Block) ([]byte, error) {
	out, err := Do(ctx, c, &ebs.GetSnapshotBlockRequest{SnapshotId: &snapshot, BlockIndex: block.BlockIndex, BlockToken: block.BlockToken})
	if err != nil {
		return nil, fmt.Errorf("block %d of %s: %w", *block.BlockIndex, snapshot, err)
	}

	sum := sha256.Sum256(out.BlockData)
	if base64.StdEncoding.EncodeToString(sum[:]) != ptr.Val(out.Checksum) || int64(len(out.BlockData)) != ptr.Val(out.DataLength) {
		return nil, fmt.Errorf("block %d of %s was corrupted in transit: its checksum or length does not match", *block.BlockIndex, snapshot)
	}
	return out.BlockData, nil
}
