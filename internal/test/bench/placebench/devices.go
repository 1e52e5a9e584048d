package placebench

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const gpusPerHost = 8

// OneGPU is what an instance with one of the GPUs of AddGPUs needs.
var OneGPU = []model.DeviceNeed{{Class: "gpu", Count: 1}}

// AddGPUs gives every nth host eight GPUs.
func (c *Cloud) AddGPUs(nth int) error {
	var found []model.FoundDevice
	for n := range gpusPerHost {
		ref := model.DeviceRef{Kind: model.DevicePCI, Name: fmt.Sprintf("0000:%02x:00.0", n+1), Identity: "10de:1eb8 10de:12a2"}
		found = append(found, model.FoundDevice{DeviceRef: ref, Description: "NVIDIA Corporation TU104GL [Tesla T4]", GPU: true})
	}
	defer c.line.Cut()
	for n := 0; ; n++ {
		exists := false
		err := c.update(n, func(tx *store.Tx) error {
			row := store.HostsByName.First(tx, fmt.Sprint("bench-", n*nth))
			if exists = row != nil; !exists {
				return nil
			}
			h := *row
			h.Features = append(slices.Clone(h.Features), model.FeatureHostDevices)
			err := errors.Join(store.Hosts.Put(tx, &h), lifecycle.ReportDevices(tx, h.ID, found))
			for _, f := range found {
				_, added := lifecycle.AddDevice(tx, &h, lifecycle.DeviceOffer{Name: f.Name, Class: OneGPU[0].Class})
				err = errors.Join(err, added)
			}
			return err
		})
		if err != nil || !exists {
			return err
		}
	}
}

// Churn places instances as Place does, each with the given devices, and returns how long the placements took. After
// each wave it ends the wave's instances, which is not timed, so that a few hosts' devices last.
func (c *Cloud) Churn(waves, perWave int, devices []model.DeviceNeed) (took time.Duration, err error) {
	for range waves {
		var placed []*model.Instance
		began := time.Now()
		for n := range perWave {
			i, err := c.placeOne(n, devices)
			if err != nil {
				return 0, err
			}
			placed = append(placed, i)
		}
		took += time.Since(began)
		for n, i := range placed {
			err := c.update(n, func(tx *store.Tx) error {
				return errors.Join(store.Instances.Put(tx, i), end(tx, trace{id: i.ID, host: lifecycle.Boot(tx, i).Host}))
			})
			if err != nil {
				return 0, err
			}
		}
		c.line.Cut()
	}
	return took, nil
}
