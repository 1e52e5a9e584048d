package clustertest

import (
	"strings"
	"testing"
)

// TestMachinesSayWhatTheyAre checks that a command that finds no server reports the machine's role, and that a
// cluster's host refuses to start a second cloud.
func TestMachinesSayWhatTheyAre(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	server, host := c.Servers[0], c.Agents[0]
	says := func(p *Process, want []string, args ...string) {
		t.Helper()
		_, err := p.CLI(args...)
		for _, w := range want {
			if err == nil || !strings.Contains(err.Error(), w) {
				t.Errorf("%v on %s does not say %q: %v", args, p.Name, w, err)
			}
		}
	}
	aHost := []string{"a host of a cluster", host.Data(), server.Address}
	says(host, aHost, "cluster", "status")
	says(host, aHost, "console", "web")
	host.Stop()
	says(host, aHost, "up", "--hypervisor", "sim", "--listen", "", "--listen-http", "")
	server.Stop()
	says(server, []string{"is a cluster server", server.Data(), "`mica server`"}, "cluster", "status")
	says(c.Server("none"), []string{"no cloud in", "`mica up`"}, "cluster", "status")
}
