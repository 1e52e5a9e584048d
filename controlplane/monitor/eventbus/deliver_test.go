package eventbus

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

// work does one round of what Run does, and waits for the deliveries.
func (b *Bus) work(ctx context.Context) {
	b.process(ctx)
	b.startDeliveries(ctx)
	b.dispatch.running.Wait()
}

// A target that never answers holds its own share, and neither another target of the account nor another account waits.
func TestSilentTargetsDelayOnlyThemselves(t *testing.T) {
	var silent, answered atomic.Int64
	release := make(chan struct{})
	web := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/silent") {
			silent.Add(1)
			<-release
			return
		}
		answered.Add(1)
	}))
	defer web.Close()
	defer close(release)

	db := Wrap(store.NewMemory())
	post := func(account, path string, n int) {
		put(t, db, func(tx *store.Tx) (err error) {
			for range n {
				err = errors.Join(err, Post(tx, model.Owned{Account: account}, webhookARN+web.URL+path, []byte("{}")))
			}
			return err
		})
	}
	post("1", "/silent", 130)
	for n := range 20 {
		post("2", fmt.Sprint("/silent", n), 10)
	}
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		targets := &Targets{Reach: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}
		b := &Bus{DB: db, Targets: targets, Log: slog.New(slog.DiscardHandler), Every: time.Hour}
		reconcile.Runner{DB: db, Log: b.Log}.Run(ctx, b.Loops()...)
	}()
	defer func() {
		stop()
		<-stopped
	}()

	testkit.Wait(t, patience, "the silent targets to fill their shares", func() bool { return silent.Load() == perQueue+perAccount })
	post("1", "/", 30)
	post("3", "/", 30)
	testkit.Wait(t, patience, "the other deliveries", func() bool { return answered.Load() == 60 })
	if n := silent.Load(); n != perQueue+perAccount {
		t.Errorf("the silent targets got %d requests, want %d", n, perQueue+perAccount)
	}
}

func TestBacklogIsLimitedInBytes(t *testing.T) {
	db := store.NewMemory()
	put(t, db, func(tx *store.Tx) error {
		for range maxUnsentBytes >> 18 {
			if err := Post(tx, owned, "target", make([]byte, 256<<10)); err != nil {
				return err
			}
		}
		if err := Post(tx, owned, "target", nil); !errors.Is(err, ErrBacklog) {
			t.Errorf("after %d MiB: %v", maxUnsentBytes>>20, err)
		}
		return Post(tx, model.Owned{Account: "another"}, "target", nil)
	})
}

func TestUnaskedMailIsLimited(t *testing.T) {
	targets, held := new(Targets), 0
	for range unaskedPerDay + 10 {
		if errors.Is(targets.toMailbox(t.Context(), "1", "a@example.org", `{"Unasked":true}`), errUnasked) {
			held++
		}
	}
	ofOperator := targets.toMailbox(t.Context(), "1", "a@example.org", `{}`)
	ofAnother := targets.toMailbox(t.Context(), "2", "a@example.org", `{"Unasked":true}`)
	if held != 10 || errors.Is(ofOperator, errUnasked) || errors.Is(ofAnother, errUnasked) {
		t.Errorf("%d mails were held back, want 10; the operator's: %v; another account's: %v", held, ofOperator, ofAnother)
	}
}

func TestTopicPolicyDeniesServices(t *testing.T) {
	const topic = "arn:aws:sns:r:111111111111:t"
	db := store.NewMemory()
	put(t, db, func(tx *store.Tx) error {
		deny := `{"Statement":{"Effect":"Deny","Principal":"*","Action":"sns:Publish","Resource":"*",
			"Condition":{"ArnNotLike":{"aws:SourceArn":"arn:aws:cloudwatch:*:111111111111:alarm:good"}}}}`
		err := store.Topics.Put(tx, &model.Topic{ID: topic, Owned: owned, Attributes: map[string]string{"Policy": deny}})
		for name, want := range map[string]error{"good": nil, "bad": ErrDenied} {
			from := Sender{Service: "cloudwatch", Source: "arn:aws:cloudwatch:r:111111111111:alarm:" + name}
			if _, got := Publish(tx, owned, Message{TopicARN: topic, From: from}, nil); got != want {
				t.Errorf("the alarm %s: %v, want %v", name, got, want)
			}
		}
		return err
	})
}
