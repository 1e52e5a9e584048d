package price

import (
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func set(t *testing.T, db store.DB, currency string, rates map[string]*float64) error {
	return db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return Set(tx, currency, rates) })
}

func TestRefusals(t *testing.T) {
	for _, c := range []struct {
		currency, name string
		rate           float64
		want           string
	}{
		{"", "cpu", 1, "vcpu"},
		{"", "instance", 1, "instance:TYPE"},
		{"", "volume:ssd", 1, "gp2, gp3"},
		{"", "vcpu", -1, "expected 0 to"},
		{"", "vcpu", math.NaN(), "expected 0 to"},
		{"=1+1", "vcpu", 1, "invalid currency"},
	} {
		if err := set(t, store.NewMemory(), c.currency, map[string]*float64{c.name: &c.rate}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestHistory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, began := store.NewMemory(), time.Now()
		for n := range 60 {
			require.NoError(t, set(t, db, "€", map[string]*float64{"volume": new(float64(n)), "volume:io2": new(0.0), "vcpu": nil}))
			time.Sleep(time.Hour)
		}
		h := ReadHistory(db.Stale())
		list, until := h.At(began.Add(20*time.Hour + time.Minute))
		if len(h) != keptLists || list.Of(model.UsageVolume, "gp3") != 20 || list.Of(model.UsageVolume, "io2") != 0 || until.Sub(began) != 21*time.Hour {
			t.Errorf("%d lists; %+v applies until %v", len(h), list, until)
		}
		if got := list.Instance("t3.micro", 2, 1024); got != 0.012 {
			t.Errorf("a t3.micro costs %v", got)
		}
	})
}
