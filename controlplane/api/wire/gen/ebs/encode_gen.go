// Code generated from gen/models and gen/members/ebs.txt; DO NOT EDIT.

package ebs

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *Block) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BlockIndex != nil {
			w.Name("BlockIndex")
			w.Int(*v.BlockIndex)
		}
		if v.BlockToken != nil {
			w.Name("BlockToken")
			w.String(*v.BlockToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ChangedBlock) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BlockIndex != nil {
			w.Name("BlockIndex")
			w.Int(*v.BlockIndex)
		}
		if v.FirstBlockToken != nil {
			w.Name("FirstBlockToken")
			w.String(*v.FirstBlockToken)
		}
		if v.SecondBlockToken != nil {
			w.Name("SecondBlockToken")
			w.String(*v.SecondBlockToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CompleteSnapshotResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetSnapshotBlockResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
	}
	w.EndMap()
}

// EachHeader implements document.Headed.
func (v *GetSnapshotBlockResponse) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.DataLength != nil {
		set("x-amz-Data-Length", document.HeaderValue(*v.DataLength))
	}
	if v.Checksum != nil {
		set("x-amz-Checksum", document.HeaderValue(*v.Checksum))
	}
	if v.ChecksumAlgorithm != nil {
		set("x-amz-Checksum-Algorithm", document.HeaderValue(*v.ChecksumAlgorithm))
	}
}

// Payload implements document.Payloaded.
func (v *GetSnapshotBlockResponse) Payload() []byte { return v.BlockData }

// AppendDocument implements document.Appender.
func (v *ListChangedBlocksResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ChangedBlocks != nil {
			w.Name("ChangedBlocks")
			w.List()
			for _, e := range v.ChangedBlocks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExpiryTime != nil {
			w.Name("ExpiryTime")
			w.Time(*v.ExpiryTime)
		}
		if v.VolumeSize != nil {
			w.Name("VolumeSize")
			w.Int(*v.VolumeSize)
		}
		if v.BlockSize != nil {
			w.Name("BlockSize")
			w.Int(*v.BlockSize)
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListSnapshotBlocksResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Blocks != nil {
			w.Name("Blocks")
			w.List()
			for _, e := range v.Blocks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExpiryTime != nil {
			w.Name("ExpiryTime")
			w.Time(*v.ExpiryTime)
		}
		if v.VolumeSize != nil {
			w.Name("VolumeSize")
			w.Int(*v.VolumeSize)
		}
		if v.BlockSize != nil {
			w.Name("BlockSize")
			w.Int(*v.BlockSize)
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutSnapshotBlockResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
	}
	w.EndMap()
}

// EachHeader implements document.Headed.
func (v *PutSnapshotBlockResponse) EachHeader(set func(name, value string)) {
	if v == nil {
		return
	}
	if v.Checksum != nil {
		set("x-amz-Checksum", document.HeaderValue(*v.Checksum))
	}
	if v.ChecksumAlgorithm != nil {
		set("x-amz-Checksum-Algorithm", document.HeaderValue(*v.ChecksumAlgorithm))
	}
}

// AppendDocument implements document.Appender.
func (v *StartSnapshotResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.SnapshotId != nil {
			w.Name("SnapshotId")
			w.String(*v.SnapshotId)
		}
		if v.OwnerId != nil {
			w.Name("OwnerId")
			w.String(*v.OwnerId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.VolumeSize != nil {
			w.Name("VolumeSize")
			w.Int(*v.VolumeSize)
		}
		if v.BlockSize != nil {
			w.Name("BlockSize")
			w.Int(*v.BlockSize)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ParentSnapshotId != nil {
			w.Name("ParentSnapshotId")
			w.String(*v.ParentSnapshotId)
		}
		if v.KmsKeyArn != nil {
			w.Name("KmsKeyArn")
			w.String(*v.KmsKeyArn)
		}
		if v.SseType != nil {
			w.Name("SseType")
			w.String(*v.SseType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}
