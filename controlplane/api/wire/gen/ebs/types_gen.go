// Code generated from gen/models and gen/members/ebs.txt; DO NOT EDIT.

// Package ebs holds the generated types of Amazon Elastic Block Store; see package gen.
package ebs

import "time"

// Block is the structure of that name in the model.
type Block struct {
	BlockIndex *int64
	BlockToken *string
}

// ChangedBlock is the structure of that name in the model.
type ChangedBlock struct {
	BlockIndex       *int64
	FirstBlockToken  *string
	SecondBlockToken *string
}

// CompleteSnapshotRequest is the structure of that name in the model.
type CompleteSnapshotRequest struct {
	SnapshotId                *string `wire:"snapshotId,uri"`
	ChangedBlocksCount        *int64  `wire:"x-amz-ChangedBlocksCount,header"`
	Checksum                  *string `wire:"x-amz-Checksum,header"`
	ChecksumAlgorithm         *string `wire:"x-amz-Checksum-Algorithm,header"`
	ChecksumAggregationMethod *string `wire:"x-amz-Checksum-Aggregation-Method,header"`
}

// CompleteSnapshotResponse is the structure of that name in the model.
type CompleteSnapshotResponse struct {
	Status *string
}

// GetSnapshotBlockRequest is the structure of that name in the model.
type GetSnapshotBlockRequest struct {
	SnapshotId *string `wire:"snapshotId,uri"`
	BlockIndex *int64  `wire:"blockIndex,uri"`
	BlockToken *string `wire:"blockToken,querystring"`
}

// GetSnapshotBlockResponse is the structure of that name in the model.
type GetSnapshotBlockResponse struct {
	DataLength        *int64 `wire:"x-amz-Data-Length,header"`
	BlockData         []byte
	Checksum          *string `wire:"x-amz-Checksum,header"`
	ChecksumAlgorithm *string `wire:"x-amz-Checksum-Algorithm,header"`
}

// ListChangedBlocksRequest is the structure of that name in the model.
type ListChangedBlocksRequest struct {
	FirstSnapshotId    *string `wire:"firstSnapshotId,querystring"`
	SecondSnapshotId   *string `wire:"secondSnapshotId,uri"`
	NextToken          *string `wire:"pageToken,querystring"`
	MaxResults         *int64  `wire:"maxResults,querystring"`
	StartingBlockIndex *int64  `wire:"startingBlockIndex,querystring"`
}

// ListChangedBlocksResponse is the structure of that name in the model.
type ListChangedBlocksResponse struct {
	ChangedBlocks []*ChangedBlock
	ExpiryTime    *time.Time
	VolumeSize    *int64
	BlockSize     *int64
	NextToken     *string
}

// ListSnapshotBlocksRequest is the structure of that name in the model.
type ListSnapshotBlocksRequest struct {
	SnapshotId         *string `wire:"snapshotId,uri"`
	NextToken          *string `wire:"pageToken,querystring"`
	MaxResults         *int64  `wire:"maxResults,querystring"`
	StartingBlockIndex *int64  `wire:"startingBlockIndex,querystring"`
}

// ListSnapshotBlocksResponse is the structure of that name in the model.
type ListSnapshotBlocksResponse struct {
	Blocks     []*Block
	ExpiryTime *time.Time
	VolumeSize *int64
	BlockSize  *int64
	NextToken  *string
}

// PutSnapshotBlockRequest is the structure of that name in the model.
type PutSnapshotBlockRequest struct {
	SnapshotId        *string `wire:"snapshotId,uri"`
	BlockIndex        *int64  `wire:"blockIndex,uri"`
	BlockData         []byte
	DataLength        *int64  `wire:"x-amz-Data-Length,header"`
	Progress          *int64  `wire:"x-amz-Progress,header"`
	Checksum          *string `wire:"x-amz-Checksum,header"`
	ChecksumAlgorithm *string `wire:"x-amz-Checksum-Algorithm,header"`
}

// PutSnapshotBlockResponse is the structure of that name in the model.
type PutSnapshotBlockResponse struct {
	Checksum          *string `wire:"x-amz-Checksum,header"`
	ChecksumAlgorithm *string `wire:"x-amz-Checksum-Algorithm,header"`
}

// StartSnapshotRequest is the structure of that name in the model.
type StartSnapshotRequest struct {
	VolumeSize       *int64
	ParentSnapshotId *string
	Tags             []*Tag
	Description      *string
	ClientToken      *string
	Encrypted        *bool
	KmsKeyArn        *string
	Timeout          *int64
}

// StartSnapshotResponse is the structure of that name in the model.
type StartSnapshotResponse struct {
	Description      *string
	SnapshotId       *string
	OwnerId          *string
	Status           *string
	StartTime        *time.Time
	VolumeSize       *int64
	BlockSize        *int64
	Tags             []*Tag
	ParentSnapshotId *string
	KmsKeyArn        *string
	SseType          *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}
