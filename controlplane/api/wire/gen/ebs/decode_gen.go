// Code generated from gen/models and gen/members/ebs.txt; DO NOT EDIT.

package ebs

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CompleteSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "snapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "x-amz-ChangedBlocksCount":
			v.ChangedBlocksCount = d.Int(k, 32)
			d.InRange(k, v.ChangedBlocksCount, 0, 9223372036854775807)
		case "x-amz-Checksum":
			v.Checksum = d.Text(k)
			d.Length(k, v.Checksum, 0, 64)
		case "x-amz-Checksum-Algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
			d.Length(k, v.ChecksumAlgorithm, 0, 32)
		case "x-amz-Checksum-Aggregation-Method":
			v.ChecksumAggregationMethod = d.Enum(k, valuesChecksumAggregationMethod)
			d.Length(k, v.ChecksumAggregationMethod, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "snapshotId")
	d.Require(v.ChangedBlocksCount != nil, n, "x-amz-ChangedBlocksCount")
}

// DecodeQuery implements query.Decodable.
func (v *GetSnapshotBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "snapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "blockIndex":
			v.BlockIndex = d.Int(k, 32)
			d.InRange(k, v.BlockIndex, 0, 9223372036854775807)
		case "blockToken":
			v.BlockToken = d.Text(k)
			d.Length(k, v.BlockToken, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "snapshotId")
	d.Require(v.BlockIndex != nil, n, "blockIndex")
	d.Require(v.BlockToken != nil, n, "blockToken")
}

// DecodeQuery implements query.Decodable.
func (v *ListChangedBlocksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "firstSnapshotId":
			v.FirstSnapshotId = d.Text(k)
			d.Length(k, v.FirstSnapshotId, 1, 64)
		case "secondSnapshotId":
			v.SecondSnapshotId = d.Text(k)
			d.Length(k, v.SecondSnapshotId, 1, 64)
		case "pageToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 256)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 100, 10000)
		case "startingBlockIndex":
			v.StartingBlockIndex = d.Int(k, 32)
			d.InRange(k, v.StartingBlockIndex, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecondSnapshotId != nil, n, "secondSnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *ListSnapshotBlocksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "snapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "pageToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 256)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 100, 10000)
		case "startingBlockIndex":
			v.StartingBlockIndex = d.Int(k, 32)
			d.InRange(k, v.StartingBlockIndex, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "snapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *PutSnapshotBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "snapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 64)
		case "blockIndex":
			v.BlockIndex = d.Int(k, 32)
			d.InRange(k, v.BlockIndex, 0, 9223372036854775807)
		case "BlockData":
			v.BlockData = d.Bytes(k)
		case "x-amz-Data-Length":
			v.DataLength = d.Int(k, 32)
		case "x-amz-Progress":
			v.Progress = d.Int(k, 32)
			d.InRange(k, v.Progress, 0, 100)
		case "x-amz-Checksum":
			v.Checksum = d.Text(k)
			d.Length(k, v.Checksum, 0, 64)
		case "x-amz-Checksum-Algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
			d.Length(k, v.ChecksumAlgorithm, 0, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "snapshotId")
	d.Require(v.BlockIndex != nil, n, "blockIndex")
	d.Require(v.BlockData != nil, n, "BlockData")
	d.Require(v.DataLength != nil, n, "x-amz-Data-Length")
	d.Require(v.Checksum != nil, n, "x-amz-Checksum")
	d.Require(v.ChecksumAlgorithm != nil, n, "x-amz-Checksum-Algorithm")
}

// DecodeQuery implements query.Decodable.
func (v *StartSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeSize":
			v.VolumeSize = d.Int(k, 64)
			d.InRange(k, v.VolumeSize, 1, 9223372036854775807)
		case "ParentSnapshotId":
			v.ParentSnapshotId = d.Text(k)
			d.Length(k, v.ParentSnapshotId, 1, 64)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 255)
		case "ClientToken":
			v.ClientToken = d.Text(k)
			d.Length(k, v.ClientToken, 0, 255)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "KmsKeyArn":
			v.KmsKeyArn = d.Text(k)
			d.Length(k, v.KmsKeyArn, 1, 2048)
		case "Timeout":
			v.Timeout = d.Int(k, 32)
			d.InRange(k, v.Timeout, 10, 4320)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeSize != nil, n, "VolumeSize")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 127)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 255)
		default:
			d.Unknown(k)
		}
	}
}

var valuesChecksumAggregationMethod = []string{"LINEAR"}

var valuesChecksumAlgorithm = []string{"SHA256", "CRC32C"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CompleteSnapshotRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CompleteSnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSnapshotBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSnapshotBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListChangedBlocksRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListChangedBlocksRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSnapshotBlocksRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSnapshotBlocksRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutSnapshotBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutSnapshotBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartSnapshotRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartSnapshotRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *StartSnapshotRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}
