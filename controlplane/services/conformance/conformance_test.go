package conformance

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	account      = "123456789012"
	region       = "eu-central-1"
	zone         = "eu-central-1a"
	insightsPath = "nip-0123456789abcdef0"

	planOffering   = "01234567-89ab-4def-8123-456789abcdef"
	launchTemplate = "lt-0123456789abcdef0" // with two versions
	balancerARN    = "arn:aws:elasticloadbalancing:" + region + ":" + account + ":loadbalancer/net/offered/0123456789abcdef"
	image          = "ami-0123456789abcdef0"
	caretaker      = "arn:aws:iam::" + account + ":role/caretaker" // a role that exists from the start
)

// registry returns all actions that Mica implements.
func registry() *wire.Registry[*action.Call] {
	return services.New(services.Config{EC2: ec2.Deps{
		Regions:    []ec2.Region{{Name: region, Endpoint: "mica.example", Zones: []ec2.Zone{{Name: zone, ID: "euc1-az1"}}}},
		PublicPool: netip.MustParsePrefix("100.127.0.0/16"), ImageBuckets: map[string]string{"disks": "/srv/disks"},
	}, Env: kit.Env{Operator: account, CheckTarget: func(string, string) error { return nil }, Keys: sealing, Objects: servicetest.EmptyStore{}}}).Registry
}

// launcher is the registry used to populate each new state. Each action gets its own state.
var launcher = sync.OnceValue(registry)

// sealing has the seal keys of all states in these tests.
var sealing = seal.New()

func TestLaws(t *testing.T) {
	pem := base64.StdEncoding.EncodeToString(testkit.Certificate(t, "web.test"))
	Check(t, Subject{
		Registry: registry(), DB: newDB, Account: account, Region: region,
		Effects: map[string]func(store.View) url.Values{
			"RunInstances": func(store.View) url.Values {
				return url.Values{"ImageId": {image}, "InstanceType": {"t3.nano"}, "MinCount": {"1"}, "MaxCount": {"2"}}
			},
			"CreateNetworkInterface": func(v store.View) url.Values {
				return url.Values{"SubnetId": {plausible(v)["SubnetId"]}, "SecondaryPrivateIpAddressCount": {"1"}}
			},
			"CreateNetworkInsightsPath": func(v store.View) url.Values {
				return url.Values{"Source": {plausible(v)["NetworkInterfaceId"]}, "DestinationIp": {"198.51.100.1"}, "Protocol": {"tcp"}}
			},
			"StartNetworkInsightsAnalysis": func(store.View) url.Values { return url.Values{"NetworkInsightsPathId": {insightsPath}} },
			"CreateFlowLogs": func(v store.View) url.Values {
				return url.Values{"ResourceType": {"VPC"}, "ResourceId.1": {plausible(v)["VpcId"]}, "TrafficType": {"ALL"}, "LogGroupName": {"flows"}}
			},
			"CreateManagedPrefixList": func(store.View) url.Values {
				return url.Values{"PrefixListName": {"offices"}, "AddressFamily": {"IPv4"}, "MaxEntries": {"2"}, "Entry.1.Cidr": {"10.0.0.0/8"}}
			},
			"CopyImage": func(store.View) url.Values {
				return url.Values{"Name": {"copy"}, "SourceImageId": {image}, "SourceRegion": {region}}
			},
			"ImportImage":    func(store.View) url.Values { return url.Values{"DiskContainer.1.Url": {"https://example.org/disk"}} },
			"ImportSnapshot": func(store.View) url.Values { return url.Values{"DiskContainer.Url": {"https://example.org/disk"}} },
			"ExportImage": func(store.View) url.Values {
				return url.Values{"ImageId": {image}, "DiskImageFormat": {"RAW"}, "S3ExportLocation.S3Bucket": {"disks"}}
			},
			"CreateLaunchTemplate": func(store.View) url.Values {
				return url.Values{"LaunchTemplateName": {"web"}, "LaunchTemplateData.InstanceType": {"t3.nano"}}
			},
			"CreateLaunchTemplateVersion": func(store.View) url.Values {
				return url.Values{"LaunchTemplateId": {launchTemplate}, "LaunchTemplateData.InstanceType": {"t3.micro"}}
			},
			"ModifyLaunchTemplate": func(store.View) url.Values {
				return url.Values{"LaunchTemplateId": {launchTemplate}, "SetDefaultVersion": {"2"}}
			},
			"RequestSpotInstances": func(store.View) url.Values { return url.Values{"LaunchSpecification.ImageId": {image}} },
			"RequestSpotFleet": func(store.View) url.Values {
				return url.Values{"SpotFleetRequestConfig.IamFleetRole": {caretaker}, "SpotFleetRequestConfig.TargetCapacity": {"1"}, "SpotFleetRequestConfig.LaunchSpecifications.1.ImageId": {image}}
			},
			"CreateFleet": func(store.View) url.Values {
				return url.Values{"LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId": {launchTemplate}, "LaunchTemplateConfigs.1.Overrides.1.ImageId": {image}, "TargetCapacitySpecification.TotalTargetCapacity": {"1"}}
			},
			"CreateNetworkAcl":                      func(v store.View) url.Values { return url.Values{"VpcId": {plausible(v)["VpcId"]}} },
			"CreateVpcEndpointServiceConfiguration": func(store.View) url.Values { return url.Values{"NetworkLoadBalancerArn.1": {balancerARN}} },
			"CreateVpcEndpoint": func(v store.View) url.Values {
				return url.Values{"VpcId": {plausible(v)["VpcId"]}, "ServiceName": {"com.amazonaws.iam"}}
			},
			"CreateNatGateway": func(v store.View) url.Values {
				return url.Values{"SubnetId": {plausible(v)["SubnetId"]}, "ConnectivityType": {"private"}}
			},
			"CreateInstanceConnectEndpoint": func(v store.View) url.Values { return url.Values{"SubnetId": {plausible(v)["SubnetId"]}} },
			"CreateRouteTable":              ofVPC, "CreateEgressOnlyInternetGateway": ofVPC,
			"CreateVolume":                func(store.View) url.Values { return url.Values{"AvailabilityZone": {zone}, "Size": {"1"}} },
			"CreateReplaceRootVolumeTask": func(v store.View) url.Values { return url.Values{"InstanceId": {plausible(v)["InstanceId"]}} },
			"AllocateHosts": func(store.View) url.Values {
				return url.Values{"AvailabilityZone": {zone}, "InstanceType": {"t3.nano"}}
			},
			"ModifyInstanceCreditSpecification": func(v store.View) url.Values {
				return url.Values{"InstanceCreditSpecification.1.InstanceId": {plausible(v)["InstanceId"]}, "InstanceCreditSpecification.1.CpuCredits": {"standard"}}
			},
			"CreateCapacityReservation": func(store.View) url.Values {
				return url.Values{"AvailabilityZone": {zone}, "InstanceType": {"t3.nano"}, "InstancePlatform": {"Linux/UNIX"}, "InstanceCount": {"1"}}
			},
		},
		PreparedEffects: preparedEffects,
		Plausible:       plausible,
		Things: withFixtures(map[string][]Request{
			"acm":     {{"ImportCertificate", `{"Certificate": "` + pem + `", "PrivateKey": "` + pem + `", "Tags": [{"Key": "team", "Value": "a"}]}`}},
			"iam":     accessThings,
			"route53": zoneThings,
		}),
		Foreign: foreign,
	})
}

