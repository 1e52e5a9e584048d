package clustertest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
)

// A host of schema 9 keeps taking ordinary guests under today's servers, and gets no guest whose hardware it would ignore.
func TestHostOfSchema9(t *testing.T) {
	c := Start(t, 1, 0)
	server := c.Servers[0]
	host := c.Agent("a1", "--join", server.Address, "--token", c.Token("agent"), "--zone", "a")
	today := host.bin
	host.bin = released(t, "25cf248")
	host.Up()
	c.Agents = append(c.Agents, host)
	c.Wait("the old host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	ordinary := c.launch()

	compatible := []string{"ImageId", c.image(server), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "mica:hardware", "TagSpecification.1.Tag.1.Value", "compatible"}
	if _, f := server.Call(t.Context(), "RunInstances", compatible...); f == nil || f.Code != "Unsupported" || !strings.Contains(f.Text, "compatible") {
		t.Fatalf("a launch with compatible hardware on the old host: %v", f)
	}

	host.Stop()
	host.bin = today
	host.Up()
	var body string
	c.Wait("the upgraded host to take the launch", func(*cluster.Overview) bool {
		var f *Failure
		body, f = server.Call(t.Context(), "RunInstances", compatible...)
		return f == nil
	})
	c.running(instances(t, body)[0])
	c.running(ordinary)
	if out := server.MustCLI("explain", "instance", ordinary); strings.Contains(out, "Boot 2 ") {
		t.Errorf("the upgrade restarted a guest: %s", out)
	}
}
