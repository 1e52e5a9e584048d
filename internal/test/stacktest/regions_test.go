package stacktest

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	otherRegion = "eu-west-1"
	farHost     = "far-host"
)

func withOtherRegion(config *services.Config) {
	config.EC2.Regions = append(config.EC2.Regions, newRegion(otherRegion))
}

// addFarHost gives otherRegion a host with its own repository, and returns the account's root user in that region.
func (c *Cloud) addFarHost() *Caller {
	c.Write(func(tx *store.Tx) error { return c.addHostIn(tx, farHost, otherRegion, otherRegion+"a", "x86_64") })
	editAll(c, store.Hosts, func(h *model.Host) {
		h.Features = append(slices.Clone(h.Features), model.FeaturePeerStorage, model.FeatureBackups)
		h.Migration, h.PeerCopies = "host.invalid:1", "peers-of-"+h.ID
		if h.ID == farHost {
			h.Repository = "far-repository"
		}
	})

	far := *c.Caller
	far.Identity.Region = otherRegion
	return &far
}

// setFarHost says whether the host of otherRegion is up.
func (c *Cloud) setFarHost(up bool) {
	c.Write(func(tx *store.Tx) error {
		next := *store.Hosts.Get(tx, farHost)
		next.Up = up
		return store.Hosts.Put(tx, &next)
	})
	c.Pass(time.Minute)
}
