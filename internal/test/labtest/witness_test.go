package labtest

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client"
	servers "github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// twoHosts is a lab of two hosts and a witness, with a client that knows only the cluster's API address.
type twoHosts struct {
	*cluster
	t       *testing.T
	address string
	client  *client.Client
	keys    []string // the key pairs that were acknowledged
}

// TestTwoHostsAndAWitness loses each of the three machines in turn, while a client uses one endpoint.
func TestTwoHostsAndAWitness(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := &twoHosts{cluster: new(cluster), t: t}
	t.Cleanup(func() { require.NoError(t, c.end()) })
	c.logsOf(t)
	require.NoError(t, c.raiseEmpty(t, 2, time.Minute, func(s *lab.Spec) {
		s.Servers, s.Witness, s.Shared, s.DiskMiB = 1, true, false, 0

		// Only h2 needs no second listener for the address, and only the witness has the port 8022 free.
		s.NodeFlags = map[string][]string{"h1": {"--serial-console-listen", ":8022"}, "h2": {"--serial-console-listen", ":8022", "--listen", ":8443"}}
	}))
	c.whole(t)
	c.setAddress()
	c.checkRestores()

	for _, node := range c.servers() {
		t.Log("killing the server on", node)
		c.moveAddressTo(node)
		require.NoError(t, c.Hold(node, "server"))
		require.NoError(t, c.Kill(node, "server"))
		c.worksWithout(node)
		require.NoError(t, c.Release(node, "server"))
		c.whole(t)

		// The client still reaches this node, and the other servers cannot see whether it has the address.
		t.Log("cutting off", node)
		c.moveAddressTo(node)
		require.NoError(t, c.Partition([]string{node}, c.except(node), false))
		c.worksWithout(node)
		require.NoError(t, c.Heal())
		c.whole(t)
	}

	t.Log("losing both other machines, and recovering on h2")
	require.NoError(t, c.PowerOff(t.Context(), "h1"))
	require.NoError(t, c.PowerOff(t.Context(), "s1"))
	testkit.Wait(t, deadline, "h2 to give up the address", func() bool { return !c.has("h2") })
	c.must("h2", "cluster", "recover", "--yes")
	c.write()

	c.must("h2", "cluster", "address", "unset")
	testkit.Wait(t, deadline, "the address to be removed", func() bool { return !c.has("h2") })
}

func (c *twoHosts) must(node string, args ...string) string {
	c.t.Helper()
	out, err := c.Mica(c.t.Context(), node, args...)
	require.NoError(c.t, err)
	return out
}

func (c *twoHosts) except(node string) []string {
	return slices.DeleteFunc(c.servers(), func(s string) bool { return s == node })
}

// setAddress tries some bad addresses, sets a good one, and creates the client from an exported profile.
func (c *twoHosts) setAddress() {
	t, network := c.t, c.Spec.Underlay().Addr()
	for address, why := range map[string]string{
		network.Next().String():              "already used by the machine with the MAC address", // the lab's gateway
		c.Spec.Nodes()[1].Address.String():   "is the address of the server h2",
		c.Spec.Pool().Addr().Next().String(): "pool of the instances' public addresses",
		network.String():                     "first or last address",
	} {
		if _, err := c.Mica(t.Context(), "h2", "cluster", "address", "set", address); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("setting %s: %v; want an error with %q", address, err, why)
		}
	}

	c.address = network.Next().Next().String()
	if out := c.must("h1", "cluster", "address", "set", c.address+":8022"); !strings.HasPrefix(out, "s1 ") {
		t.Errorf("only the witness can hold the address, but the command printed %q", out)
	}
	if out := c.must("s1", "cluster", "address", "set", c.address); strings.HasPrefix(out, "s1 ") {
		t.Errorf("the hosts can hold the address, but the command printed %q", out)
	}

	endpoint, trust := readProfile(t, c.must("s1", "aws-config", "--export"))
	if want := "https://" + c.address + ":8443"; endpoint != want {
		t.Fatalf("the profile's endpoint is %s, want %s", endpoint, want)
	}
	web := &http.Client{Transport: &http.Transport{TLSClientConfig: trust, DisableKeepAlives: true}}
	c.client = harness.Client(web, endpoint, region, accessKey, secretKey)
	c.write()
	c.checkSignInLink(web, endpoint)
}

func readProfile(t *testing.T, exported string) (endpoint string, trust *tls.Config) {
	var profile struct{ Endpoint, CA string }
	require.NoError(t, json.Unmarshal([]byte(exported), &profile))
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(profile.CA))
	return profile.Endpoint, &tls.Config{RootCAs: roots}
}

