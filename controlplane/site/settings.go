package site

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	// maxSites bounds the rows, the loops' work and the memory of the connections.
	maxSites = 64
	// invitationLife is how long a token can be used.
	invitationLife = 7 * 24 * time.Hour

	day              = 24 * time.Hour
	defaultKeep      = 30 * day
	minKeep, maxKeep = day, 3650 * day
	// minRate is in bits per second. Below it, a single block would take minutes.
	minRate = 100_000
)

// Settings change a site. A zero value keeps the present setting, or takes the default.
type Settings struct {
	Name string `json:"name"`

	// StorageMiB and KeepDays are the quota and the retention of the other site's copies here.
	StorageMiB int64 `json:"storage_mib,omitempty"`
	KeepDays   int   `json:"keep_days,omitempty"`
	// Host and Dir say where the copies are kept.
	Host string `json:"host,omitempty"`
	Dir  string `json:"dir,omitempty"`

	// URL is the address of the inviting site: this cloud's in an invitation, and otherwise the other's.
	URL string `json:"url,omitempty"`
	// Rate is in bits per second, and a pointer to zero removes the limit.
	Rate *int64 `json:"rate,omitempty"`
	// Token is the other site's invitation.
	Token string `json:"token,omitempty"`
}

func (in Settings) check() error {
	keep := time.Duration(in.KeepDays) * day
	switch {
	case !sitecopy.ValidSiteName(in.Name):
		return invalid("a site's name must have 1 to 32 lower-case letters, digits and dashes, and begin with a letter")
	case in.StorageMiB < 0 || in.StorageMiB > 1<<32:
		return invalid("the storage must be between 1 MiB and 4 PiB")
	case in.KeepDays != 0 && (in.KeepDays > int(maxKeep/day) || keep < minKeep):
		return invalid("copies can be kept for 1 to %d days", maxKeep/day)
	case ptr.Val(in.Rate) != 0 && *in.Rate < minRate:
		return invalid("the rate must be at least %d kbit/s", minRate/1000)
	}
	return nil
}

// rowFor returns a copy of a site's row, or a new row.
func rowFor(v store.View, name string) (*model.Site, error) {
	if !v.Knows(schema.Sites) {
		return nil, store.ErrUpgrading
	}
	if isTrial(v) {
		return nil, conflict("this cloud is a trial restore, and connects to no other site")
	}
	if old := store.Sites.Get(v, name); old != nil {
		return new(*old), nil
	}
	if store.Sites.Len(v) >= maxSites {
		return nil, conflict("a cloud can have at most %d sites", maxSites)
	}
	return &model.Site{Name: name, Created: v.Now()}, nil
}

// Invitation is the result of Invite.
type Invitation struct {
	Token string    `json:"token"`
	URL   string    `json:"url"`
	Ends  time.Time `json:"ends"`
	Site  Status    `json:"site"`
}

// Invite offers storage to another site. Inviting a site again keeps its copies, and its present secret works until the new token is used.
func (s *Service) Invite(ctx context.Context, in Settings) (*Invitation, error) {
	if err := in.check(); err != nil {
		return nil, err
	}
	site, err := rowFor(s.DB.Stale(), in.Name)
	if err != nil {
		return nil, err
	}
	if in.StorageMiB == 0 && !site.Invited {
		return nil, invalid("say how much the site may store here, such as --storage 2T")
	}
	address, err := s.ownAddress(in.URL)
	if err != nil {
		return nil, err
	}
	place, err := s.placeStore(ctx, site, in)
	if err != nil {
		return nil, err
	}

	token := link.NewToken(address, s.CA())
	err = s.update(ctx, "InviteSite", func(tx *store.Tx) error {
		if site, err = rowFor(tx.View, in.Name); err != nil {
			return err
		}
		site.Invited, site.Host, site.Dir = true, place.host, place.dir
		site.InvitationHash, site.InvitationEnds, site.InvitationUsed = link.Hash(token.Secret), tx.Now().Add(invitationLife), false
		site.Held.Quota = cmp.Or(in.StorageMiB<<20, site.Held.Quota)
		site.Held.Keep = cmp.Or(time.Duration(in.KeepDays)*day, site.Held.Keep, defaultKeep)
		return store.Sites.Put(tx, site)
	})
	if err != nil {
		return nil, err
	}

	// The directory may have copies from before this cloud was reinstalled.
	if _, err := s.refresh(ctx, in.Name); err != nil {
		return nil, err
	}
	status, err := s.Status(s.DB.Stale(), in.Name)
	return &Invitation{Token: token.String(), URL: address, Ends: site.InvitationEnds, Site: status}, err
}

// ownAddress returns the URL for an invitation.
func (s *Service) ownAddress(given string) (string, error) {
	address, reachable := s.Address()
	if given == "" && !reachable {
		return "", conflict("this cloud's API listens only on %s; let it listen on the network, "+
			"or give the address under which the other site reaches it with --url", address)
	}
	address, err := link.CheckURL(cmp.Or(given, address))
	if err != nil {
		return "", invalid("%v; give the HTTPS address under which the other site reaches this cloud with --url", err)
	}
	return address, nil
}

