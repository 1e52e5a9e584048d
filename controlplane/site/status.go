package site

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/sitecopy"
)

// Status describes a site.
type Status struct {
	Name    string    `json:"name"`
	Contact time.Time `json:"contact,omitzero"`
	// Sends is set if this cloud sends its backups to the site, and Keeps if it keeps the site's backups.
	Sends *Sending `json:"sends,omitempty"`
	Keeps *Keeping `json:"keeps,omitempty"`
	// Progress is the transfer that this cloud is making.
	Progress Progress `json:"progress,omitzero"`

	// Offered says that the site offers a move which nobody has accepted.
	Offered bool `json:"offered,omitempty"`
	// Away are this cloud's instances that the site has recovered, and Recovered the site's instances that this cloud has.
	Away      []Twin `json:"away,omitempty"`
	Recovered []Twin `json:"recovered,omitempty"`
	// Jobs are the jobs of the last days without their results, the newest first.
	Jobs     []Job    `json:"jobs,omitempty"`
	Problems []string `json:"problems,omitempty"`
}

// Sending describes this cloud's backups at a site.
type Sending struct {
	URL  string `json:"url"`
	Rate int64  `json:"rate,omitempty"` // in bits per second
	// Made is when the newest backup there began. It is zero if the site has none.
	Made      time.Time `json:"made,omitzero"`
	Copied    time.Time `json:"copied,omitzero"`
	Instances int       `json:"instances"`
	// Newer counts the instances that were launched after that backup.
	Newer   int      `json:"newer,omitempty"`
	Omitted []string `json:"omitted,omitempty"`
	// Trouble says why the last contact or the last copy has failed. It becomes a problem only when it lasts.
	Trouble string `json:"trouble,omitempty"`
	// AwaitsDisk says that the copies pause until the site has imported a disk.
	AwaitsDisk bool              `json:"awaits_disk,omitempty"`
	Storage    model.SiteStorage `json:"storage"`
	// Drill is the site's last rehearsal of recovering this cloud.
	Drill model.SiteDrill `json:"drill,omitzero"`
}

// Keeping describes a site's backups in this cloud.
type Keeping struct {
	Host string `json:"host"`
	Dir  string `json:"dir"`
	// InvitationEnds is set while a token can be used.
	InvitationEnds time.Time         `json:"invitation_ends,omitzero"`
	Storage        model.SiteStorage `json:"storage"`
	Drill          model.SiteDrill   `json:"drill,omitzero"`
}

// Twin is an instance that exists at both sites.
type Twin struct {
	Name         string `json:"name,omitempty"`
	Here         string `json:"here"`
	There        string `json:"there"`
	RunningHere  bool   `json:"running_here,omitempty"`
	RunningThere bool   `json:"running_there,omitempty"`
}

// List describes all sites.
func (s *Service) List(v store.View) []Status {
	all := []Status{}
	for site := range store.Sites.List(v) {
		all = append(all, s.statusOf(v, site))
	}
	return all
}

// Status describes a site.
func (s *Service) Status(v store.View, name string) (Status, error) {
	site, err := find(v, name)
	if err != nil {
		return Status{}, err
	}
	return s.statusOf(v, site), nil
}

func (s *Service) statusOf(v store.View, site *model.Site) Status {
	news := heard(site)
	out := Status{Name: site.Name, Contact: site.Contact, Progress: s.progressOf(site.Name), Away: awayTwins(v, news)}
	out.Offered = news.Offer != nil && s.answerTo(v, site) == nil
	if site.SendsBackups() {
		out.Sends = sendingOf(v, site, news)
	}
	if site.Invited {
		out.Keeps = &Keeping{Host: site.Host, Dir: site.Dir, Storage: site.Held, Drill: site.Drill}
		if h := store.Hosts.Get(v, site.Host); h != nil {
			out.Keeps.Host = h.Name
		}
		if !site.InvitationUsed && v.Now().Before(site.InvitationEnds) {
			out.Keeps.InvitationEnds = site.InvitationEnds
		}
	}

	for p := range store.SitePairsBySite.All(v, site.Name) {
		if i := store.Instances.Get(v, p.Here); i != nil && !p.Drill && i.Effective() != model.WantTerminated {
			out.Recovered = append(out.Recovered, twinOf(i, link.Guest{ID: p.There}))
		}
	}
	for _, j := range s.jobsOf(v, site.Name) {
		view := s.viewOf(j)
		view.Results = nil
		out.Jobs = append(out.Jobs, view)
	}
	for _, p := range s.problemsOf(v, site) {
		out.Problems = append(out.Problems, p.Title+": "+p.Cause)
	}
	return out
}

