package site

import (
	"context"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

// A drill is a recovery into a temporary account, in VPCs without gateways. Deleting the account removes everything.

func createDrillAccount(d *record, r *job.Run) (err error) {
	d.DrillAccount, err = accounts.CreateTemporary(r.Tx, "drill-"+r.Job.ID)
	return err
}

func deleteDrillAccount(d *record, r *job.Run) error {
	return accounts.DeleteTemporary(r.Tx, d.DrillAccount)
}

// deletionLimit is how long a drill waits for the deletion of its account, which goes on by itself afterwards.
const deletionLimit = 15 * time.Minute

func awaitDrillAccount(d *record, r *job.Run) error {
	if a := store.Accounts.Get(r, d.DrillAccount); a != nil && r.Now().Sub(a.Removal.Began) < deletionLimit {
		return job.Wait("the hosts are removing the guests and volumes")
	}
	return nil
}

const (
	// consoleLines is how much of a guest's console a drill keeps. maxConsoles bounds the job's row.
	consoleLines = 12
	maxConsoles  = 200
)

// readConsoles returns the end of each guest's console, by its ID at the other site. Those that have failed come first.
func (s *Service) readConsoles(ctx context.Context, d *record, at job.Place) (any, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	consoles := map[string]string{}
	for _, failed := range []bool{true, false} {
		for _, result := range d.Results {
			i := store.Instances.Get(at.View, result.Instance)
			if i == nil || lifecycle.Boot(at.View, i) == nil || (result.Error != "") != failed || len(consoles) == maxConsoles {
				continue
			}
			// A console is only evidence, so a host that does not answer fails nothing.
			if text, _, err := s.Hosts.Console(ctx, lifecycle.Boot(at.View, i).Host, i.ID, true); err == nil {
				consoles[result.ID] = lastLines(string(text))
			}
		}
	}
	return consoles, nil
}

func lastLines(text string) string {
	var lines []string
	for line := range strings.Lines(text[max(0, len(text)-8<<10):]) {
		if line = recovery.Printable(line); line != "" {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines[max(0, len(lines)-consoleLines):], "\n")
}

// recordDrill stores the result in the site's row, from which the other site learns it.
func recordDrill(d *record, r *job.Run) error {
	consoles := r.Found.(map[string]string)
	result := model.SiteDrill{At: r.Now(), Made: d.Made, Failed: d.failures(), Partial: d.Partial}
	result.Passed = len(d.Results) - result.Failed
	for n := range d.Results {
		d.Results[n].Console = consoles[d.Results[n].ID]
		result.Took = max(result.Took, d.Results[n].Took)
	}
	return edit(r.Tx, r.Job.Subject, func(site *model.Site) { site.Drill = result })
}
