package imagebuilder

import (
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/imagebuilder/component"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The actions of steps. They are stored, so a later release must know them.
const (
	launch       = "LaunchInstance"
	awaitSetup   = "WaitForCloudInit"
	runComponent = "ExecuteComponents"
	sanitize     = "SanitizeInstance"
	stop         = "StopInstance"
	capture      = "CreateImage"
	terminate    = "TerminateInstance"
	copyImage    = "CopyImage"
	distribute   = "DistributeImage"
)

// The time limits of steps. Run Command has its own.
const (
	instanceLimit = 30 * time.Minute
	imageLimit    = 12 * time.Hour
)

// stepKind says how a step starts. check follows until it no longer returns waiting.
type stepKind struct {
	start, check func(*build, *model.BuildStep) error
	limit        time.Duration
}

var stepKinds = map[string]stepKind{
	launch:       {(*build).launch, (*build).checkGuest, instanceLimit},
	awaitSetup:   {(*build).awaitSetup, (*build).checkCommand, 0},
	runComponent: {(*build).runComponent, (*build).checkCommand, 0},
	sanitize:     {(*build).sanitize, (*build).checkCommand, 0},
	stop:         changeState("ec2:StopInstances", model.StateStopped.Name),
	capture:      {(*build).capture, (*build).checkAMIs, imageLimit},
	terminate:    changeState("ec2:TerminateInstances", model.StateTerminated.Name),
	copyImage:    {(*build).copyToRegions, (*build).checkAMIs, imageLimit},
	distribute:   {(*build).distribute, func(*build, *model.BuildStep) error { return nil }, 0},
}

func planSteps(all []*bound, tests bool) (steps []model.BuildStep) {
	add := func(workflow string, actions ...string) {
		for _, name := range actions {
			steps = append(steps, model.BuildStep{Workflow: workflow, Name: name, Action: name, Status: pending})
		}
	}
	onInstance := func(workflow string, last ...string) {
		add(workflow, launch, awaitSetup)
		for n, x := range all {
			for position, s := range x.Steps {
				if (s.Phase == "test") == (workflow == testing) {
					steps = append(steps, model.BuildStep{
						Workflow: workflow, Name: x.name + "/" + s.Phase + "/" + s.Name, Action: runComponent, Status: pending, Component: n, Position: position,
					})
				}
			}
		}
		add(workflow, last...)
	}

	onInstance(building, sanitize, stop, capture, terminate)
	if tests {
		onInstance(testing, terminate)
	}
	add(distributing, copyImage, distribute)
	return steps
}

// installAgent is the default user data of a build instance.
const installAgent = `#!/bin/sh
command -v qemu-ga || { apt-get update && apt-get -y -o DPkg::Lock::Timeout=600 install qemu-guest-agent; } || dnf -y install qemu-guest-agent
systemctl start qemu-guest-agent
`

// ownTags are on all that a build creates.
func (b *build) ownTags() map[string]string {
	return map[string]string{"CreatedBy": "EC2 Image Builder", "Ec2ImageBuilderArn": b.ID}
}

// launchRequests returns a request for each instance type, in the order in which they are tried.
func (b *build) launchRequests(workflow string) []value.Map {
	recipe, on := b.image.ImageRecipe, b.image.InfrastructureConfiguration
	tags := ec2Tags(map[string]string{"Name": strings.ToLower(workflow) + "-" + *recipe.Name}, on.ResourceTags, b.ownTags())
	request := value.Map{
		"ImageId": b.AMIs[b.Region], "MinCount": 1, "MaxCount": 1, "IamInstanceProfile": value.Map{"Name": on.InstanceProfileName},
		"SubnetId": on.SubnetId, "SecurityGroupIds": on.SecurityGroupIds, "KeyName": on.KeyPair, "Placement": on.Placement,
		"MetadataOptions":   on.InstanceMetadataOptions,
		"TagSpecifications": []value.Map{{"ResourceType": "instance", "Tags": tags}, {"ResourceType": "volume", "Tags": tags}},
	}
	if workflow == building {
		request["ImageId"], request["BlockDeviceMappings"] = b.Parent, recipe.BlockDeviceMappings
		request["UserData"] = ptr.Or(ptr.Val(recipe.AdditionalInstanceConfiguration).UserDataOverride, base64.StdEncoding.EncodeToString([]byte(installAgent)))
	}

	types := on.InstanceTypes
	if len(types) == 0 && ptr.Val(store.Images.Get(b.c, request.Text("ImageId"))).Arch == "arm64" {
		types = []string{"t4g.small"}
	} else if len(types) == 0 {
		types = []string{"t3.small"}
	}
	return kit.Map(types, func(name string) value.Map { return request.With(value.Map{"InstanceType": name}) })
}

func (b *build) launch(step *model.BuildStep) (refusals error) {
	for _, request := range b.launchRequests(step.Workflow) {
		out, err := b.call(b.Region, "ec2:RunInstances", request)
		if err != nil {
			refusals = errors.Join(refusals, err)
			continue
		}
		b.Instance = out.Text("Instances.0.InstanceId")
		step.Instance = b.Instance
		return nil
	}
	return refusals
}

func (b *build) instanceState() string {
	if i := store.Instances.Get(b.c, b.Instance); i != nil {
		return lifecycle.State(b.c, i).Name
	}
	return model.StateTerminated.Name
}

func (b *build) checkGuest(*model.BuildStep) error {
	switch state, node := b.instanceState(), store.ManagedNodes.Get(b.c, b.Instance); {
	case state == model.StatePending.Name:
		return waiting("The instance is pending.")
	case state != model.StateRunning.Name:
		return fmt.Errorf("the instance %s is %s. %s", b.Instance, state, model.StateReasonOf(new(ptr.Val(store.Instances.Get(b.c, b.Instance)))).Message)
	case node == nil:
		return waiting("Waiting for Run Command. The role of the instance profile needs the policy AmazonSSMManagedInstanceCore.")
	case node.LastPing.IsZero():
		return waiting("Waiting for qemu-guest-agent. If the image lacks it, the instance must be able to download packages.")
	default:
		b.OS = strings.TrimSpace(node.PlatformName + " " + node.PlatformVersion)
		return nil
	}
}

func changeState(name, want string) stepKind {
	start := func(b *build, step *model.BuildStep) error {
		step.Instance = b.Instance
		_, err := b.call(b.Region, name, value.Map{"InstanceIds": b.Instance})
		return err
	}
	check := func(b *build, _ *model.BuildStep) error {
		if state := b.instanceState(); state != want {
			return waiting("The instance is " + state + ".")
		}
		return nil
	}
	return stepKind{start, check, instanceLimit}
}

func (b *build) send(step *model.BuildStep, script, directory string, seconds int) error {
	out, err := b.call(b.Region, "ssm:SendCommand", value.Map{
		"DocumentName": "AWS-RunShellScript", "InstanceIds": b.Instance, "Comment": fmt.Sprintf("Image Builder: %.80s", step.Name),
		"Parameters": map[string][]string{"commands": {script}, "workingDirectory": {directory}, "executionTimeout": {strconv.Itoa(seconds)}},
		"CloudWatchOutputConfig": value.Map{
			"CloudWatchOutputEnabled": true, "CloudWatchLogGroupName": "/aws/imagebuilder/" + strings.ReplaceAll(*b.image.Name, " ", "-"),
		},
	})
	step.Instance, step.Command = b.Instance, out.Text("Command.CommandId")
	return err
}

// awaitSetup fails if the user data has failed. The exit code 2 stands for warnings. After a fast launch, cloud-init starts late.
func (b *build) awaitSetup(step *model.BuildStep) error {
	const script = `while pgrep -f /usr/local/lib/mica-fast-launch >/dev/null 2>&1; do sleep 2; done
if command -v cloud-init >/dev/null; then cloud-init status --wait --long || [ $? = 2 ]; fi`
	return b.send(step, script, "/", 3600)
}

func (b *build) sourceOf(step *model.BuildStep) (*component.Step, map[string]string, error) {
	x, err := bind(b.c, b.Components[step.Component], b.image.ImageRecipe.Components[step.Component].Parameters)
	if err != nil {
		return nil, nil, err
	}
	return &x.Steps[step.Position], x.values, nil
}

func (b *build) runComponent(step *model.BuildStep) error {
	source, values, err := b.sourceOf(step)
	if err != nil {
		return err
	}
	script, err := source.Script(values, func(name string) (string, error) {
		out, err := b.call(b.Region, "ssm:GetParameter", value.Map{"Name": name})
		if out.Text("Parameter.Type") == "SecureString" {
			err = fmt.Errorf("%s is a SecureString; read it in the guest, with the instance's role", name)
		}
		return out.Text("Parameter.Value"), err
	})
	if err != nil {
		return err
	}
	return b.send(step, script, ptr.Or(b.image.ImageRecipe.WorkingDirectory, "/tmp"), source.Seconds)
}

//go:embed clean.sh
var cleanScript string

// keyBody matches an SSH public key without its type and comment.
var keyBody = regexp.MustCompile(`AAAA[A-Za-z0-9+/]+`)

func (b *build) sanitize(step *model.BuildStep) error {
	key := keyBody.FindString(ptr.Val(store.Instances.Get(b.c, b.Instance)).PublicKey)
	return b.send(step, "key="+key+"\n"+cleanScript, "/", 600)
}

// scriptFailure is the error of a script that has run.
type scriptFailure struct{ error }

// checkCommand leaves the output out of its error, because reading it takes another permission.
func (b *build) checkCommand(step *model.BuildStep) error {
	inv := store.Invocations.Get(b.c, store.Key(step.Command, step.Instance))
	if inv == nil {
		return fmt.Errorf("the command %s no longer exists", step.Command)
	}
	result := inv.Steps[0]
	switch inv.Status {
	case model.RunSuccess:
		return nil
	case model.RunPending, model.RunInProgress:
		return waiting(result.Note)
	case model.RunFailed, model.RunExecutionTimedOut:
		return scriptFailure{fmt.Errorf("%s, with the exit code %d. See `aws ssm get-command-invocation --command-id %s --instance-id %s`. %s",
			inv.Status, result.Code, step.Command, step.Instance, result.Note)}
	default:
		return fmt.Errorf("the command has the status %s. %s", inv.Status, result.Note)
	}
}

// policyOf returns how a step's failure is handled. A component can only retry or ignore a script that has run.
func (b *build) policyOf(step *model.BuildStep, outcome error) (attempts int, onFailure string) {
	if _, ran := outcome.(scriptFailure); ran && step.Action == runComponent {
		if source, _, err := b.sourceOf(step); err == nil {
			return source.Attempts, source.OnFailure
		}
	}
	return 1, "Abort"
}
