package elbv2_test

import (
	"context"
	_ "embed"
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

//go:embed testdata/client.py
var client string

// newCloud has hosts in two zones.
func newCloud(t *testing.T) *servicetest.Cloud {
	t.Helper()
	c := servicetest.New(t, func(d *services.Config, _ *server.Config) {
		d.EC2.Regions = []ec2.Region{{Name: servicetest.Region, Zones: []ec2.Zone{{Name: servicetest.Region + "a", ID: "euc1-az1"}, {Name: servicetest.Region + "b", ID: "euc1-az2"}}}}
	})
	err := c.DB.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.ID, h.Name, h.Zone = "host-2", "host-2", servicetest.Region+"b"
		return errors.Join(store.Hosts.Put(tx, &h), store.Accounts.Put(tx, &model.Account{ID: servicetest.Account}))
	})
	require.NoError(t, err)
	return c
}

func TestClient(t *testing.T) { newCloud(t).Boto(servicetest.Account, client) }
