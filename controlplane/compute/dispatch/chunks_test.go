package dispatch

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestLargeSetsComeInParts: a host receives its whole set even if it exceeds the message size limit. Hosts of earlier
// versions still get one message.
func TestLargeSetsComeInParts(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	const more = 40
	for n := range more { // instances with the largest tags and user data, as the first one's
		update(t, db, func(tx *store.Tx) error {
			i, b := *store.Instances.Get(tx, instance), *store.Boots.Get(tx, model.BootID(instance, 1))
			i.ID, i.Interfaces, i.RootVolume = fmt.Sprintf("i-%017d", 100+n), nil, ""
			i.UserData, i.Tags = make([]byte, 16<<10), model.Tags{}
			for k := range 50 {
				i.Tags[fmt.Sprint(k)] = strings.Repeat("😀", 384)
			}
			b.ID, b.Instance = model.BootID(i.ID, 1), i.ID
			if err := store.Boots.Put(tx, &b); err != nil {
				return err
			}
			return store.Instances.Put(tx, &i)
		})
	}
	s := &Server{DB: db, Log: slog.New(slog.DiscardHandler), Name: "s", Lease: time.Minute}
	conn := dial(t, s) // accepts messages of 4 MiB, gRPC's default
	stream := openAs(t, conn, &agentpb.Hello{HostId: hostA, Name: "a", Region: owner.Region, Zone: "eu-central-1a", Arch: "x86_64", Vcpus: 4, MemoryMib: 4096, Parts: true})
	got, parts := map[string]bool{}, 0
	for last := false; !last; parts++ {
		u := recv(t, stream).GetUpdate()
		if !u.GetComplete() || u.Seq != 1 || !proto.Equal(u.History, s.history(db.Stale())) {
			t.Fatalf("part %d is of update %d, complete %v, %v", parts, u.GetSeq(), u.GetComplete(), u.GetHistory())
		}
		for _, item := range u.Put {
			got[item.Key] = true
		}
		last = !u.More
	}
	if want := Assignments(db.Stale(), hostA); len(got) != len(want) || len(want) < more || parts < 2 {
		t.Errorf("%d items in %d parts, want %d", len(got), parts, len(want))
	}
	whole := &agentpb.Update{Complete: true, Seq: 1}
	for _, item := range Assignments(db.Stale(), hostA) {
		whole.Put = append(whole.Put, item)
	}
	var sent sentUpdates
	if err := sendUpdate(&sent, whole, false); err != nil || len(sent.all) != 1 || !proto.Equal(sent.all[0], whole) {
		t.Errorf("a host that takes no parts gets %d messages, %v", len(sent.all), err)
	}
}

// sentUpdates is a stream that keeps what it is sent.
type sentUpdates struct {
	agentpb.Control_SessionServer
	all []*agentpb.Update
}

func (s *sentUpdates) Send(m *agentpb.ToAgent) error {
	s.all = append(s.all, m.GetUpdate())
	return nil
}
