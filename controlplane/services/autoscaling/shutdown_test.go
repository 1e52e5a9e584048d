package autoscaling_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// setShutdown marks all hosts as turned off by a job, or as returned.
func (s *scenario) setShutdown(job string) {
	s.update(func(tx *store.Tx) (err error) {
		for _, h := range slices.Collect(store.Hosts.List(tx)) {
			next := *h
			next.Shutdown, next.Up, next.UpChanged = job, job == "", tx.Now()
			err = errors.Join(err, store.Hosts.Put(tx, &next))
		}
		return err
	})
	s.settle()
}

func TestGroupKeepsItsInstancesAcrossAShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newScenario(t)
		for _, line := range []string{"balancer", "group 1 4 TargetGroupARNs[1]=$tg HealthCheckGracePeriod=0 HealthCheckType=ELB", "after 1h"} {
			s.play(line)
		}

		id := s.value("1")
		s.setShutdown("job-1")
		s.play("sick $1")
		s.play("after 1h")
		s.play("is made=1 InService=1")

		// The guest's service needs time to pass the load balancer's checks again.
		s.update(func(tx *store.Tx) error {
			b := lifecycle.Boot(tx, store.Instances.Get(tx, id))
			return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseEnded, Cause: model.EndHost})
		})
		time.Sleep(time.Minute)
		s.setShutdown("")
		s.play("after 4m")
		s.play("is made=1 InService=1")
		s.play("after 2m")
		s.play("is made=2")
	})
}
