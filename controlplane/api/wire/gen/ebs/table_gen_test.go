// Code generated from gen/models and gen/members/ebs.txt; DO NOT EDIT.

package ebs_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, ebs.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, ebs.Service, table) }

var table = wiretest.Table{
	"StartSnapshot": func() (query.Decodable, protocol.Output) {
		return new(ebs.StartSnapshotRequest), new(ebs.StartSnapshotResponse)
	},
	"PutSnapshotBlock": func() (query.Decodable, protocol.Output) {
		return new(ebs.PutSnapshotBlockRequest), new(ebs.PutSnapshotBlockResponse)
	},
	"CompleteSnapshot": func() (query.Decodable, protocol.Output) {
		return new(ebs.CompleteSnapshotRequest), new(ebs.CompleteSnapshotResponse)
	},
	"ListSnapshotBlocks": func() (query.Decodable, protocol.Output) {
		return new(ebs.ListSnapshotBlocksRequest), new(ebs.ListSnapshotBlocksResponse)
	},
	"ListChangedBlocks": func() (query.Decodable, protocol.Output) {
		return new(ebs.ListChangedBlocksRequest), new(ebs.ListChangedBlocksResponse)
	},
	"GetSnapshotBlock": func() (query.Decodable, protocol.Output) {
		return new(ebs.GetSnapshotBlockRequest), new(ebs.GetSnapshotBlockResponse)
	},
}