// foreign creates a second account, with an instance launched from an image that the first account shares.
func foreign(t testing.TB, db store.DB, call func(string) func(string, url.Values) Answer) World {
	t.Helper()
	const other, shared = "210987654321", "ami-00000000000000001"
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		public := *store.Images.Get(tx, image)
		public.ID, public.Name, public.SnapshotID, public.Public = shared, "shared", "snap-00000000000000001", true
		return errors.Join(store.Accounts.Put(tx, &model.Account{ID: other}), store.Images.Put(tx, &public), ec2.EnsureAccountNetwork(tx, other, region, []string{zone}))
	})
	require.NoError(t, err)
	w := World{
		First: call(account), Second: call(other), Changes: func() string { return fmt.Sprint(db.Stale().Version()) },
		Private: image, Shared: shared, KeyName: "admin", GroupName: "web",
	}
	if got := w.First("CreateSecurityGroup", url.Values{"GroupName": {"web"}, "GroupDescription": {"web"}}); got.Status != 200 {
		t.Fatal(got.Text)
	}
	got := w.Second("RunInstances", url.Values{"ImageId": {shared}, "InstanceType": {"t3.nano"}, "MinCount": {"1"}, "MaxCount": {"1"}})
	if got.Status != 200 {
		t.Fatal(got.Text)
	}
	return w
}

// ofVPC returns a request that names only the account's VPC.
func ofVPC(v store.View) url.Values {
	for x := range store.VPCsByAccount.All(v, account) {
		return url.Values{"VpcId": {x.ID}}
	}
	return nil
}

// newDB is a cloud with an account, its network, an image and hosts.
func newDB(t testing.TB) store.DB {
	t.Helper()
	db := store.NewMemory()
	furnish(t, db, 16)
	launch(t, db)
	return db
}

