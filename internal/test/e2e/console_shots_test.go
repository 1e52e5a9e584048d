package e2e

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleShots opens the console's pages, takes pictures of them, and logs how long the first view takes.
// `make console-shots` keeps the pictures.
func TestConsoleShots(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	dir := cmp.Or(os.Getenv("MICA_SHOTS"), t.TempDir())
	require.NoError(t, os.MkdirAll(dir, 0o755))
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "8", "--sim-vcpus", "4096", "--sim-memory", "2048G"}})
	b := m.Browser()
	settle := time.Second
	shoot := func(name, path string) {
		if path != "" {
			b.Do(chromedp.Navigate(b.At(path)), chromedp.Sleep(settle))
		}
		for _, size := range []struct{ w, h int }{{1440, 900}, {390, 844}} {
			for _, dark := range []bool{false, true} {
				b.Shot(filepath.Join(dir, fmt.Sprintf("%s-%d-%v.png", name, size.w, map[bool]string{false: "light", true: "dark"}[dark])), size.w, size.h, dark)
			}
		}
	}
	b.Sees("Sign in")
	shoot("signin", "")
	b.SignIn()
	shoot("empty", "/")
	shoot("launch-empty", "/launch")
	ami := m.ImportTiny()
	m.MustAWS(nil, "ec2", "create-key-pair", "--key-name", "me")
	name := func(n string) string { return "ResourceType=instance,Tags=[{Key=Name,Value=" + n + "}]" }
	var ids []string
	for _, n := range []string{"git", "wiki", "db-1", "db-2", "名前のとても長いインスタンス-with-a-name-that-goes-on-and-on-and-on-for-ever-and-a-day"} {
		ids = append(ids, m.Run("--image-id", ami, "--instance-type", "t3.micro", "--key-name", "me", "--tag-specifications", name(n)))
	}
	m.MustAWS(nil, "ec2", "run-instances", "--image-id", ami, "--instance-type", "t3.nano", "--count", "40", "--tag-specifications", name("web"))
	m.MustAWS(nil, "ec2", "stop-instances", "--instance-ids", ids[3])
	m.WaitState(ids[3], "stopped")
	shoot("home", "/")
	shoot("instances", "/instances")
	shoot("instance", "/instances/"+ids[0])
	shoot("launch", "/launch")
	m.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	m.elastic(ami)
	for _, page := range []string{"scaling", "scaling/" + Region + "/web", "monitoring", "monitoring/jobs", "find?q=web", "hosts", "network", "network/reach", "network/rules", "network/subnets", "network/addresses", "storage", "images", "access", "account", "account/quotas", "account/sessions", "learn", "learn/lose-a-host"} {
		shoot(strings.NewReplacer("/", "-", "?q=", "-").Replace(page), "/"+page)
	}

	large := strings.TrimSpace(m.query("Subnet.SubnetId", "ec2", "create-subnet", "--cidr-block", "172.31.128.0/18", "--vpc-id", strings.TrimSpace(m.query("Vpcs[0].VpcId", "ec2", "describe-vpcs"))))
	for n := range 20 {
		m.must("RunInstances", "ImageId", ami, "InstanceType", "t3.nano", "MinCount", "500", "MaxCount", "500", "SubnetId", large,
			"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", fmt.Sprint("worker-", n))
	}
	testkit.Wait(t, 5*time.Minute, "all to run", func() bool {
		return !strings.Contains(string(m.must("DescribeInstances", "Filter.1.Name", "instance-state-name", "Filter.1.Value.1", "pending")), "<instanceId>")
	})
	b.Do(chromedp.EmulateViewport(1440, 900))
	for range 5 {
		var rows, all, bytes float64
		b.Do(chromedp.Navigate("about:blank"), network.ClearBrowserCache(), chromedp.Navigate(b.At("/instances")),
			chromedp.Poll(`document.querySelector("tbody tr") && performance.now()`, &rows, chromedp.WithPollingMutation()),
			chromedp.Evaluate(`performance.getEntries().filter(e => !e.name.includes("/api/") && !e.name.includes("/operator/")).reduce((n, e) => n + (e.encodedBodySize ?? 0), 0)`, &bytes),
			chromedp.Poll(`/10,\d+ match/.test(document.querySelector("[role=status]").textContent) && performance.now()`, &all, chromedp.WithPollingTimeout(0)))
		t.Logf("10,000 instances: the first rows after %.0f ms, all after %.0f ms; %.0f KB of pages", rows, all, bytes/1000)
	}
	settle = 12 * time.Second
	for _, page := range []string{"", "instances", "network", "storage"} {
		shoot("full-"+page, "/"+page)
	}
	for _, s := range b.Trouble {
		t.Error(s)
	}
}
