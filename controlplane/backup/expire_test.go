package backup

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

func TestBackupsExpireWhenTheNextIsAlwaysDue(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		first := c.on(Settings{Keep: 1})
		for range 30 {
			c.must(c.editPlan(t.Context(), "test", func(p *model.BackupPlan) { p.Due = time.Now() }))
			c.pass(time.Second)
		}
		if all := newestFirst(c.db.Stale()); len(all) > 2 || all[len(all)-1].ID == first.ID {
			t.Errorf("%d backups are kept, and the oldest is from %v", len(all), all[len(all)-1].Begun)
		}
	})
}