func furnish(t testing.TB, db store.DB, vcpus int) {
	t.Helper()
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		owned := model.Owned{Account: account, Region: region}
		if err := store.Accounts.Put(tx, &model.Account{ID: account}); err != nil {
			return err
		}
		if err := store.Offerings.Put(tx, &model.Offering{ID: planOffering, Purchase: model.PurchaseSavingsPlan, Term: time.Hour}); err != nil {
			return err
		}
		if err := errors.Join(store.Organizations.Put(tx, &model.Organization{ID: "o-0123456789", Root: "r-root", Management: account}),
			store.OrgNodes.Put(tx, &model.OrgNode{ID: "r-root"})); err != nil {
			return err
		}
		// A service that acts for the caller checks that the caller's key still exists.
		if err := store.AccessKeys.Put(tx, &model.AccessKey{ID: accessKey, Secret: secret, Account: account, User: "root"}); err != nil {
			return err
		}
		for _, name := range []string{"1", "2", "3", "4"} {
			if err := store.Hosts.Put(tx, &model.Host{ID: "host-" + name, Region: region, Zone: zone, Name: name, Arch: "x86_64", VCPUs: vcpus, MemoryMiB: vcpus * 4096, Hypervisor: "sim", Accel: "sim", Disks: 26,
				Features: []string{model.FeatureMirroring, model.FeatureFileSystems, model.FeatureVPNIPsec}, Up: true, UpChanged: tx.Now()}); err != nil {
				return err
			}
		}
		if _, err := envelope.NewKey(tx, sealing, model.KMSKey{ID: KMSKey, Owned: owned, Policy: "{}"}); err != nil {
			return err
		}
		// This host accepts snapshots, but has no volumes.
		if err := store.Hosts.Put(tx, &model.Host{ID: "host-repository", Region: region, Zone: "elsewhere", Name: "repository", Repository: "repo-1", Transfers: true, Up: true, UpChanged: tx.Now()}); err != nil {
			return err
		}
		if err := store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: balancerARN, Owned: owned, Name: "offered", Type: model.BalancerNetwork}); err != nil {
			return err
		}
		if err := store.InsightsPaths.Put(tx, &model.InsightsPath{ID: insightsPath, Owned: owned, Source: "eni-0123456789abcdef0", Destination: "eni-0123456789abcdef1", Protocol: "tcp"}); err != nil {
			return err
		}
		for n := range int64(2) {
			v := &model.LaunchTemplateVersion{ID: store.TemplateVersion(launchTemplate, n+1), Template: launchTemplate, Number: n + 1, Parameters: []byte("{}")}
			if err := store.LaunchTemplateVersions.Put(tx, v); err != nil {
				return err
			}
		}
		if err := store.LaunchTemplates.Put(tx, &model.LaunchTemplate{ID: launchTemplate, Owned: owned, Name: "db", Default: 1, Latest: 2, Made: 2}); err != nil {
			return err
		}
		if err := store.Images.Put(tx, &model.Image{ID: image, Owned: owned, Name: "debian", Digest: "00", SizeBytes: 1, VirtualBytes: 1 << 30, Arch: "x86_64", RootDevice: "/dev/xvda", SnapshotID: "snap-0123456789abcdef0", BootMode: "legacy-bios", State: "available", Created: time.Unix(0, 0)}); err != nil {
			return err
		}
		if err := store.Identities.Put(tx, &model.Identity{ID: "AROACARETAKER", Account: account, Kind: model.IAMRole, Name: "caretaker", Path: "/", Role: model.RoleDescription{Trust: trustEC2, MaxSession: 3600}}); err != nil {
			return err
		}
		return ec2.EnsureAccountNetwork(tx, account, region, []string{zone})
	})
	require.NoError(t, err)
}

// launch runs an instance with a key pair, and lets it come up.
func launch(t testing.TB, db store.DB) {
	t.Helper()
	var id string
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		owned := model.Owned{Account: account, Region: region}
		if err := store.KeyPairs.Put(tx, &model.KeyPair{ID: "key-0123456789abcdef0", Owned: owned, Name: "admin", Type: "ed25519", PublicKey: "ssh-ed25519 AAAA admin"}); err != nil {
			return err
		}
		run, err := launcher().Find(wire.EC2, "RunInstances")
		if err != nil {
			return err
		}
		in, err := run.Decode(url.Values{"ImageId": {image}, "InstanceType": {"t3.nano"}, "MinCount": {"1"}, "MaxCount": {"1"}, "KeyName": {"admin"}})
		if err != nil {
			return err
		}
		out, err := run.Call(&action.Call{Tx: tx, Context: context.Background(), Account: account, Region: region}, in)
		if err != nil {
			return err
		}
		id = *out.(*gen.Reservation).Instances[0].InstanceId
		return nil
	})
	require.NoError(t, err)
	err = db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		i := store.Instances.Get(tx, id)
		host := store.Boots.Get(tx, model.BootID(id, i.Epoch)).Host
		return errors.Join(lifecycle.ReportVolume(tx, host, lifecycle.VolumeReport{ID: i.RootVolume, State: "created"}),
			lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: id, Epoch: i.Epoch, Phase: model.PhaseRunning}))
	})
	require.NoError(t, err)
}

// TestCoveragePage checks that docs/reference/api.md matches the registry. MICA_UPDATE=1 rewrites the page.
func TestCoveragePage(t *testing.T) {
	file := filepath.Join("..", "..", "..", "docs", "reference", "api.md")
	want := wire.Coverage(registry())
	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(file, want, 0o644))
	}
	if have, err := os.ReadFile(file); err != nil || !bytes.Equal(have, want) {
		t.Errorf("docs/reference/api.md is not what is registered: run make docs (%v)", err)
	}
}
