package serverlink

import (
	"encoding/pem"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestWhomAHostListensTo checks that a host rejects removed members, and servers whose key differs from the cluster's
// record. This knowledge survives a restart of the agent.
func TestWhomAHostListensTo(t *testing.T) {
	ca, err := pki.Open(t.TempDir())
	require.NoError(t, err)
	dir := t.TempDir()
	_, err = pki.Join(dir, func(csr []byte) (leaf, root []byte, err error) {
		leaf, err = ca.Sign(csr, pki.Identity{Role: pki.RoleHost, ID: "host-1"}, time.Hour)
		block, _ := pem.Decode(ca.PEM())
		return leaf, block.Bytes, err
	})
	if err == nil {
		err = (&Link{dir: dir}).save()
	}
	require.NoError(t, err)
	log := slog.New(slog.DiscardHandler)
	u, err := Open(dir, log)
	require.NoError(t, err)
	servers := []*agentpb.Server{{Id: "server-1", Address: "a:1", Keys: []string{"k"}}, {Id: "server-2", Address: "b:1"}}
	u.UpdateServers(&agentpb.Servers{Servers: servers, Removed: []string{"server-3", "host-3"}, Authorities: []string{ca.Digest()}})
	u.UpdateServers(&agentpb.Servers{Servers: servers}) // a follower that says who leads
	if u, err = Open(dir, log); err != nil {
		t.Fatal(err)
	}
	for who, ok := range map[pki.Identity]bool{
		{Role: pki.RoleServer, ID: "server-1", Key: "k"}: true, {Role: pki.RoleServer, ID: "server-1", Key: "forged"}: false,
		{Role: pki.RoleServer, ID: "server-2", Key: "any"}: true, {Role: pki.RoleServer, ID: "server-new", Key: "any"}: true,
		{Role: pki.RoleServer, ID: "server-3", Key: "k"}: false, {Role: pki.RoleHost, ID: "host-3", Key: "k"}: false, {Role: pki.RoleHost, ID: "host-2", Key: "k"}: true,
	} {
		if err := u.Accept(who); (err == nil) != ok || (who.ID == "host-3" && !errors.Is(err, ErrRemoved)) {
			t.Errorf("%v with the key %q: %v", who, who.Key, err)
		}
	}
	require.NoError(t, ForgetMembers(dir))
	if err := u.Accept(pki.Identity{Role: pki.RoleServer, ID: "server-1", Key: "new"}); err != nil {
		t.Errorf("the operator's word: %v", err)
	}
	if !u.KnowsCA(ca.Digest()) || u.KnowsCA("another") {
		t.Error("which cluster it is in is not known")
	}
}
