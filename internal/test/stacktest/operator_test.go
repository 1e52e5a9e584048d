package stacktest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestARestoreStopsAnUpdate(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", resources(queueLine("A", "QueueName: a"))).Want(model.StackCreated)
		s.Update(resources(queueLine("A", "QueueName: b", "CreationPolicy: {ResourceSignal: {Timeout: PT2M}}")))
		c.Pass(time.Minute)
		for _, step := range backup.StopOperations(c.DB.Stale()) {
			c.Write(step)
		}
		c.ReplaceLeader()
		c.Pass(5 * time.Minute)
		s.Want(model.StackUpdateFailed)
		wantQueues(c, "a b")
		wantMatch(t, "the jobs", c.Do("jobs:ListJobs", nil).Text("Jobs.*.Error"), ".*restored from a backup.*")

		s.Do("RollbackStack")
		s.Want(model.StackReverted)
		wantQueues(c, "a")
	})
}

func TestQuotasApplyToStacks(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		bucket := func(name string) string { return name + ": {Type: AWS::S3::Bucket}" }
		s := c.Create("test", resources(bucket("A"), bucket("B"))).Want(model.StackRolledBack, "TooManyBuckets")
		c.Refused("LimitExceededException", "CreateStack", Request("second", resources(bucket("A"))))
		s.Delete().Want(model.StackDeleted)

		c.Write(func(tx *store.Tx) error {
			account := *store.Accounts.Get(tx, Account)
			account.Limited = true
			return store.Accounts.Put(tx, &account)
		})
		large := c.PutObject("templates", "large", resources(bucket("A"))+"#"+strings.Repeat("x", 1<<20-100))
		if _, err := c.Try("CreateStack", Map{"StackName": "large", "TemplateURL": large}); !strings.Contains(fmt.Sprint(err), "state-mib") {
			c.t.Errorf("a template beyond the quota on stored records: %v", err)
		}
	}, func(config *services.Config) {
		config.EC2.Quotas = map[string]int{"stacks": 1, "buckets": 1, "state-mib": 1}
	})
}
