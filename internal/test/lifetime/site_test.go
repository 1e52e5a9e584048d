package lifetime

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/sitecopy"
)

// Office implements OtherSite.
func (c *cloud) Office() World {
	if c.office == nil {
		c.office = newCloud(c.t, nil, &logBook{c.log.With("site", Office), c.log.logLines}, 1, 2)
	}
	return c.office
}

// blackOut cuts the power of all machines.
func (c *cloud) blackOut() (end func()) {
	c.server.crash()
	for _, h := range c.hosts {
		h.powerOff()
	}
	return func() {
		c.server.start()
		for _, h := range c.hosts {
			h.powerOn()
		}
	}
}

// ReplaceBackups implements OtherSite.
func (c *cloud) ReplaceBackups(site string, root sitecopy.Digest) error {
	exported := c.BackupPlace() + "-exported"
	if err := sitecopy.Export(context.Background(), keptCopies{c.office, site}, root, exported, nil); err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(c.BackupPlace()), os.Rename(exported, c.BackupPlace()))
}

// keptCopies reads what a cloud keeps for a site.
type keptCopies struct {
	at   *cloud
	site string
}

// Get implements sitecopy.Source.
func (k keptCopies) Get(ctx context.Context, ref sitecopy.Ref) ([]byte, error) {
	return k.at.server.process().sites.Blob(ctx, k.site, ref.Digest)
}

// siteLink carries a cloud's requests to its office. Nothing leads the other way, as behind NAT.
type siteLink struct {
	home  *cloud
	cuts  atomic.Int32
	blobs atomic.Int32 // that were uploaded
}

func (l *siteLink) cut() (end func()) {
	l.cuts.Add(1)
	return func() { l.cuts.Add(-1) }
}

// travel lets a request or a response cross the link. A message that meets a cut is lost, which its sender notices much later.
func (l *siteLink) travel(ctx context.Context) error {
	if backoff.Sleep(ctx, 100*time.Millisecond) && l.cuts.Load() == 0 {
		return nil
	}
	backoff.Sleep(ctx, 30*time.Second)
	return errors.New("the connection has timed out")
}

// RoundTrip implements http.RoundTripper.
func (l *siteLink) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := l.travel(r.Context()); err != nil {
		return nil, err
	}
	if r.Method == http.MethodPut {
		l.blobs.Add(1)
	}
	office := l.home.office.server
	office.mu.Lock()
	p := office.running
	office.mu.Unlock()
	if p == nil {
		return nil, errors.New("the connection was refused")
	}

	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(p.ctx, cancel)()
	response := httptest.NewRecorder()
	p.sites.Admit(p.sites).ServeHTTP(response, r.WithContext(ctx))
	if ctx.Err() != nil {
		return nil, errors.New("the connection was reset")
	}
	return response.Result(), l.travel(r.Context())
}
