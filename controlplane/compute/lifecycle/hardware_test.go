package lifecycle

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (w *world) upgradeHost(id string) {
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, id)
		h.Features = append(h.Features, model.FeatureHardware)
		return store.Hosts.Put(tx, &h)
	})
}

func TestAMovingGuestKeepsItsHardware(t *testing.T) {
	options := model.CPUOptions{Cores: 1, Threads: 2}
	for _, has := range []model.Hardware{{}, options.Hardware()} {
		w := movers(t)
		w.update(func(tx *store.Tx) error {
			i := *store.Instances.Get(tx, "i")
			b := *Boot(tx, &i)
			i.CPU, b.Hardware = options, has
			return errors.Join(store.Instances.Put(tx, &i), store.Boots.Put(tx, &b))
		})
		if has != (model.Hardware{}) {
			if _, err := w.migrate("host-2"); err == nil || !strings.Contains(err.Error(), "older release") {
				t.Fatalf("a move to a host without the feature: %v", err)
			}
		}
		w.upgradeHost("host-2")
		to, err := w.migrate("host-2")
		w.must(err)
		if to.Hardware != has {
			t.Errorf("the guest has %+v, and arrives as %+v", has, to.Hardware)
		}
	}
}

func TestAGuestHibernatedBeforeSchema6NeedsItsHostsProcessor(t *testing.T) {
	w := movers(t)
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.CPU = "GenuineIntel 6-85-7"
		return store.Hosts.Put(tx, &h)
	})
	i := *w.instance("i")
	i.Memory = model.BootID(i.ID, i.Epoch)
	if got := ProcessorToResume(w.view(), &i); got.Model != "GenuineIntel 6-85-7" {
		t.Errorf("it needs %+v", got)
	}
}

func TestKeptHardwareNeedsANewerHost(t *testing.T) {
	old := &model.Host{Up: true, Migration: "host:1", Features: []string{model.FeatureHardware, model.FeaturePeripherals}}
	i := &model.Instance{Tags: model.Tags{model.TagWatchdog: model.WatchdogReset}}
	if hardwareOn(i, old, 512).Peripherals.Watchdog {
		t.Error("a restart on an older host claims a watchdog")
	}
	if why := whyCannotMigrateTo(i, &model.Boot{Hardware: model.Hardware{Peripherals: i.Peripherals()}}, old, old); !strings.Contains(why, "watchdog") {
		t.Errorf("a migration to an older host: %q", why)
	}
}

func TestNoGuestMovesToAHostUnderMemoryPressure(t *testing.T) {
	w := movers(t)
	report := func(host, pressure string) {
		w.update(func(tx *store.Tx) error { return ReportHost(tx, host, HostReport{MemoryPressure: pressure}) })
	}

	report("host-1", "little memory") // guests can still leave
	report("host-2", "little memory")
	if _, err := w.migrate("host-2"); err == nil || !strings.Contains(err.Error(), "under memory pressure") {
		t.Fatalf("a move to a host under pressure: %v", err)
	}
	if got := WhySkipped(store.Hosts.Get(w.view(), "host-2")); !strings.Contains(got, "little memory") {
		t.Errorf("the operator sees %q", got)
	}

	report("host-2", "")
	_, err := w.migrate("host-2")
	w.must(err)
}
