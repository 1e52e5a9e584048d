package site

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	showSite = problem.Remedy{Label: "Show the site", Command: "mica site show {name}"}

	notSent = problem.Define(problem.Kind{
		Name: "site-copies-late", Severity: problem.Warning,
		Title: "The backups do not reach {name}", Page: "/sites/{name}", List: "/sites",
		Many: "sites lack recent backups", Remedy: showSite,
	})
	notReceived = problem.Define(problem.Kind{
		Name: "site-copies-stopped", Severity: problem.Warning,
		Title: "The copies of {name} have stopped", Page: "/sites/{name}", List: "/sites",
		Many: "sites send no more copies", Remedy: showSite,
	})
	storeTroubled = problem.Define(problem.Kind{
		Name: "site-storage", Severity: problem.Warning,
		Title: "The storage for {name} needs attention", Page: "/sites/{name}", List: "/sites",
		Many: "sites have trouble with their storage", Remedy: showSite,
	})
	runsTwice = problem.Define(problem.Kind{
		Name: "instance-at-two-sites", Severity: problem.Critical,
		Title: "Instances run both here and at {name}", Page: "/sites/{name}", List: "/sites",
		Many: "sites run instances that also run here", Remedy: showSite,
	})
	notRehearsed = problem.Define(problem.Kind{
		Name: "site-drill-due", Severity: problem.Notice,
		Title: "A recovery at {name} should be rehearsed", Page: "/sites/{name}", List: "/sites",
		Many: "sites have no recent drill", Remedy: showSite,
	})
	moveOffered = problem.Define(problem.Kind{
		Name: "site-move-offered", Severity: problem.Notice,
		Title: "{name} wants to move instances here", Page: "/sites/{name}", List: "/sites",
		Many:   "sites want to move instances here",
		Remedy: problem.Remedy{Label: "Show the move", Command: "mica site recover {name} --dry-run"},
	})
)

const (
	// lateAfter is added to two intervals of the backups before a copy counts as late.
	lateAfter = time.Hour
	// linkDownAfter is how long a link may fail before that is a problem.
	linkDownAfter = time.Hour
	// firstCopyAfter is how long the receiver waits for a first copy, which can take days or travel on a disk.
	firstCopyAfter = 14 * day
	drillEvery     = 180 * day
	// fullShare is the part of a quota from which the next copy may not fit.
	fullShare = 0.9
)

// ProblemSource is a problem.Source.
func (s *Service) ProblemSource(v store.View, _ problem.Scope) (all []problem.Problem) {
	for site := range store.Sites.List(v) {
		all = append(all, s.problemsOf(v, site)...)
	}
	return all
}

func (s *Service) problemsOf(v store.View, site *model.Site) (all []problem.Problem) {
	add := func(kind *problem.Kind, cause string) {
		if cause != "" {
			all = append(all, kind.OfMachine(site.Name, site.Name, cause))
		}
	}
	if isTrial(v) {
		return nil
	}

	add(runsTwice, runningTwice(v, site))
	if site.SendsBackups() {
		add(notSent, whyNotSent(v, site))
		add(notRehearsed, whyRehearse(v, site))
	}
	if site.Invited {
		add(notReceived, whyNotReceived(v, site))
		add(storeTroubled, storageTrouble(site.Held))
	}
	if heard(site).Offer != nil && s.answerTo(v, site) == nil {
		add(moveOffered, "The instances keep running there until you accept the move.")
	}
	return all
}

func stamp(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }

func runningTwice(r store.Reader, site *model.Site) string {
	var names []string
	for _, twin := range awayTwins(r, heard(site)) {
		if twin.RunningHere && twin.RunningThere {
			names = append(names, cmp.Or(twin.Name, twin.Here))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "Their data is diverging, so stop them at one site. The other site has recovered " + strings.Join(names, ", ") + "."
}

func whyNotSent(v store.View, site *model.Site) string {
	p, now := backup.Plan(v), v.Now()
	if p == nil || !p.Enabled {
		return "Backups are off, so there is nothing to copy. Run `mica backup on PLACE`."
	}
	if site.Trouble != "" && now.Sub(cmp.Or(site.Contact, site.Created)) > linkDownAfter {
		return "There is no contact: " + site.Trouble + "."
	}
	if site.Sent.Trouble != "" && site.Trouble == "" {
		return "The last attempt has failed: " + site.Sent.Trouble + "."
	}
	if trouble := storageTrouble(site.Kept); trouble != "" {
		return "The other site reports: " + trouble
	}

	late := 2*time.Duration(p.Hours)*time.Hour + lateAfter
	switch {
	case site.Sent.Root == "" && now.Sub(site.Created) > firstCopyAfter:
		return "No copy has arrived there since the site was added on " + stamp(site.Created) + "."
	case site.Sent.Root != "" && now.Sub(site.Sent.Made) > late:
		return "Its newest copy is of " + stamp(site.Sent.Made) + "."
	}
	return ""
}

func whyRehearse(v store.View, site *model.Site) string {
	const how = " Run `mica site recover --drill` at that site."
	switch drill := heard(site).Drill; {
	case site.Sent.Instances == 0:
		return ""
	case drill.At.IsZero():
		return "No drill has shown that the instances start there." + how
	case drill.Failed > 0:
		return fmt.Sprintf("In the drill of %s, %d of %d instances failed.", stamp(drill.At), drill.Failed, drill.Failed+drill.Passed) + how
	case v.Now().Sub(drill.At) > drillEvery:
		return "The last drill was on " + stamp(drill.At) + "." + how
	}
	return ""
}

// whyNotReceived is the receiver's own warning, because a dead sender raises none.
func whyNotReceived(v store.View, site *model.Site) string {
	held, now := site.Held, v.Now()
	contact := "It has never been in contact."
	if !site.Contact.IsZero() {
		contact = "Its last contact was on " + stamp(site.Contact) + "."
	}

	switch {
	case held.Copies == 0 && now.Sub(site.Created) > firstCopyAfter:
		return "No copy has arrived since the invitation of " + stamp(site.Created) + ". " + contact
	case held.Copies > 0 && now.Sub(held.Received) > 2*cmp.Or(held.Interval, day)+lateAfter:
		return "The last copy arrived on " + stamp(held.Received) + ". " + contact
	}
	return ""
}

func storageTrouble(held model.SiteStorage) string {
	switch {
	case held.Trouble != "":
		return "The copies cannot be used or tidied: " + held.Trouble + "."
	case held.Incomplete:
		return "A part of the newest copy was damaged on the disk, and has not been sent again yet."
	case held.Quota > 0 && float64(held.Used) > fullShare*float64(held.Quota):
		return fmt.Sprintf("The copies use %d of %d MiB. The site that keeps them can raise --storage or lower --keep with `mica site set`.",
			held.Used>>20, held.Quota>>20)
	}
	return ""
}
