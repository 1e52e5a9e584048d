package site

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	// newsEvery is the time between two exchanges, and busyNewsEvery the same while a job waits for the other site.
	newsEvery     = time.Minute
	busyNewsEvery = time.Second
	// contactStep is how often the time of an unchanged exchange is written to the state.
	contactStep = 10 * time.Minute
	// maxCA bounds the CA certificates that another site can make this cloud store.
	maxCA = 16 << 10
)

// exchangeDue is a step of the loop that talks to the sites which have invited this cloud.
func (s *Service) exchangeDue(ctx context.Context, site *model.Site) (time.Duration, error) {
	// The row records a failure. Backing off would only delay the news after the link has returned.
	_ = s.exchange(ctx, site.Name)

	v := s.DB.Stale()
	if now := store.Sites.Get(v, site.Name); now != nil && (activeJob(v, site.Name) != nil || heard(now).Offer != nil) {
		return busyNewsEvery, nil
	}
	return newsEvery, nil
}

// exchange sends this cloud's news to a site that has invited it, and records the answer.
func (s *Service) exchange(ctx context.Context, name string) error {
	m := s.of(name)
	m.exchanging.Lock()
	defer m.exchanging.Unlock()
	v := s.DB.Stale()
	site := store.Sites.Get(v, name)
	if site == nil || !site.SendsBackups() {
		return nil
	}

	theirs, err := s.clientOf(site).Exchange(ctx, s.newsFor(v, name, true))
	if err == nil {
		return s.hear(ctx, name, theirs, true)
	}
	if ctx.Err() != nil {
		return err
	}
	return errors.Join(err, s.edit(ctx, "ExchangeSiteNews", name, func(site *model.Site) { site.Trouble = firstCause(site.Trouble, err) }))
}

// firstCause returns the text of an error. It keeps an earlier text about the same fault, because the error of a connection
// names its port, and would be written to the state at each attempt.
func firstCause(earlier string, err error) string {
	if err == nil {
		return ""
	}
	text := recovery.Printable(err.Error())
	head, _, _ := strings.Cut(text, ": ")
	if strings.HasPrefix(head, "cannot reach") && strings.HasPrefix(earlier, head) {
		return earlier
	}
	return text
}

// newsFor returns what this cloud tells a site. asGuest says that this cloud is the invited one in this exchange.
func (s *Service) newsFor(v store.View, name string, asGuest bool) (news link.News) {
	site := store.Sites.Get(v, name)
	if site == nil {
		return news
	}
	if p := backup.Plan(v); asGuest && p != nil {
		news.Interval = time.Duration(p.Hours) * time.Hour
	}
	if !asGuest {
		news.Storage, news.CA = new(site.Held), s.CA()
	}

	news.Drill, news.Guests = site.Drill, map[string]link.Guest{}
	for p := range store.SitePairsBySite.All(v, name) {
		if i := store.Instances.Get(v, p.Here); i != nil && !p.Drill && i.Effective() != model.WantTerminated {
			// An instance can have been recovered into several accounts.
			running := i.Effective() == model.WantRunning || news.Guests[p.There].Running
			news.Guests[p.There] = link.Guest{ID: i.ID, Running: running}
		}
	}
	news.Offer, news.Answer = offerTo(v, site), s.answerTo(v, site)
	return news
}

// heard returns a site's last news.
func heard(site *model.Site) (news link.News) {
	_ = json.Unmarshal(site.News, &news) // there is none before the first contact
	return news
}

// hear records a site's news. fromHost says that the site is the inviting one in this exchange.
func (s *Service) hear(ctx context.Context, name string, news link.News, fromHost bool) error {
	return s.update(ctx, "ExchangeSiteNews", func(tx *store.Tx) error {
		text, err := json.Marshal(believable(tx, news))
		if err != nil {
			return err
		}

		return edit(tx, name, func(site *model.Site) {
			if !bytes.Equal(site.News, text) || tx.Now().Sub(site.Contact) >= contactStep {
				site.News, site.Contact = text, tx.Now()
			}
			if !fromHost {
				// The sender cannot silence the warning about missing copies by claiming a long interval.
				site.Held.Interval = min(max(news.Interval, 0), day)
				return
			}

			site.Trouble, site.Kept = "", believableStorage(ptr.Val(news.Storage))
			if len(news.CA) > 0 && len(news.CA) <= maxCA {
				site.CA = news.CA
			}
		})
	})
}

// believable returns the part of some news that is stored. It has only this cloud's instances, and texts that are safe to show.
func believable(r store.Reader, news link.News) link.News {
	isOurs := func(id string) bool { return store.Instances.Get(r, id) != nil }
	out := link.News{Drill: news.Drill, Guests: map[string]link.Guest{}}
	for _, id := range slices.Sorted(maps.Keys(news.Guests)) {
		guest := news.Guests[id]
		if isOurs(id) {
			out.Guests[id] = link.Guest{ID: shortText(guest.ID), Running: guest.Running}
		}
	}

	if o := news.Offer; o != nil && len(o.Key) == 32 {
		out.Offer = &link.Offer{Move: shortText(o.Move), Root: o.Root, Key: o.Key, Final: o.Final}
	}
	if a := news.Answer; a != nil {
		arrived := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(a.Arrived))), func(id string) bool { return !isOurs(id) })
		out.Answer = &link.Answer{
			Move: shortText(a.Move), Has: a.Has, Progress: recovery.Printable(a.Progress),
			Ended: a.Ended, Arrived: arrived, Error: recovery.Printable(a.Error),
		}
	}
	return out
}

// shortText is for the other site's IDs.
func shortText(id string) string { return recovery.Printable(id[:min(len(id), 40)]) }

func believableStorage(in model.SiteStorage) model.SiteStorage {
	if _, err := sitecopy.ParseDigest(in.Newest); err != nil {
		in.Newest = ""
	}
	in.Trouble = recovery.Printable(in.Trouble)

	// Times come back from the state in UTC, and must compare equal then.
	in.Made, in.Received, in.Verified, in.Verifying = in.Made.UTC(), in.Received.UTC(), in.Verified.UTC(), in.Verifying.UTC()
	return in
}

// awayAt returns this cloud's instances that a site says it has recovered.
func awayAt(site *model.Site) map[string]bool {
	away := map[string]bool{}
	for id := range heard(site).Guests {
		away[id] = true
	}
	return away
}
