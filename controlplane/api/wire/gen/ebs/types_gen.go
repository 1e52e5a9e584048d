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
	SnapshotId                *string
	ChangedBlocksCount        *int64
	Checksum                  *string
	ChecksumAlgorithm         *string
	ChecksumAggregationMethod *string
}

// CompleteSnapshotResponse is the structure of that name in the model.
type CompleteSnapshotResponse struct {
	Status *string
}

// GetSnapshotBlockRequest is the structure of that name in the model.
type GetSnapshotBlockRequest struct {
	SnapshotId *string
	BlockIndex *int64
	BlockToken *string
}

// GetSnapshotBlockResponse is the structure of that name in the model.
type GetSnapshotBlockResponse struct {
	DataLength        *int64
	BlockData         []byte
	Checksum          *string
	ChecksumAlgorithm *string
}

// ListChangedBlocksRequest is the structure of that name in the model.
type ListChangedBlocksRequest struct {
	FirstSnapshotId    *string
	SecondSnapshotId   *string
	NextToken          *string
	MaxResults         *int64
	StartingBlockIndex *int64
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
	SnapshotId         *string
	NextToken          *string
	MaxResults         *int64
	StartingBlockIndex *int64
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
	SnapshotId        *string
	BlockIndex        *int64
	BlockData         []byte
	DataLength        *int64
	Progress          *int64
	Checksum          *string
	ChecksumAlgorithm *string
}

// PutSnapshotBlockResponse is the structure of that name in the model.
type PutSnapshotBlockResponse struct {
	Checksum          *string
	ChecksumAlgorithm *string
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
