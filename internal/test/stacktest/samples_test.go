//go:build samples

package stacktest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dlclark/regexp2/v2"
	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

var checkout = flag.String("samples", "", "absolute path of a checkout of aws-cloudformation/aws-cloudformation-templates")

// sampleEntry is an entry of testdata/samples/samples.yaml.
type sampleEntry struct {
	// Parameters may refer to the outputs of the prerequisites, as in $Vpc.
	Parameters map[string]string
	// Peer is a sample that another account deploys first. Its outputs are parameters too.
	Peer string
	// Refused is a part of the expected error.
	Refused string
	// Retains are the logical IDs of the buckets that the template's DeletionPolicy keeps.
	Retains []string
}

// TestSamples creates and deletes AWS's sample templates, without edits.
func TestSamples(t *testing.T) {
	if *checkout == "" {
		t.Fatal("-samples must name the checkout")
	}
	var file struct {
		Required map[string]string
		Samples  map[string]sampleEntry
	}
	require.NoError(t, yaml.Unmarshal([]byte(readText(t, "testdata/samples/samples.yaml")), &file))

	for _, path := range slices.Sorted(maps.Keys(file.Samples)) {
		t.Run(strings.ReplaceAll(path, "/", "-"), func(t *testing.T) {
			Run(t, func(_ *testing.T, c *Cloud) {
				defer regexp2.StopTimeoutClock() // AllowedPattern starts this global clock, so the samples cannot run in parallel
				(&sampleRun{Cloud: c, sampleEntry: file.Samples[path], required: file.Required}).run(filepath.Join(*checkout, path))
			}, func(config *services.Config) { config.EC2.Regions[0] = newRegion("us-east-1") }) // some mappings have few regions
		})
	}
}

