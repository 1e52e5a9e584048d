package recovery

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// altered returns a description as the receiver reads it, after its sender has changed the first instance.
func altered(t *testing.T, d *Description, change func(*Description, *Instance)) (*Description, error) {
	text, err := json.Marshal(d)
	require.NoError(t, err)
	d, err = decode(text)
	require.NoError(t, err)
	d.Instances = d.Instances[:1]
	change(d, &d.Instances[0])

	sealed, err := d.Seal(testKey)
	require.NoError(t, err)
	return Open(sealed, testKey)
}

func TestInvalidDescriptionsAreRefused(t *testing.T) {
	good := describe(t, newShop(t), "office")
	for name, change := range map[string]func(*Description, *Instance){
		"a folder outside the copy": func(_ *Description, i *Instance) { i.Disks[0].Snapshot = "../../etc" },
		"a short key":               func(_ *Description, i *Instance) { i.Disks[0].Key = []byte{1} },
		"no disk":                   func(_ *Description, i *Instance) { i.Disks = nil },
		"no interface":              func(_ *Description, i *Instance) { i.Interfaces = nil },
		"no VPC":                    func(d *Description, _ *Instance) { d.VPCs = nil },
		"a VPC without a block":     func(d *Description, _ *Instance) { d.VPCs[0].CIDRs = nil },
		"an ID with a command":      func(_ *Description, i *Instance) { i.ID = "i-1\x1b[2J" },
		"a repeated instance":       func(d *Description, i *Instance) { d.Instances = append(d.Instances, *i) },
		"too many parts":            func(d *Description, _ *Instance) { d.VPCs[0].Subnets = make([]Subnet, maxValues) },
	} {
		if _, err := altered(t, good, change); err == nil {
			t.Errorf("%s was accepted", name)
		}
	}

	if _, err := decode([]byte(`{"format": 2}`)); err == nil || !strings.Contains(err.Error(), "upgrade this cloud") {
		t.Errorf("a newer format: %v", err)
	}
	sealed, err := good.Seal(testKey)
	require.NoError(t, err)
	if _, err := Open(sealed, make([]byte, 32)); !errors.Is(err, ErrKey) {
		t.Errorf("another key: %v", err)
	}
}

func TestARefusedInstanceLeavesNothing(t *testing.T) {
	good := describe(t, newShop(t), "office")
	for reason, change := range map[string]func(*Description, *Instance){
		"has 99999 GiB":             func(_ *Description, i *Instance) { i.Disks[0].SizeGiB = 99999 },
		"its subnet is missing":     func(_ *Description, i *Instance) { i.Interfaces[0].Subnet = "subnet-0123456789abcdef0" },
		"security group is missing": func(_ *Description, i *Instance) { i.Interfaces[0].Groups = []string{"sg-0123456789abcdef0"} },
		"its VPC cannot be created": func(d *Description, _ *Instance) { d.VPCs[0].CIDRs[0] = netip.MustParsePrefix("0.0.0.0/0") },
		"InvalidParameterValue":     func(_ *Description, i *Instance) { i.Interfaces[0].Addresses[0] = netip.MustParseAddr("10.200.0.1") },
		"mica:mac":                  func(_ *Description, i *Instance) { i.Interfaces[0].MAC = "'/><disk/>" },
		"mica:uuid":                 func(_ *Description, i *Instance) { i.Tags[model.TagUUID] = "</uuid>" },
		"VcpuLimitExceeded":         func(_ *Description, i *Instance) { i.Type, i.VCPUs = "m5.24xlarge", 96 },
	} {
		d, err := altered(t, good, change)
		require.NoError(t, err)
		office := newCloud(t)
		var before, after bytes.Buffer
		rows := func(into *bytes.Buffer) {
			v := office.DB.Stale()
			require.NoError(t, json.NewEncoder(into).Encode([]int{
				store.VPCs.Len(v), store.Snapshots.Len(v), store.Images.Len(v), store.Volumes.Len(v), store.SitePairs.Len(v), store.ElasticIPs.Len(v),
			}))
		}

		rows(&before)
		wantAction(t, recoverAll(t, office, d)["router"], Refused, reason)
		rows(&after)
		if before.String() != after.String() {
			t.Errorf("%s: the numbers of rows were %s and are %s", reason, &before, &after)
		}
	}
}

func TestASenderCannotAskForPrivileges(t *testing.T) {
	office := newCloud(t)
	office.Do(`iam:CreateInstanceProfile {"InstanceProfileName":"admin"}`)
	d, err := altered(t, describe(t, newShop(t), "office"), func(_ *Description, i *Instance) {
		i.Settings["IamInstanceProfile.Name"], i.Settings["MaxCount"] = "admin", "9"
		i.Tags[model.TagDevices], i.Tags["MICA:pool"], i.Tags["aws:cloudformation:stack-name"] = "gpu", "fast", "x"
		i.Omitted = []string{"a\x1b[2Jb"}
	})
	require.NoError(t, err)
	if got := d.Instances[0].Omitted[0]; got != "a [2Jb" {
		t.Errorf("a note is %q", got)
	}

	out := recoverAll(t, office, d)["router"]
	wantAction(t, out, Launch, "")
	i := store.Instances.Get(office.DB.Stale(), out.Instance)
	if i.Profile.ARN != "" || len(i.Devices) > 0 || len(i.Tags) != 3 || store.Instances.Len(office.DB.Stale()) != 1 {
		t.Errorf("got %+v", i)
	}
}

// A sender can name any ID as an instance's origin.
func TestOnlyAnInstanceThatIsAwayCanBeReplaced(t *testing.T) {
	home, office := newShop(t), newCloud(t)
	recoverAll(t, office, describe(t, home, "office"))
	returning := describe(t, office, "home")
	vpcs := store.VPCs.Len(home.DB.Stale())
	as := func(replace bool, away ...string) func(*Receiver) {
		return func(r *Receiver) {
			r.Site, r.Replace, r.Account, r.Away = "office", replace, servicetest.Operator, map[string]bool{}
			for _, name := range away {
				r.Away[home.Vars[name]] = true
			}
		}
	}

	wantAction(t, recoverAll(t, home, returning, as(false, "router", "db"))["db"], Refused, "add --replace")
	wantAction(t, recoverAll(t, home, returning, as(true, "router", "db"))["db"], Refused, "stop it first")

	out := recoverAll(t, home, returning, as(true))["db"]
	wantAction(t, out, Launch, "")
	if out.Account != servicetest.Operator || store.VPCs.Len(home.DB.Stale()) != vpcs+1 {
		t.Errorf("an instance that is not away has come into its original's account or VPC: %+v", out)
	}
}

func FuzzRecover(f *testing.F) {
	text, err := json.Marshal(describe(f, newShop(f), "office"))
	require.NoError(f, err)
	f.Add(text)
	f.Fuzz(func(t *testing.T, text []byte) {
		d, err := decode(text)
		if err != nil {
			return
		}
		office := newCloud(t)
		recoverAll(t, office, d)
		for i := range store.Instances.List(office.DB.Stale()) {
			if i.Account != servicetest.Account || i.Profile.ARN != "" || len(i.Devices) > 0 {
				t.Errorf("got %+v", i)
			}
		}
	})
}
