package daemon

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// settleNewCloud stores the settings that only new clouds get. It must run before the first account is created, because
// a cloud with an account was upgraded or restored, and its users rely on its behaviour.
func settleNewCloud(tx *store.Tx) error {
	if store.Accounts.Len(tx) > 0 || !tx.Knows(schema.CloudSettings) {
		return nil
	}

	for _, option := range model.CloudOptions {
		if option.ForNewClouds == "" {
			continue
		}
		if err := store.CloudSettings.Put(tx, &model.CloudSetting{Name: option.Name, Value: option.ForNewClouds}); err != nil {
			return err
		}
	}
	return nil
}
