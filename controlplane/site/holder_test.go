package site

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore/sitestore"
	"github.com/micacloud/mica/internal/sitecopy"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// These tests play a sender that may have been taken over. Package lifetime tests two honest clouds.

// holder is a cloud with one host, which keeps real stores.
type holder struct {
	*Service
	t    *testing.T
	disk *sitestore.Host
}

func withHolder(t *testing.T, test func(*testing.T, *holder)) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		h := &holder{t: t, disk: &sitestore.Host{Dir: dir}}
		h.Service = New(Config{
			DB: store.NewMemory(), Env: &kit.Env{}, Hosts: h, Log: slog.New(slog.DiscardHandler), Regions: []string{"eu-central-1"},
			Address: func() (string, bool) { return "https://office.test", true },
			CA:      func() []byte { return nil },
		})
		require.NoError(t, h.update(t.Context(), "test", func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{ID: "host-1", Name: "h1", Up: true, Features: []string{model.FeatureSites}})
		}))
		test(t, h)
	})
}

// Command implements Hosts.
func (h *holder) Command(ctx context.Context, _ string, c *agentpb.Command) (*agentpb.Reply, error) {
	var in sitecopy.Request
	require.NoError(h.t, json.Unmarshal(c.GetRepositoryCall().GetSite().Request, &in))
	out, blob, err := h.disk.CallStore(ctx, in, c.GetRepositoryCall().GetSite().Blob)
	out.Failure = sitecopy.FailureOf(err)
	text, _ := json.Marshal(out)
	data, err := proto.Marshal(&agentpb.RepositoryResult{SiteReply: text, Sealed: blob})
	return &agentpb.Reply{Data: data}, err
}

// Console implements Hosts.
func (h *holder) Console(context.Context, string, string, bool) ([]byte, time.Time, error) {
	return nil, time.Time{}, errors.ErrUnsupported
}

// RoundTrip answers a site's request.
func (h *holder) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	h.Admit(h.Service).ServeHTTP(w, r)
	return w.Result(), nil
}

func (h *holder) client(secret string) *link.Client {
	return &link.Client{URL: "https://office.test", Secret: secret, Transport: h}
}

// invite returns a client with a new invitation.
func (h *holder) invite(name string) *link.Client {
	out, err := h.Invite(h.t.Context(), Settings{Name: name, StorageMiB: 4})
	require.NoError(h.t, err)
	token, err := link.ParseToken(out.Token)
	require.NoError(h.t, err)
	return h.client(token.Secret)
}

// connect returns the client of a site that has accepted its invitation.
func (h *holder) connect(name string) *link.Client {
	secret := link.NewSecret()
	require.NoError(h.t, h.invite(name).Redeem(h.t.Context(), secret))
	return h.client(secret)
}

var testKey = make([]byte, 32)

// send delivers a copy that has only a description, of about the given size.
func (h *holder) send(to *link.Client, key []byte, size int, made time.Time) (sitecopy.Digest, error) {
	noise := make([]byte, size)
	_, _ = rand.Read(noise)
	sealed, err := (&recovery.Description{}).Seal(key)
	require.NoError(h.t, err)

	p := h.newParcel(made)
	require.NoError(h.t, p.seal(append(sealed, noise...)))
	return p.digest, h.deliver(h.t.Context(), "test", p, to, p.digest, sitecopy.Backup)
}

func (h *holder) mustSend(to *link.Client, key []byte) sitecopy.Digest {
	root, err := h.send(to, key, 0, time.Now())
	require.NoError(h.t, err)
	time.Sleep(time.Second)
	return root
}

// after lets time pass, tends a site's store, and returns its copies.
func (h *holder) after(d time.Duration, name string) []Copy {
	time.Sleep(d)
	_, err := h.tend(h.t.Context(), store.Sites.Get(h.DB.Stale(), name))
	require.NoError(h.t, err)
	copies, err := h.Copies(h.t.Context(), name)
	require.NoError(h.t, err)
	return copies
}

func (h *holder) problems(name string) string {
	status, err := h.Status(h.DB.Stale(), name)
	require.NoError(h.t, err)
	return strings.Join(status.Problems, "\n")
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %q", err, text)
	}
}

const unknown = "does not accept this secret or token"

func TestAnInvitationWorksOnce(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		ctx := t.Context()
		invitation, secret := h.invite("home"), link.NewSecret()
		_, err := h.send(invitation, testKey, 0, time.Now())
		wantError(t, err, unknown)

		require.NoError(t, invitation.Redeem(ctx, secret))
		require.NoError(t, invitation.Redeem(ctx, secret)) // the first response may have been lost
		wantError(t, invitation.Redeem(ctx, link.NewSecret()), unknown)
		wantError(t, h.client(secret).Redeem(ctx, link.NewSecret()), unknown)
		h.mustSend(h.client(secret), testKey)
		_, err = invitation.Copies(ctx)
		wantError(t, err, unknown)

		// A rebuilt site reads with its new invitation, and then shuts out whoever has the old secret.
		again := h.invite("home")
		if copies, err := again.Copies(ctx); len(copies) != 1 {
			t.Errorf("the new invitation lists %v: %v", copies, err)
		}
		h.mustSend(h.client(secret), testKey)
		require.NoError(t, again.Redeem(ctx, link.NewSecret()))
		_, err = h.client(secret).Copies(ctx)
		wantError(t, err, unknown)

		late := h.invite("late")
		time.Sleep(invitationLife + time.Minute)
		wantError(t, late.Redeem(ctx, link.NewSecret()), unknown)
		_, err = h.client("").Copies(ctx)
		wantError(t, err, unknown)
	})
}

