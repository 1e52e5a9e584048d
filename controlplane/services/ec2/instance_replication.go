package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// checkReplicationTag validates the tag that enables an instance's replication.
func checkReplicationTag(c *action.Call, tags model.Tags) error {
	text, tagged := tags[model.TagReplicate]
	if !tagged {
		return nil
	}
	every, err := lifecycle.ParseReplicaInterval(text)
	if every > 0 && !c.Knows(schema.Replication) {
		return store.ErrUpgrading
	}
	return err
}
