package ebsdirect_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestSnapshotQuotasApply(t *testing.T) {
	c := servicetest.NewCaller(t, "ebs", func(cfg *services.Config) {
		cfg.EC2.Quotas = map[string]int{"snapshot-gib": 10, "snapshots-per-region": 2}
	})
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Repository = "repo-1"
		return store.Hosts.Put(tx, &h)
	})
	c.Do(`StartSnapshot {"VolumeSize":6}`)
	c.Refused("ServiceQuotaExceededException: snapshot-gib", `StartSnapshot {"VolumeSize":5}`)
	c.Do(`StartSnapshot {"VolumeSize":1}`)
	c.Refused("ServiceQuotaExceededException: number of snapshots", `StartSnapshot {"VolumeSize":1}`)
}
