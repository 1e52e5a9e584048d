package labtest

import (
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// readMetadata defines a shell function that reads a path with the token from the guest's boot.
const readMetadata = `get() { wget -qO- --header "X-aws-ec2-metadata-token: $(cat /run/imds-token)" "http://169.254.169.254/latest/$1"; }; `

// crawlMetadata prints every path and its content. It leaves out a role's credentials, which are renewed all the time.
const crawlMetadata = readMetadata + `crawl() { for name in $(get $1); do case $name in security-credentials/) ;; */) (crawl $1$name) ;; ` +
	`*) echo "$1$name: $(get $1$name)" ;; esac; done; }; crawl meta-data/; crawl dynamic/; get user-data`

// metadata reads one path. It waits while the host's agent is starting, but not after a refusal.
func (g guest) metadata(t *testing.T, path string) (body string) {
	t.Helper()
	testkit.Wait(t, deadline, "the metadata of "+g.ID, func() bool {
		var err error
		body, err = g.sh(readMetadata + "get " + path)
		if strings.Contains(body, "401 Unauthorized") {
			t.Fatalf("%s: the token from its boot is refused", g.ID)
		}
		return err == nil && body != "" && !strings.HasPrefix(body, "wget:")
	})
	return body
}

func (c *cluster) identityCertificate(t *testing.T) *x509.Certificate {
	t.Helper()
	var block *pem.Block
	testkit.Wait(t, deadline, "the region's certificate", func() bool {
		response, err := http.Get(c.Spec.Endpoint(c.Spec.Nodes()[0]) + "/.well-known/instance-identity/" + region + ".pem")
		if err != nil {
			return false
		}
		defer response.Body.Close()

		text, _ := io.ReadAll(response.Body) // an incomplete answer is no PEM block
		block, _ = pem.Decode(text)
		return block != nil
	})

	certificate, err := x509.ParseCertificate(block.Bytes)
	require.NoError(t, err)
	return certificate
}

// verify checks the guest's identity document against a certificate.
func (g guest) verify(t *testing.T, certificate *x509.Certificate) error {
	t.Helper()
	document := g.metadata(t, "dynamic/instance-identity/document")
	signature, err := base64.StdEncoding.DecodeString(g.metadata(t, "dynamic/instance-identity/signature"))
	require.NoError(t, err)
	if !strings.Contains(document, g.ID) {
		t.Fatalf("the document of %s is %s", g.ID, document)
	}
	return certificate.CheckSignature(x509.SHA256WithRSA, []byte(document), signature)
}

func newTwoHosts(t *testing.T, binary string) *cluster {
	c := new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	err := c.raise(t, 2, 10*time.Minute, func(s *lab.Spec) {
		s.Servers, s.Shared = 1, false
		if binary != "" {
			s.Binary = binary
		}
	})
	c.logsOf(t)
	require.NoError(t, err)
	return c
}

// giveRole attaches an instance profile, and returns a check that the guest's first credentials still work.
func (c *cluster) giveRole(t *testing.T, g guest) (works func() error) {
	const trust = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}]}`
	c.ask(t, "iam:CreateRole", "RoleName", "web", "AssumeRolePolicyDocument", trust)
	c.ask(t, "iam:CreateInstanceProfile", "InstanceProfileName", "web")
	c.ask(t, "iam:AddRoleToInstanceProfile", "InstanceProfileName", "web", "RoleName", "web")
	c.ask(t, "AssociateIamInstanceProfile", "InstanceId", g.ID, "IamInstanceProfile.Name", "web")

	var keys struct{ AccessKeyId, SecretAccessKey, Token string }
	require.NoError(t, json.Unmarshal([]byte(g.metadata(t, "meta-data/iam/security-credentials/web")), &keys))
	env := []string{
		"AWS_ACCESS_KEY_ID=" + keys.AccessKeyId, "AWS_SECRET_ACCESS_KEY=" + keys.SecretAccessKey, "AWS_SESSION_TOKEN=" + keys.Token,
		"AWS_DEFAULT_REGION=" + region, "AWS_EC2_METADATA_DISABLED=true",
	}
	return func() error {
		_, err := testkit.DebianAWS(env, "--endpoint-url", c.Spec.Endpoint(c.Spec.Nodes()[0]), "sts", "get-caller-identity")
		return err
	}
}

//testrun:covers controlplane/compute/guestidentity internal/guest/identitydoc
func TestTheMetadataSurvivesMigrations(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	need(t)
	c := newTwoHosts(t, "")
	certificate := c.identityCertificate(t)
	for _, g := range c.Guests { // one on each host
		require.NoError(t, g.verify(t, certificate))
	}

	g := c.Guests[0]
	roleWorks := c.giveRole(t, g)
	before, err := g.sh(crawlMetadata)
	if err != nil || !strings.Contains(before, "rsa2048: MII") || !strings.Contains(before, "iam/info") {
		t.Fatalf("the metadata is incomplete (%v):\n%s", err, before)
	}
	unchanged := func(when string) {
		t.Helper()
		require.NoError(t, g.verify(t, certificate))
		if after, err := g.sh(crawlMetadata); after != before {
			t.Fatalf("the metadata has changed %s (%v):\n%s\nIt was:\n%s", when, err, after, before)
		}
	}

	for range 2 {
		there := c.other(g.Host)
		c.migrate(t, g.ID, there)
		testkit.Wait(t, deadline, "the guest to be only on "+there, func() bool { return c.onlyOn(t, g.ID) == there })
		g = c.settled(t, g.ID)

		unchanged("on " + there)
		require.NoError(t, roleWorks())
	}

	require.NoError(t, c.PowerOff(t.Context(), "s1"))
	require.NoError(t, c.Restart(t.Context(), g.Host, "agent"))
	unchanged("after a restart of the agent without a server")
}

// holdConnection opens a connection from one guest to another's echo. The function that it returns sends a line through it.
func holdConnection(t *testing.T, from guest, to string) (say func(word string)) {
	_, err := from.sh(fmt.Sprintf("mkfifo /run/say; (nc %s 7 <> /run/say > /run/heard 2>&1 &) >/dev/null 2>&1", to))
	require.NoError(t, err)

	return func(word string) {
		t.Helper()
		_, err := from.sh("echo " + word + " 1<> /run/say")
		require.NoError(t, err)
		testkit.Wait(t, deadline, fmt.Sprintf("%q to return to %s", word, from.ID), func() bool {
			heard, _ := from.sh("cat /run/heard")
			return strings.Contains(heard, word)
		})
	}
}

// The hosts are upgraded one on each side of the server, so that both kinds of mixed versions occur.
func TestGuestsKeepTokensAndConnectionsThroughAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	need(t)
	old, err := harness.Released(t.Context(), "a8b884d0")
	require.NoError(t, err)
	link := filepath.Join(t.TempDir(), "mica")
	require.NoError(t, os.Symlink(old, link))

	c := newTwoHosts(t, link)
	a, b := c.Guests[0], c.Guests[1]
	if a.Host == b.Host {
		t.Fatalf("both guests are on %s", a.Host)
	}
	inside := []func(string){holdConnection(t, a, c.privateIP(t, b.ID)), holdConnection(t, b, c.privateIP(t, a.ID))}
	outside := []*stream{echo(t, a.Address), echo(t, b.Address)}
	documents := []string{a.metadata(t, "dynamic/instance-identity/document"), b.metadata(t, "dynamic/instance-identity/document")}

	goOn := func(step string) {
		t.Helper()
		for n, g := range c.Guests {
			if got := g.metadata(t, "dynamic/instance-identity/document"); got != documents[n] {
				t.Errorf("%s: the document has changed from %s to %s", step, documents[n], got)
			}
			g.metadata(t, "dynamic/instance-identity/rsa2048")

			inside[n](step)
			if err := outside[n].say(); err != nil {
				t.Fatalf("%s: the connection to the public address of %s: %v", step, g.ID, err)
			}
		}
		c.untouched(t)
	}
	// The new agent changes the action that the guest has for a panic. Once a further guest answers, it has also applied its network.
	upgradeHost := func(g guest) {
		require.NoError(t, c.Restart(t.Context(), g.Host, "agent"))
		testkit.Wait(t, deadline, "the new agent to take over "+g.ID, func() bool {
			return strings.Contains(c.virsh(g.Host, "dumpxml", "mica-"+g.ID), "<on_crash>restart<")
		})
		c.onlyOnHost(t, g.Host, func() string {
			return member(c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
				"SecurityGroupId.1", c.group, "ClientToken", g.Host), "instanceId")
		})
	}
	goOn("before")

	today, err := harness.Shared()
	require.NoError(t, errors.Join(err, os.Remove(link), os.Symlink(today, link)))
	upgradeHost(a)
	goOn("newer-agent")

	require.NoError(t, c.Restart(t.Context(), "s1", "server"))
	testkit.Wait(t, deadline, "the upgrade of the servers to finish", func() bool {
		_, err := c.Mica(t.Context(), "s1", "cluster", "upgrade", "--finish")
		return err == nil
	})
	certificate := c.identityCertificate(t)
	testkit.Wait(t, deadline, "the region to sign for "+a.ID, func() bool { return a.verify(t, certificate) == nil })
	goOn("older-agent")

	upgradeHost(b)
	testkit.Wait(t, deadline, "the region to sign for "+b.ID, func() bool { return b.verify(t, certificate) == nil })
	goOn("upgraded")
}
