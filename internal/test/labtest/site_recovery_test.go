package labtest

import (
	"cmp"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	sites "github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func says(t *testing.T, out string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(out) {
			t.Errorf("want %q in:\n%s", pattern, out)
		}
	}
}

// followGuide runs the first commands of the manual's guide. It returns the output of the last, and the argument for --key.
func followGuide(t *testing.T, home, office *cluster) (last, key string) {
	text, err := os.ReadFile("../../../docs/how-to/second-site.md")
	require.NoError(t, err)
	block := regexp.MustCompile("(?s)```sh[^\n]*\n(.*?)```").FindSubmatch(text)[1]
	lines := slices.Collect(strings.Lines(string(block)))
	if len(lines) > 6 {
		t.Errorf("the guide needs %d commands", len(lines))
	}

	files := map[string]string{"/mnt/backup/mica": home.backupPlace()}
	for _, line := range lines {
		command, where, _ := strings.Cut(line, "# ")
		command, file, saves := strings.Cut(command, "> ")
		args, c := strings.Fields(command)[1:], home
		if strings.HasPrefix(where, "office") {
			c = office
		}
		for n, arg := range args {
			args[n] = cmp.Or(files[arg], arg)
		}

		if saves {
			files["@"+strings.TrimSpace(file)] = c.save(t, args...)
		} else {
			last = c.run(t, args...)
		}
	}
	return last, files["@home.key"]
}

func withDNS(s *lab.Spec) { s.Flags = append(s.Flags, "--listen-dns", ":"+dnsPort) }

// reserveName gives an instance of the other site an address and a name here, before it is recovered.
func (c *cluster) reserveName(t *testing.T, instance string) {
	t.Helper()
	reserved := member(c.ask(t, "AllocateAddress", "TagSpecification.1.ResourceType", "elastic-ip",
		"TagSpecification.1.Tag.1.Key", model.TagRecoveryFor, "TagSpecification.1.Tag.1.Value", instance), "publicIp")

	zone := c.route53(t, "HostedZone.Id", "create-hosted-zone", "--name", sitesZone, "--caller-reference", "zone")
	record := fmt.Sprintf(`{"Name": "%s.%s", "Type": "A", "TTL": 10, "ResourceRecords": [{"Value": %q}]}`, instance, sitesZone, reserved)
	c.route53(t, "ChangeInfo.Id", "change-resource-record-sets", "--hosted-zone-id", zone,
		"--change-batch", `{"Changes": [{"Action": "CREATE", "ResourceRecordSet": `+record+`}]}`)
}

// TestSecondSite loses a site behind NAT, runs its guests at the other site, and moves them to a rebuilt first site.
//
//testrun:takes 6m
//testrun:covers controlplane/site cmd/mica/cli/site imagestore/sitestore internal/sitecopy
func TestSecondSite(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	testkit.NeedProgram(t, "unbound-host")
	home, office := site(t, 1), site(t, 2, withDNS)
	require.NoError(t, home.LinkTo(office.Lab))
	home.openShop(t, "db", "web")
	books := home.tradeAll(t, 8, "db", "web")
	says(t, home.run(t, "status"), "If this whole site burns now, everything is lost")

	drill, key := followGuide(t, home, office)
	says(t, drill, `db\s+passed`, `web\s+passed`, "The drill has passed")
	if left := office.ask(t, "DescribeInstances"); member(left, "instanceId") != "" {
		t.Errorf("the drill has left an instance: %s", left)
	}
	home.run(t, "site", "copy", "office")
	says(t, home.run(t, "status"), "burns now, office can recover 2 instances", "Last drill: passed")
	backupKey := home.save(t, "backup", "key")

	// The recovered guests must load their disks from another host.
	holder := runJSON[sites.Status](t, office, "site", "show", "home").Keeps.Host
	says(t, office.run(t, "status", holder), "site store home: lost")
	office.run(t, "host", "cordon", holder)

	office.reserveName(t, "web")

	home.burn(t)
	says(t, office.run(t, "site", "recover", "home", "--key", key, "--yes"), `db\s+running`, `web\s+running`, "its public address")
	office.audit(t, books)
	web := office.named(t, "web")
	if found := newResolver(t, office.addressOf(t, "s1"))("web"); found != web.Address {
		t.Errorf("web has the address %s, but a client finds %s", web.Address, found)
	}
	if got := web.must(t, "wget -q -O - http://"+shopAddresses["db"]); got != office.named(t, "db").ID {
		t.Errorf("the database answers as %q", got)
	}
	if conn, err := net.DialTimeout("tcp", web.Address+":7", 2*time.Second); err == nil {
		conn.Close()
		t.Error("the recovered security group admits the port 7")
	}
	says(t, office.run(t, "site", "recover", "home", "--key", key, "--yes"), `db\s+already here`)

	// The rebuilt site knows nothing. The guests write after the first round of the move has begun.
	rebuilt := site(t, 1)
	require.NoError(t, rebuilt.LinkTo(office.Lab))
	token := office.save(t, "site", "invite", "home")
	exported, downloaded := filepath.Join(rebuilt.tmp, "exported"), filepath.Join(rebuilt.tmp, "downloaded")
	office.run(t, "site", "export", "home", exported)
	rebuilt.run(t, "site", "download", downloaded, "--token", token)
	for _, place := range []string{exported, downloaded} {
		says(t, rebuilt.run(t, "backup", "restore", place, "--key", backupKey, "--dry-run"), "dry run")
	}
	rebuilt.run(t, "site", "add", "office", "--token", token)
	office.run(t, "site", "move", "home", "--yes", "--wait=false")
	testkit.Wait(t, deadline, "the offer", func() bool {
		out, _ := rebuilt.Mica(t.Context(), "s1", "site", "recover", "office", "--dry-run")
		return strings.Contains(out, "nothing is lost")
	})
	books = office.tradeAll(t, 2, "db", "web")
	says(t, rebuilt.run(t, "site", "recover", "office", "--yes"), `db\s+running`, `web\s+running`)
	says(t, office.run(t, "site", "job", "home"), `db\s+moved`, `web\s+moved`)

	office.burn(t)
	rebuilt.audit(t, books)
}