func readText(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

type sampleRun struct {
	*Cloud
	sampleEntry
	required, outputs map[string]string
}

func (r *sampleRun) run(path string) {
	r.provideImages(readText(r.t, path))
	r.createPrerequisites(path)
	user, request := r.User("deployer", AllowAll), r.request(path)
	before := r.Inventory()

	response, err := user.Try("CreateStack", request)
	if err != nil {
		if r.sampleEntry.Refused == "" || !strings.Contains(err.Error(), r.sampleEntry.Refused) {
			r.t.Fatal(err)
		}
		return
	}

	s := Stack{response.Text("StackId"), user}
	for n := 0; n < 100 && s.Row().Status.Busy(); n++ {
		r.Pass(10 * time.Second)
		r.signal(fmt.Sprint("guest-", n))
	}
	if r.sampleEntry.Refused == "" {
		s.Want(model.StackCreated)
		r.wantNoDrift(s)
	} else {
		s.Want(model.StackRolledBack, r.sampleEntry.Refused)
	}

	for _, name := range r.Retains {
		before = append(before, "buckets "+s.Physical(name))
	}
	slices.Sort(before)
	s.Delete().Want(model.StackDeleted)
	r.WantInventory(before)
}

// wantNoDrift checks that nothing counts as drift in a new stack, although real templates have many spellings and omissions.
func (r *sampleRun) wantNoDrift(s Stack) {
	s.Do("DetectStackDrift")
	request := Map{"StackResourceDriftStatusFilters": []any{"MODIFIED", "DELETED", "UNKNOWN"}}
	for _, drift := range s.Do("DescribeStackResourceDrifts", request).Maps("StackResourceDrifts") {
		r.t.Errorf("%s", drift.Pick("LogicalResourceId", "StackResourceDriftStatus", "PropertyDifferences", "DriftStatusReason"))
	}
}

var (
	imageParameter = regexp.MustCompile(`/aws/service/[\w./-]+`)
	imageID        = regexp.MustCompile(`ami-[0-9a-f]{8,17}`)
)

// provideImages is the operator's part: an arm64 host in each zone, an arm64 image, and an alias for each image in a template.
func (r *sampleRun) provideImages(template string) {
	r.Write(func(tx *store.Tx) (err error) {
		for _, zone := range r.config.EC2.Regions[0].Zones {
			err = errors.Join(err, r.addHost(tx, "arm-"+zone.Name, zone.Name, "arm64"))
		}
		image := *store.Images.Get(tx, SecondImage)
		image.Arch, image.BootMode = "arm64", "uefi"
		return errors.Join(err, store.Images.Put(tx, &image))
	})

	for _, name := range imageParameter.FindAllString(template, -1) {
		image := Image
		if strings.Contains(name, "arm64") {
			image = SecondImage
		}
		r.aliasImage(http.MethodPost, "", Map{"Image": image, "Parameters": []any{name}})
	}
	for _, id := range imageID.FindAllString(template, -1) {
		r.aliasImage(http.MethodPost, "", Map{"Image": Image, "ForeignID": id})
	}
}

// createPrerequisites is the user's part.
func (r *sampleRun) createPrerequisites(path string) {
	subnets := r.Do("ec2:DescribeSubnets", nil).Maps("Subnets")
	given := r.Create("given", readText(r.t, "testdata/samples/prerequisites.yaml"), Parameters("Vpc", subnets[0].Text("VpcId")))
	r.outputs = given.Want(model.StackCreated).Outputs()
	for _, s := range subnets {
		r.outputs["Subnet"+strings.ToUpper(strings.TrimPrefix(s.Text("AvailabilityZone"), r.Identity.Region))] = s.Text("SubnetId")
	}

	peer := r.Root(Operator)
	maps.Copy(r.outputs, map[string]string{
		"Account": Account, "PeerAccount": Operator, "Image": Image, "Certificate": importCertificate(r.t, r.Cloud),
		"PeerVpc": peer.Do("ec2:CreateVpc", Map{"CidrBlock": "10.1.0.0/16"}).Text("Vpc.VpcId"),
	})
	if r.Peer != "" {
		id := peer.Do("CreateStack", r.request(filepath.Join(filepath.Dir(path), r.Peer))).Text("StackId")
		maps.Copy(r.outputs, Stack{id, peer}.Want(model.StackCreated).Outputs())
	}

	nested, err := filepath.Glob(filepath.Join(filepath.Dir(path), "*.cfn.yaml"))
	require.NoError(r.t, err)
	for _, file := range nested {
		r.PutObject("files", "templates/"+filepath.Base(file), readText(r.t, file))
	}
}

// request keeps every default that the sample's own entry does not override.
func (r *sampleRun) request(path string) Map {
	text := readText(r.t, path)
	var template struct {
		Parameters map[string]map[string]any `yaml:"Parameters"`
	}
	require.NoError(r.t, yaml.Unmarshal([]byte(text), &template))

	var pairs []string
	for name, declared := range template.Parameters {
		v, ok := r.Parameters[name]
		if _, optional := declared["Default"]; !ok && !optional {
			v, ok = r.required[name]
		}
		if ok {
			pairs = append(pairs, name, os.Expand(v, func(output string) string { return r.outputs[output] }))
		}
	}
	return Request("sample", text, Parameters(pairs...), Map{"Capabilities": []any{"CAPABILITY_NAMED_IAM", "CAPABILITY_AUTO_EXPAND"}})
}

// signal reports success to each resource that waits for its guests.
func (r *sampleRun) signal(id string) {
	for row := range store.StackResources.List(r.DB.Stale()) {
		if row.Status != model.StackCreating {
			continue
		}
		var record provider.Record
		require.NoError(r.t, json.Unmarshal(row.Record, &record))
		if record.Definition.CreationPolicy.Has("ResourceSignal") || row.Type == "AWS::CloudFormation::WaitCondition" {
			// The resource may have completed meanwhile. A lost signal fails the stack.
			_, _ = r.Try("SignalResource", Map{"StackName": row.Stack, "LogicalResourceId": row.Logical, "UniqueId": id, "Status": "SUCCESS"})
		}
	}
}
