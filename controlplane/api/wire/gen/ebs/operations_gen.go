// Code generated from gen/models and gen/members/ebs.txt; DO NOT EDIT.

package ebs

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Elastic Block Store.
var Service = &protocol.Service{
	Name: "ebs", Signs: "ebs", Policy: "ebs", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2019-11-02", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Sensitive: map[string][]string{
		"StartSnapshot":    {"KmsKeyArn"},
		"PutSnapshotBlock": {"BlockData"},
	},
	Routes: []protocol.Route{
		{Action: "CompleteSnapshot", Method: "POST", Path: "/snapshots/completion/{snapshotId}", Status: 202, Headers: []string{"x-amz-ChangedBlocksCount", "x-amz-Checksum", "x-amz-Checksum-Algorithm", "x-amz-Checksum-Aggregation-Method"}},
		{Action: "GetSnapshotBlock", Method: "GET", Path: "/snapshots/{snapshotId}/blocks/{blockIndex}", Status: 200},
		{Action: "ListChangedBlocks", Method: "GET", Path: "/snapshots/{secondSnapshotId}/changedblocks", Status: 200},
		{Action: "ListSnapshotBlocks", Method: "GET", Path: "/snapshots/{snapshotId}/blocks", Status: 200},
		{Action: "PutSnapshotBlock", Method: "PUT", Path: "/snapshots/{snapshotId}/blocks/{blockIndex}", Status: 201, Payload: "BlockData", Headers: []string{"x-amz-Data-Length", "x-amz-Progress", "x-amz-Checksum", "x-amz-Checksum-Algorithm"}},
		{Action: "StartSnapshot", Method: "POST", Path: "/snapshots", Status: 201},
	},
}

// The methods Operation implement client.Request.

func (*StartSnapshotRequest) Operation() (*protocol.Service, string, *StartSnapshotResponse) {
	return Service, "StartSnapshot", new(StartSnapshotResponse)
}
func (*PutSnapshotBlockRequest) Operation() (*protocol.Service, string, *PutSnapshotBlockResponse) {
	return Service, "PutSnapshotBlock", new(PutSnapshotBlockResponse)
}
func (*CompleteSnapshotRequest) Operation() (*protocol.Service, string, *CompleteSnapshotResponse) {
	return Service, "CompleteSnapshot", new(CompleteSnapshotResponse)
}
func (*ListSnapshotBlocksRequest) Operation() (*protocol.Service, string, *ListSnapshotBlocksResponse) {
	return Service, "ListSnapshotBlocks", new(ListSnapshotBlocksResponse)
}
func (*ListChangedBlocksRequest) Operation() (*protocol.Service, string, *ListChangedBlocksResponse) {
	return Service, "ListChangedBlocks", new(ListChangedBlocksResponse)
}
func (*GetSnapshotBlockRequest) Operation() (*protocol.Service, string, *GetSnapshotBlockResponse) {
	return Service, "GetSnapshotBlock", new(GetSnapshotBlockResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CompleteSnapshot",
	"GetSnapshotBlock",
	"ListChangedBlocks",
	"ListSnapshotBlocks",
	"PutSnapshotBlock",
	"StartSnapshot",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"StartSnapshot",
	"PutSnapshotBlock",
	"CompleteSnapshot",
	"ListSnapshotBlocks",
	"ListChangedBlocks",
	"GetSnapshotBlock",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"StartSnapshot":      "{\"VolumeSize\":1}",
	"PutSnapshotBlock":   "{\"BlockData\":\"eA==\",\"blockIndex\":1,\"snapshotId\":\"x\",\"x-amz-Checksum\":\"x\",\"x-amz-Checksum-Algorithm\":\"SHA256\",\"x-amz-Data-Length\":1}",
	"CompleteSnapshot":   "{\"snapshotId\":\"x\",\"x-amz-ChangedBlocksCount\":1}",
	"ListSnapshotBlocks": "{\"snapshotId\":\"x\"}",
	"ListChangedBlocks":  "{\"secondSnapshotId\":\"x\"}",
	"GetSnapshotBlock":   "{\"blockIndex\":1,\"blockToken\":\"x\",\"snapshotId\":\"x\"}",
}
