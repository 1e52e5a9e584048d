package agent

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestFileServerNeedsATicketFromItsLease(t *testing.T) {
	folder := guardian.Folder(t.TempDir())
	f, state := &fileSystems{a: &Agent{cfg: Config{Guardian: folder}}}, &fileState{guarded: true}
	assigned := &agentpb.FileServer{Guarded: true, Ticket: 1}
	expect := func(want error, when string) {
		t.Helper()
		if err := f.mayStart(assigned, state); !errors.Is(err, want) {
			t.Fatalf("%s: got %v, want %v", when, err, want)
		}
	}
	expect(guardian.ErrNoLease, "without a lease")

	until := guardian.Now() + time.Hour
	require.NoError(t, folder.Extend(until))
	require.NoError(t, os.WriteFile(string(folder)+"/alive", fmt.Append(nil, int64(until)), 0o600))
	expect(boot.ErrNotYet, "with a saved ticket")

	assigned.Ticket = state.ticket
	require.NoError(t, folder.Extend(until+time.Hour))
	if expect(nil, "with its ticket"); state.expires != until {
		t.Fatal("the ticket outlasts the lease in which it was issued")
	}

	state.expires = guardian.Now()
	expect(boot.ErrNotYet, "in a later lease")
}
