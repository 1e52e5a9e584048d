package clustertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
)

// TestALostAuthorityIsNotReplaced checks that a cluster's server whose pki directory or CA was removed does not start
// until it has the other servers' CA. A single server gets a new CA when it is recovered as the only member.
func TestALostAuthorityIsNotReplaced(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	s, other := c.Servers[1], c.Servers[0]
	id := s.ID()
	own := filepath.Join(s.Data(), "pki")
	refuses := func(files ...string) {
		t.Helper()
		s.Stop()
		for _, f := range files {
			require.NoError(t, os.RemoveAll(filepath.Join(own, f)))
		}
		s.Up()
		s.Ended()
		s.Says("certificate authority (CA) is missing from "+own, "copy ca.pem and ca.key into it from another server", "mica cluster recover")
	}
	comesBack := func() {
		t.Helper()
		for _, f := range []string{"ca.pem", "ca.key"} {
			b, err := os.ReadFile(filepath.Join(other.Data(), "pki", f))
			if err == nil {
				err = os.WriteFile(filepath.Join(own, f), b, 0o600)
			}
			require.NoError(t, err)
		}
		s.Up()
		s.Ready()
		c.Settled()
		if s.ID() != id {
			t.Errorf("%s came back as %s", id, s.ID())
		}
	}
	refuses("ca.pem", "ca.key")
	comesBack()
	refuses(".") // the whole directory with the server's key, so it is indistinguishable from anyone with the CA's key
	other.MustCLI("cluster", "forget-key", id)
	comesBack()
	s.Says("mica cluster forget-key " + id)

	for _, o := range c.Servers {
		if o != s {
			o.Stop()
		}
	}
	refuses("ca.pem", "ca.key")
	s.MustCLI("cluster", "recover", "--yes", "--cluster-listen", s.Address)
	s.Up()
	s.Ready()
	c.Servers = []*Process{s}
	c.Wait("it to lead alone", func(o *cluster.Overview) bool { return o.Voters == 1 && o.Answer == 1 })
}