// storePlace is where a site's store is.
type storePlace struct{ host, dir string }

// placeStore creates a site's store, unless it has one and the settings name no other place. Copies do not follow a store, so it
// moves only while the old store is empty or gone.
func (s *Service) placeStore(ctx context.Context, site *model.Site, in Settings) (storePlace, error) {
	v := s.DB.Stale()
	old := store.Hosts.Get(v, site.Host)
	if old != nil && in.Host == "" && in.Dir == "" {
		return storePlace{site.Host, site.Dir}, nil
	}
	h, err := chooseHost(v, cmp.Or(in.Host, ptr.Val(old).ID))
	if err != nil {
		return storePlace{}, err
	}

	if old != nil && old.Up {
		listed, err := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
		if err == nil && len(listed.Copies) > 0 {
			return storePlace{}, conflict("%s on host %s has copies of %s; to move them, move that directory to the new disk, "+
				"name it mica-site-%[3]s, and run this command again", site.Dir, old.Name, site.Name)
		}
		if err == nil {
			if _, err := s.storeOf(site).call(ctx, sitecopy.OpDestroy, sitecopy.Request{}); err != nil {
				return storePlace{}, err
			}
		}
	}

	next := hostStore{s: s, host: h.ID, base: sitecopy.Request{Site: site.Name, Dir: in.Dir}}
	made, err := next.call(ctx, sitecopy.OpCreate, sitecopy.Request{})
	if err != nil {
		return storePlace{}, conflict("the copies cannot be kept on host %s: %v", h.Name, err)
	}
	return storePlace{h.ID, made.Dir}, nil
}

// ensureStore gives a site a store for a move. A store that keeps no backups is simply replaced when its host or its disk is gone.
func (s *Service) ensureStore(ctx context.Context, site *model.Site) error {
	_, unusable := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
	if unusable == nil {
		return nil
	}
	if site.Invited {
		return conflict("the storage for %s cannot be used: %v; repair it, or choose another with `mica site set %[1]s --host HOST`", site.Name, unusable)
	}
	if err := checkUnused(s.DB.Stale(), site); err != nil {
		return err
	}

	place, err := s.placeStore(ctx, &model.Site{Name: site.Name}, Settings{})
	if err != nil {
		return err
	}
	return s.edit(ctx, "ModifySite", site.Name, func(site *model.Site) { site.Host, site.Dir = place.host, place.dir })
}

// Add accepts another site's invitation. From then on, each backup is copied there.
func (s *Service) Add(ctx context.Context, in Settings) (Status, error) {
	if err := in.check(); err != nil {
		return Status{}, err
	}
	if _, err := rowFor(s.DB.Stale(), in.Name); err != nil {
		return Status{}, err
	}
	token, err := link.ParseToken(in.Token)
	if err == nil && in.URL != "" {
		token.URL, err = link.CheckURL(in.URL)
	}
	if err != nil {
		return Status{}, invalid("%v", err)
	}
	if s.isOwnInvitation(token) {
		return Status{}, invalid("this cloud has issued the token itself; use it at the other site")
	}

	secret := link.NewSecret()
	if err := s.redeem(ctx, token, secret); err != nil {
		return Status{}, conflict("%s", recovery.Printable(err.Error()))
	}
	err = s.update(context.WithoutCancel(ctx), "AddSite", func(tx *store.Tx) error {
		site, err := rowFor(tx.View, in.Name)
		if err != nil {
			return err
		}
		site.URL, site.CA, site.Secret = token.URL, token.PEM(), secret
		site.Trouble, site.Sent.Trouble = "", ""
		if in.Rate != nil {
			site.Rate = *in.Rate
		}
		return store.Sites.Put(tx, site)
	})
	if err != nil {
		return Status{}, err
	}

	s.interrupt(in.Name)
	_ = s.exchange(ctx, in.Name) // the status shows a failure
	return s.Status(s.DB.Stale(), in.Name)
}

func (s *Service) isOwnInvitation(token link.Token) bool {
	return slices.ContainsFunc(slices.Collect(store.Sites.List(s.DB.Stale())), func(site *model.Site) bool {
		return site.InvitationHash == link.Hash(token.Secret)
	})
}

// redeem uses an invitation. The response may be lost after the invitation was used, so it tries a second time.
func (s *Service) redeem(ctx context.Context, token link.Token, secret string) error {
	c := &link.Client{URL: token.URL, Secret: token.Secret, Transport: s.newTransport(token.PEM(), 0)}
	defer closeIdle(c.Transport)
	err := c.Redeem(ctx, secret)
	if _, refused := errors.AsType[*sitecopy.Failure](err); err == nil || refused || !backoff.Sleep(ctx, time.Second) {
		return err
	}
	return c.Redeem(ctx, secret)
}

func (s *Service) newTransport(ca []byte, rate int64) http.RoundTripper {
	if s.Transport != nil {
		return s.Transport(ca, rate)
	}
	return link.NewTransport(ca, rate)
}

func closeIdle(t http.RoundTripper) {
	if pool, ok := t.(interface{ CloseIdleConnections() }); ok {
		pool.CloseIdleConnections()
	}
}

