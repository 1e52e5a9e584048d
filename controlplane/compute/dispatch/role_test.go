package dispatch

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// A host gets the credentials of the guests that run on it, and of no others, whatever it says.
func TestCredentialsAreTheHostsOwnGuests(t *testing.T) {
	const hostB = "host-0000000000000000b"
	db, who := store.NewMemory(), hostA
	world(t, db)
	change := func(fn func(*model.Instance)) {
		update(t, db, func(tx *store.Tx) error {
			i := *store.Instances.Get(tx, instance)
			fn(&i)
			return store.Instances.Put(tx, &i)
		})
	}
	s := &Server{DB: db, Log: slog.New(slog.DiscardHandler), Lease: time.Minute,
		HostOf: func(context.Context) (string, bool) { return who, true },
		IssueRoleCredentials: func(_ *store.Tx, i *model.Instance) (*agentpb.RoleCredentials, error) {
			return &agentpb.RoleCredentials{Role: "deploy", AccessKey: "ASIA" + i.ID}, nil
		}}
	c := dial(t, s)
	ask := func(says, instance string) (*agentpb.RoleCredentials, codes.Code) {
		got, err := c.Credentials(t.Context(), &agentpb.CredentialsRequest{HostId: says, InstanceId: instance})
		return got, status.Code(err)
	}
	if _, code := ask(hostA, instance); code != codes.PermissionDenied {
		t.Errorf("an instance without a profile: %v", code)
	}
	change(func(i *model.Instance) { i.Profile = model.ProfileAssociation{ID: "iip-assoc-1", Profile: "AIPA1"} })
	if got, code := ask(hostA, instance); code != codes.OK || got.AccessKey != "ASIA"+instance {
		t.Errorf("its own guest: %v, %v", got, code)
	}
	who = hostB
	for _, says := range []string{hostA, hostB, ""} {
		if got, code := ask(says, instance); code != codes.PermissionDenied {
			t.Errorf("another host that says it is %q: %v, %v", says, got, code)
		}
	}
	who = hostA
	if _, code := ask(hostA, "i-00000000000000009"); code != codes.PermissionDenied {
		t.Errorf("an instance that is not there: %v", code)
	}
	update(t, db, func(tx *store.Tx) error {
		b := *store.Boots.Get(tx, model.BootID(instance, store.Instances.Get(tx, instance).Epoch))
		b.Phase = model.PhaseReleased
		return store.Boots.Put(tx, &b)
	})
	if _, code := ask(hostA, instance); code != codes.PermissionDenied {
		t.Errorf("a guest that is gone: %v", code)
	}
}
