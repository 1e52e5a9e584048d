package services

import (
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

// Remover returns the remover of accounts for the services with a configuration.
func Remover(c Config) *accounts.Remover {
	return &accounts.Remover{Objects: c.Objects, EnsureAccount: func(tx *store.Tx, account string) error {
		for _, r := range c.EC2.Regions {
			zones := kit.Map(r.Zones, func(z ec2.Zone) string { return z.Name })
			if err := ec2.EnsureAccountNetwork(tx, account, r.Name, zones); err != nil {
				return err
			}
		}
		return iam.AddAccessRole(tx, account)
	}}
}