// cachedClient is a site's client with the settings that it was created for.
type cachedClient struct {
	*link.Client
	ca   string
	rate int64
}

// clientOf returns the client of a site that has invited this cloud. All its users share one rate limit.
func (s *Service) clientOf(site *model.Site) (c *link.Client) {
	s.locked(site.Name, func(m *memory) {
		old := m.client
		if old == nil || old.URL != site.URL || old.Secret != site.Secret || old.ca != string(site.CA) || old.rate != site.Rate {
			client := &link.Client{URL: site.URL, Secret: site.Secret, Transport: s.newTransport(site.CA, site.Rate)}
			m.client = &cachedClient{Client: client, ca: string(site.CA), rate: site.Rate}
		}
		c = m.client.Client
	})
	return c
}

// Set changes the settings of a site.
func (s *Service) Set(ctx context.Context, in Settings) (Status, error) {
	site, err := find(s.DB.Stale(), in.Name)
	if err == nil {
		err = in.check()
	}
	switch {
	case err != nil:
		return Status{}, err
	case (in.StorageMiB != 0 || in.KeepDays != 0) && !site.Invited:
		return Status{}, invalid("the storage and the retention are chosen by the site that keeps the copies")
	case (in.Rate != nil || in.URL != "") && !site.SendsBackups():
		return Status{}, invalid("the rate and the address are chosen by the site that sends the copies")
	}
	if in.URL != "" {
		if in.URL, err = link.CheckURL(in.URL); err != nil {
			return Status{}, invalid("%v", err)
		}
	}

	place := storePlace{site.Host, site.Dir}
	if in.Host != "" || in.Dir != "" {
		if err := checkUnused(s.DB.Stale(), site); err != nil {
			return Status{}, err
		}
		if place, err = s.placeStore(ctx, site, in); err != nil {
			return Status{}, err
		}
	}

	err = s.edit(ctx, "ModifySite", in.Name, func(site *model.Site) {
		site.Host, site.Dir, site.URL = place.host, place.dir, cmp.Or(in.URL, site.URL)
		site.Held.Quota = cmp.Or(in.StorageMiB<<20, site.Held.Quota)
		site.Held.Keep = cmp.Or(time.Duration(in.KeepDays)*day, site.Held.Keep)
		if in.Rate != nil {
			site.Rate = *in.Rate
		}
	})
	if err != nil {
		return Status{}, err
	}

	if in.Rate != nil || in.URL != "" {
		s.interrupt(in.Name) // the copy continues with the new settings
	}
	if in.Host != "" || in.Dir != "" {
		_, _ = s.refresh(ctx, in.Name) // the status shows a failure
	}
	return s.Status(s.DB.Stale(), in.Name)
}

// checkUnused returns an error while a job or a loading volume needs a site's store.
func checkUnused(r store.Reader, site *model.Site) error {
	if j := activeJob(r, site.Name); j != nil {
		return conflict("the %s %s is in progress; wait for it, or end it with `mica cluster job cancel`", j.Kind, j.ID)
	}
	if len(loadingCopies(r, site.Name)) > 0 && store.Hosts.Get(r, site.Host) != nil {
		return conflict("recovered volumes are still loading from the copies of %s; try again when they are complete", site.Name)
	}
	return nil
}

// Remove forgets a site. What this cloud has sent stays there. The copies that it keeps for the site are erased only with discard.
func (s *Service) Remove(ctx context.Context, name string, discard bool) error {
	v := s.DB.Stale()
	site, err := find(v, name)
	if err == nil {
		err = checkUnused(v, site)
	}
	if err != nil {
		return err
	}

	if store.Hosts.Get(v, site.Host) != nil {
		if err := s.destroyStore(ctx, site, discard); err != nil {
			return err
		}
	}
	err = s.update(ctx, "RemoveSite", func(tx *store.Tx) error {
		for _, p := range slices.Collect(store.SitePairsBySite.All(tx, name)) {
			if err := store.SitePairs.Delete(tx, store.Key(name, p.Here)); err != nil {
				return err
			}
		}
		if err := dropLoadedSnapshots(tx, name); err != nil {
			return err
		}
		return store.Sites.Delete(tx, name)
	})

	s.interrupt(name)
	s.locked(name, func(m *memory) { m.client, m.prepared, m.opened = nil, nil, nil })
	return err
}

// destroyStore erases a site's store. It asks the disk, because a copy may have arrived since the row was written.
func (s *Service) destroyStore(ctx context.Context, site *model.Site, discard bool) error {
	listed, err := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
	kept := len(backupsIn(listed.Copies))
	switch {
	case err != nil && discard: // its disk is gone, and must not keep the site for ever
		return nil
	case err != nil:
		return conflict("the copies of %s cannot be read: %v; to forget the site anyway, add --discard", site.Name, err)
	case kept > 0 && !discard:
		return conflict("this cloud keeps %d copies of %s, which may be the last that exist; to erase them, add --discard", kept, site.Name)
	}
	_, err = s.storeOf(site).call(ctx, sitecopy.OpDestroy, sitecopy.Request{})
	return err
}