// checkSignInLink follows a link from a server that does not hold the address. The link works once.
func (c *twoHosts) checkSignInLink(web *http.Client, endpoint string) {
	code, ok := strings.CutPrefix(strings.TrimSpace(c.must("s1", "console-login")), endpoint+"/#code=")
	if !ok {
		c.t.Fatalf("the link is %s", code)
	}

	for _, want := range []int{http.StatusOK, http.StatusForbidden} {
		r, err := http.NewRequestWithContext(c.t.Context(), "POST", endpoint+"/console/session", strings.NewReader(`{"link": "`+code+`"}`))
		require.NoError(c.t, err)
		r.Header.Set("X-Mica-Console", "1")
		resp, err := web.Do(r)
		require.NoError(c.t, err)
		resp.Body.Close()
		if resp.StatusCode != want {
			c.t.Errorf("signing in: got %s, want %d", resp.Status, want)
		}
	}
}

// checkRestores restores a backup into two directories, which it never starts. Only the real restore keeps the address.
func (c *twoHosts) checkRestores() {
	place := filepath.Join(c.tmp, "backup")
	require.NoError(c.t, os.Mkdir(place, 0o755))
	c.must("h1", "backup", "on", place)
	c.must("h1", "backup", "now")
	key := strings.TrimSpace(c.must("h1", "backup", "key"))

	for _, trial := range []bool{true, false} {
		dir := filepath.Join(c.tmp, fmt.Sprint("restored-", trial))
		c.must("s1", "backup", "restore", place, "--key", key, "--data-dir", dir, fmt.Sprint("--trial=", trial))
		keys, err := seal.Load(dir + ".key")
		require.NoError(c.t, err)
		state, err := consensus.ReadState(filepath.Join(dir, "raft"), keys)
		require.NoError(c.t, err)
		if address := servers.APIAddress(state); address.IsValid() == trial {
			c.t.Errorf("after a restore with --trial=%t, the API address is %v", trial, address)
		}
	}
}

// has reports whether a node's kernel has the address.
func (c *twoHosts) has(node string) bool {
	c.t.Helper()
	cmd, err := c.Command(c.t.Context(), node, "ip", "-4", "address")
	require.NoError(c.t, err)
	out, err := cmd.Output()
	require.NoError(c.t, err)
	return strings.Contains(string(out), " "+c.address+"/")
}

// moveAddressTo restarts the other host's server until a host has the address. The witness never gets it.
func (c *twoHosts) moveAddressTo(node string) {
	if node == "s1" {
		return
	}
	other := map[string]string{"h1": "h2", "h2": "h1"}[node]
	testkit.Wait(c.t, deadline, node+" to have the address", func() bool {
		if c.has(other) {
			require.NoError(c.t, c.Restart(c.t.Context(), other, "server"))
			c.whole(c.t)
		}
		return c.has(node)
	})
}

// worksWithout waits until the client works, and a surviving host both leads and is the only node with the address.
func (c *twoHosts) worksWithout(lost string) {
	c.t.Helper()
	began := time.Now()
	c.write()
	c.t.Logf("the client could write after %v", time.Since(began).Round(100*time.Millisecond))

	testkit.Wait(c.t, deadline, "a surviving host to lead and to have the address", func() bool {
		holders := slices.DeleteFunc(c.servers(), func(node string) bool { return !c.has(node) })
		if slices.Contains(holders, "s1") || (len(holders) > 1 && c.has(holders[0])) { // the first may have let go meanwhile
			c.t.Fatalf("the address is on %v", holders)
		}

		var o servers.Overview
		out, _ := c.Mica(c.t.Context(), c.except(lost)[0], "cluster", "status", "--json") // it fails during an election
		hostLeads := json.Unmarshal([]byte(out), &o) == nil && slices.ContainsFunc(o.Servers, func(s servers.Seen) bool { return s.Leader && !s.Witness })
		return hostLeads && o.Answer == 2 && len(holders) == 1 && holders[0] != lost
	})
	c.write()
}

// write creates a key pair through the cluster's address, and checks that the earlier key pairs still exist.
func (c *twoHosts) write() {
	c.t.Helper()
	call := func(action string, params ...string) (string, error) {
		ctx, cancel := context.WithTimeout(c.t.Context(), 2*time.Second)
		defer cancel()
		return harness.Call(ctx, c.client, action, params...)
	}

	name, listed := fmt.Sprintf("key-%03d", len(c.keys)), ""
	testkit.Wait(c.t, deadline, "the API address to work", func() bool {
		_, err := call("CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
		if err == nil || harness.Code(err) == "InvalidKeyPair.Duplicate" {
			listed, err = call("DescribeKeyPairs")
		}
		return err == nil
	})

	c.keys = append(c.keys, name)
	for _, key := range c.keys {
		if !strings.Contains(listed, key) {
			c.t.Fatalf("the acknowledged key pair %s is missing", key)
		}
	}
}
