package clustertest

import (
	"encoding/pem"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

// forged creates a certificate as someone with a copy of the CA's key could.
func forged(t *testing.T, ca *pki.Authority, role pki.Role, id string) *pki.Member {
	t.Helper()
	m, err := pki.Join(t.TempDir(), func(csr []byte) (leaf, root []byte, err error) {
		leaf, err = ca.Sign(csr, pki.Identity{Role: role, ID: id}, time.Hour)
		block, _ := pem.Decode(ca.PEM())
		return leaf, block.Bytes, err
	})
	require.NoError(t, err)
	return m
}

// status requests a server's status on its cluster port, as member m.
func (p *Process) status(m *pki.Member) error {
	client := &http.Client{Timeout: patience, Transport: &http.Transport{
		TLSClientConfig: m.ClientConfig(join.ProtoHTTP, func(pki.Identity) error { return nil }), DisableKeepAlives: true,
	}}
	resp, err := client.Get("https://" + p.Address + "/v1/peer/status")
	if err == nil {
		resp.Body.Close()
	}
	return err
}

// TestTheAuthoritysWordIsNotEnough checks that the CA's key, which a removed server still has, is not enough to connect
// as a new or an existing member.
func TestTheAuthoritysWordIsNotEnough(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	s, other, host := c.Servers[0], c.Servers[1], c.Agents[0]
	ca, err := s.ca(t)
	require.NoError(t, err)
	own, err := pki.OpenMember(filepath.Join(other.Data(), "pki"))
	require.NoError(t, err)
	if err := s.status(own); err != nil {
		t.Errorf("a server that is listed: %v", err)
	}
	for what, m := range map[string]*pki.Member{
		"a new server":       forged(t, ca, pki.RoleServer, ids.New(ids.Server)),
		"the other server":   forged(t, ca, pki.RoleServer, other.ID()),
		"a new host":         forged(t, ca, pki.RoleHost, ids.New(ids.Host)),
		"the host, again":    forged(t, ca, pki.RoleHost, host.ID()),
		"a server as a host": forged(t, ca, pki.RoleHost, other.ID()),
	} {
		for _, to := range c.Servers {
			if err := to.status(m); !pki.Refused(err) {
				t.Errorf("%s at %s: %v", what, to.Name, err)
			}
		}
	}
	if log := s.LogTail(1 << 20); !strings.Contains(log, "mica cluster authority replace") {
		t.Error("the operator does not hear of it")
	}
	// The real members keep working. Before any server has loaded its state, they are recognized from each server's
	// saved member list.
	for _, p := range append(c.Servers[:3:3], host) {
		p.Kill()
	}
	for _, p := range append(c.Servers[:3:3], host) {
		p.Up()
	}
	c.Wait("all to be back", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 1 })
}
