// Package servicetest serves all services over an in-memory state, so that a service can be tested with Amazon's own
// clients.
package servicetest

import (
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The fixtures of a new Cloud. Account has limits on its use of host resources, and Operator has none.
const (
	Region   = "eu-central-1"
	Zone     = "eu-central-1a"
	Account  = "111111111111"
	Operator = "222222222222"
	Image    = "ami-0123456789abcdef0"
	secret   = "secret"
)

// Cloud is the API of all services, with a host that the test simulates.
type Cloud struct {
	DB  *store.Memory
	URL string
	t   testing.TB
}

// NewDB returns the state of a new Cloud.
func NewDB(t testing.TB) *store.Memory {
	t.Helper()
	db := store.NewMemory()
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) (err error) {
		for _, account := range []string{Account, Operator} {
			err = errors.Join(err, store.Accounts.Put(tx, &model.Account{ID: account, Name: account, Limited: account == Account, QuotaSchema: store.Schema}),
				store.AccessKeys.Put(tx, &model.AccessKey{ID: "AK" + account, Secret: secret, Account: account, User: "root"}),
				ec2.EnsureAccountNetwork(tx, account, Region, []string{Zone}))
		}
		return errors.Join(err,
			store.Images.Put(tx, &model.Image{ID: Image, Owned: model.Owned{Account: Operator, Region: Region}, Name: "debian", Digest: "00", VirtualBytes: 1 << 30, Arch: "x86_64", RootDevice: "/dev/xvda", State: "available", BootMode: "legacy-bios", Public: true, SnapshotID: "snap-0123456789abcdef0"}),
			store.Hosts.Put(tx, &model.Host{ID: "host-1", Name: "host-1", Region: Region, Zone: Zone, Arch: "x86_64", VCPUs: 256, MemoryMiB: 1 << 20, Disks: 26, Up: true, UpChanged: tx.Now(),
				Features: []string{
					model.FeatureFileSystems, model.FeatureRouterBoxes, model.FeatureVPNWireGuard, model.FeatureVPNIPsec, model.FeatureVPNBGP,
				}}))
	})
	require.NoError(t, err)
	return db
}

// New serves a cloud until the test ends. change, if not nil, adjusts the configuration of the services and the front
// end. through wraps the DB that the front end uses.
func New(t testing.TB, change func(*services.Config, *server.Config), through ...func(store.DB) store.DB) *Cloud {
	t.Helper()
	db := NewDB(t)
	deps := services.Config{EC2: ec2.Deps{Regions: []ec2.Region{{Name: Region, Zones: []ec2.Zone{{Name: Zone, ID: "euc1-az1"}}}}, PublicPool: netip.MustParsePrefix("100.127.0.0/24")}}
	cfg := server.Config{Regions: []string{Region}, Log: slog.New(slog.DiscardHandler)}
	if change != nil {
		change(&deps, &cfg)
	}
	front := store.DB(db)
	for _, wrap := range through {
		front = wrap(front)
	}
	s, err := server.New(cfg, front, services.New(deps).Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(db)}))
	require.NoError(t, err)
	web := httptest.NewServer(s)
	t.Cleanup(web.Close)
	return &Cloud{db, web.URL, t}
}

// env is what Amazon's clients need to call the cloud as an account.
func (c *Cloud) env(account string) []string {
	return append(os.Environ(), "AWS_ACCESS_KEY_ID=AK"+account, "AWS_SECRET_ACCESS_KEY="+secret, "AWS_REGION="+Region, "AWS_DEFAULT_REGION="+Region, "AWS_PAGER=",
		"AWS_ENDPOINT_URL="+c.URL, "AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE="+filepath.Join(c.t.TempDir(), "none"), "AWS_MAX_ATTEMPTS=1")
}

// Boto runs a program in Python with Amazon's client, as an account.
func (c *Cloud) Boto(account, program string, args ...string) {
	c.t.Helper()
	testkit.NeedProgram(c.t, "aws")
	script := filepath.Join(c.t.TempDir(), "client.py")
	require.NoError(c.t, os.WriteFile(script, []byte(program), 0o600))
	cmd := exec.Command("python3", append([]string{script}, args...)...)
	cmd.Env = c.env(account)
	if out, err := cmd.CombinedOutput(); err != nil {
		c.t.Errorf("%v\n%s", err, out)
	}
}

// CLI runs a command of the AWS CLI as an account, and returns what it prints.
func (c *Cloud) CLI(account string, args ...string) string {
	c.t.Helper()
	out, err := testkit.AWS(c.t, c.env(account), args...)
	if err != nil {
		c.t.Errorf("aws %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(out)
}