func sendingOf(v store.View, site *model.Site, news link.News) *Sending {
	out := &Sending{URL: site.URL, Rate: site.Rate, AwaitsDisk: awaitsDisk(site), Storage: site.Kept, Drill: news.Drill}
	out.Trouble = cmp.Or(site.Trouble, site.Sent.Trouble)
	if !hasWholeCopy(site) {
		return out
	}
	out.Made, out.Copied, out.Instances, out.Omitted = site.Sent.Made, site.Sent.Copied, site.Sent.Instances, site.Sent.Omitted
	for i := range store.Instances.List(v) {
		if i.Created.After(out.Made) && i.Effective() != model.WantTerminated {
			out.Newer++
		}
	}
	return out
}

func twinOf(i *model.Instance, there link.Guest) Twin {
	return Twin{Name: i.Tags["Name"], Here: i.ID, There: there.ID, RunningHere: i.Effective() == model.WantRunning, RunningThere: there.Running}
}

func awayTwins(r store.Reader, news link.News) (all []Twin) {
	for _, id := range slices.Sorted(maps.Keys(news.Guests)) {
		if i := store.Instances.Get(r, id); i != nil && i.Effective() != model.WantTerminated {
			all = append(all, twinOf(i, news.Guests[id]))
		}
	}
	return all
}

// Copy is a backup that this cloud keeps for a site.
type Copy struct {
	sitecopy.Copy
	// Expires is zero for the newest copy, which never expires.
	Expires time.Time `json:"expires,omitzero"`
}

// Copies returns the backups that this cloud keeps for a site, the oldest first.
func (s *Service) Copies(ctx context.Context, name string) ([]Copy, error) {
	site, err := findGuest(s.DB.Stale(), name)
	if err != nil {
		return nil, err
	}
	listed, err := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
	if err != nil {
		return nil, conflict("the copies of %s cannot be read: %v", name, err)
	}

	all, backups := []Copy{}, backupsIn(listed.Copies)
	for n, c := range backups {
		all = append(all, Copy{Copy: c, Expires: expiryOf(backups, n, site.Held.Keep)})
	}
	return all, nil
}

// Fire says what is left if this whole site is lost now.
type Fire struct {
	// Site has the newest backup of this cloud, which Sending describes. It is empty if no site has one.
	Site    string   `json:"site,omitempty"`
	Sending *Sending `json:"sending,omitempty"`
	// Pending are the sites that are to get backups, and have none.
	Pending []string `json:"pending,omitempty"`
	// Places are the backup locations that are on no machine of this cloud. Mica cannot tell whether they are in the same building.
	Places []string `json:"places,omitempty"`
}

// Fire answers what the loss of this whole site would cost.
func (s *Service) Fire(v store.View) (out Fire) {
	for site := range store.Sites.List(v) {
		if !site.SendsBackups() {
			continue
		}
		switch sending := sendingOf(v, site, heard(site)); {
		case sending.Made.IsZero():
			out.Pending = append(out.Pending, site.Name)
		case out.Sending == nil || sending.Made.After(out.Sending.Made):
			out.Site, out.Sending = site.Name, sending
		}
	}

	if p := backup.Plan(v); p != nil && !backup.LastGood(v).IsZero() {
		if p.Machine == "" {
			out.Places = append(out.Places, p.Place)
		}
		if p.Copy.Backup != "" {
			out.Places = append(out.Places, p.Copy.Place)
		}
	}
	return out
}

// Protects returns a function that reports whether another site has a copy from which it can recover an instance.
func Protects(v store.View) func(*model.Instance) bool {
	var copies []model.SiteSent
	for site := range store.Sites.List(v) {
		if hasWholeCopy(site) {
			copies = append(copies, site.Sent)
		}
	}
	return func(i *model.Instance) bool {
		return slices.ContainsFunc(copies, func(c model.SiteSent) bool { return i.Created.Before(c.Made) && !recovery.MayOmit(c.Omitted, i) })
	}
}

// hasWholeCopy reports whether a site has a copy of this cloud. What was sent counts only while the site says that it has it.
func hasWholeCopy(site *model.Site) bool {
	return site.Sent.Root != "" && site.Kept.Newest != "" && !site.Kept.Incomplete
}

// RecoveryKey returns the key with which another site can recover this cloud's instances.
func (s *Service) RecoveryKey(r store.Reader) (string, error) {
	p := backup.Plan(r)
	if p == nil || len(p.Key) != backupkey.Size {
		return "", apierr.New("InvalidRequest", "There is no backup key yet. Run `mica backup on PLACE` first.")
	}
	return link.RecoveryKeyText(backupkey.Key(p.Key).RecoveryKey()), nil
}
