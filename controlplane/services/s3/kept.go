package s3

import (
	"fmt"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// keptFindings reports the kept copies whose servers are back, until the operator has recovered or discarded them.
func keptFindings(r store.Reader) (all []kit.Finding) {
	for k := range store.KeptBuckets.List(r) {
		if k.Path != "" && awaitsRecovery(r, k) {
			all = append(all, kit.Finding{Resource: model.BucketARN(k.Name), Topic: "buckets", Problem: fmt.Sprintf(
				"The bucket's old store %s may have writes that the bucket lacks. Add them with `mica bucket recover %s`, "+
					"and then free the space with `mica bucket discard %[2]s`.", k.Store, k.Name)})
		}
	}
	return all
}

func awaitsRecovery(r store.Reader, k *model.KeptBucket) bool {
	return k.Recovered.IsZero() && objects.IsWanted(r, k)
}

// mayBeKept reports whether a pending replica's version, which its bucket lacks, may still come back from a kept copy.
func mayBeKept(r store.Reader, p *model.PendingReplica) bool {
	id, err := ulid.Parse(p.Version) // a directory puts the time of the write into the ID
	if err != nil {
		return false
	}

	for k := range store.KeptBucketsByStableID.All(r, p.StableID) {
		if awaitsRecovery(r, k) && !id.Timestamp().After(k.Created) {
			return true
		}
	}
	return false
}