func TestASiteReadsOnlyItsOwnCopies(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		root := h.mustSend(h.connect("home"), testKey)
		if _, err := h.connect("other").Get(t.Context(), sitecopy.Ref{Digest: root}); !errors.Is(err, sitecopy.ErrNotFound) {
			t.Errorf("another site's blob: %v", err)
		}
	})
}

func TestASenderCannotEraseItsCopies(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		ctx, home := t.Context(), h.connect("home")
		good := h.mustSend(home, testKey)

		for _, request := range []string{"DELETE blobs/" + good.String(), "DELETE copies", "PUT blobs/" + good.String(), "PUT copies"} {
			method, path, _ := strings.Cut(request, " ")
			r := httptest.NewRequest(method, link.Prefix+path, strings.NewReader("garbage"))
			r.Header.Set("Authorization", "Bearer "+home.Secret)
			if response, _ := h.RoundTrip(r); response.StatusCode == http.StatusOK {
				t.Errorf("%s has succeeded", request)
			}
		}
		_ = home.Commit(ctx, good, sitecopy.Incoming) // the copy of a move would expire within minutes
		wantError(t, home.Commit(ctx, good, sitecopy.Outgoing), "kind of copy")

		// It stays silent for longer than the retention, and then fills its quota with copies that claim to be ancient or new.
		h.after(2*defaultKeep, "home")
		if !strings.Contains(h.problems("home"), "The copies of home have stopped") {
			t.Errorf("the problems are %q", h.problems("home"))
		}
		attacked := time.Now()
		for _, made := range []time.Time{time.Unix(1, 0), attacked.AddDate(9, 0, 0)} {
			_, err := h.send(home, testKey, 1900<<10, made)
			require.NoError(t, err)
		}
		if _, err := h.send(home, testKey, 1<<20, attacked); !errors.Is(err, sitecopy.ErrFull) {
			t.Errorf("a copy beyond the quota: %v", err)
		}

		if copies := h.after(defaultKeep-time.Hour, "home"); len(copies) != 3 || copies[0].Root != good {
			t.Fatalf("the copies are %+v", copies)
		}
		if !strings.Contains(h.problems("home"), "raise --storage") {
			t.Errorf("the problems are %q", h.problems("home"))
		}
		site := store.Sites.Get(h.DB.Stale(), "home")
		for _, choice := range []Choice{{}, {At: attacked.Add(-time.Minute)}} {
			if c, _, err := h.openBackup(ctx, site, choice, testKey); err != nil || c.root != good {
				t.Errorf("%+v opens %+v: %v", choice, c, err)
			}
		}
		wantError(t, h.Remove(ctx, "home", false), "keeps 3 copies")

		if copies := h.after(2*time.Hour, "home"); len(copies) != 1 || !copies[0].Expires.IsZero() {
			t.Errorf("after the retention, the copies are %+v", copies)
		}
		require.NoError(t, h.Remove(ctx, "home", true))
		_, err := home.Copies(ctx)
		wantError(t, err, unknown)
	})
}

func TestNewsAreNotBelieved(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		home := h.connect("home")
		h.mustSend(home, testKey)
		_, err := home.Exchange(t.Context(), link.News{
			Interval: 1000 * day, CA: []byte("its own"), Storage: &model.SiteStorage{Quota: 1 << 50},
			Guests: map[string]link.Guest{"i-0123456789abcdef0": {ID: "\x1b[2J"}},
			Answer: &link.Answer{Move: strings.Repeat("x", 1<<20), Error: "a\x1b[2Jb"},
		})
		require.NoError(t, err)

		site := store.Sites.Get(h.DB.Stale(), "home")
		if site.CA != nil || site.Held.Quota != 4<<20 || len(site.News) > 300 || strings.Contains(string(site.News), `\u001b`) {
			t.Errorf("the row is %+v with the news %.300s", site, site.News)
		}
		h.after(2*day+2*time.Hour, "home")
		if !strings.Contains(h.problems("home"), "have stopped") {
			t.Error("a long interval has silenced the warning")
		}
	})
}

func TestInvalidSettings(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		for text, in := range map[string]Settings{
			"lower-case letters": {Name: "../etc", StorageMiB: 1},
			"--storage 2T":       {Name: "home"},
			"1 to 3650 days":     {Name: "home", StorageMiB: 1, KeepDays: -1},
			"HTTPS address":      {Name: "home", StorageMiB: 1, URL: "http://office.test"},
			"h9":                 {Name: "home", StorageMiB: 1, Host: "h9"},
			"cannot be kept":     {Name: "home", StorageMiB: 1, Dir: "/no/such/disk"},
		} {
			_, err := h.Invite(t.Context(), in)
			wantError(t, err, text)
		}
		if sites := h.List(h.DB.Stale()); len(sites) > 0 {
			t.Errorf("a refused invitation has left %+v", sites)
		}

		own, err := h.Invite(t.Context(), Settings{Name: "home", StorageMiB: 1})
		require.NoError(t, err)
		_, err = h.Add(t.Context(), Settings{Name: "self", Token: own.Token})
		wantError(t, err, "issued the token itself")
		_, err = h.Set(t.Context(), Settings{Name: "home", Rate: new(int64(1e6))})
		wantError(t, err, "chosen by the site that sends")
	})
}
