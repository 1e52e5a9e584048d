package experiment

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/userdoc"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// defaultExperimentRole is the role that the command and the console create for templates that name no role.
const defaultExperimentRole = "mica-experiments"

// experimentFaults has the action behind each value of --fault, and the parameter that --duration sets.
var experimentFaults = map[string]struct{ action, targetKey, targetType, duration, title string }{
	"stop": {"aws:ec2:stop-instances", "Instances", "instance", "startInstancesAfterDuration",
		"Stop and restart instances"},
	"reboot":     {"aws:ec2:reboot-instances", "Instances", "instance", "", "Reboot instances"},
	"terminate":  {"aws:ec2:terminate-instances", "Instances", "instance", "", "Terminate instances"},
	"disconnect": {"aws:network:disrupt-connectivity", "Subnets", "subnet", "duration", "Disconnect subnets"},
	"interrupt": {
		"aws:ec2:send-spot-instance-interruptions", "SpotInstances", "spot-instance", "durationBeforeInterruption",
		"Interrupt Spot Instances",
	},
}

// templateFlags are the flags of `mica experiment create`.
type templateFlags struct {
	fault, file, role, scope string
	tags, targets, alarms    []string
	count, percent           int
	duration                 time.Duration
}

func experimentCreateCommand() *cobra.Command {
	var f templateFlags
	c := onExperiments(&cobra.Command{
		Use: "create NAME", Short: "Create an experiment template", Args: cobra.ExactArgs(1),
		Long: "Create a template with one fault from flags, or any template from a JSON file in the format of AWS FIS.\n" +
			"If you name no role, the template uses the role " + defaultExperimentRole + ", which is created if necessary.",
		Example: "  mica experiment create web-outage --fault stop --tag app=web --count 1 --duration 5m --stop-on errors\n" +
			"  mica experiment create drill --file template.json",
	}, f.create)
	flags := c.Flags()
	flags.StringVar(&f.fault, "fault", "",
		"the `fault`: stop, reboot, terminate, interrupt (Spot Instances) or disconnect (subnets)")
	flags.StringArrayVar(&f.tags, "tag", nil, "select the resources that have the tag `KEY=VALUE` (repeatable)")
	flags.StringArrayVar(&f.targets, "target", nil,
		"select an instance or a subnet by `name` or ID (repeatable)")
	flags.IntVar(&f.count, "count", 0, "choose this `number` of the selected resources at random (default: all)")
	flags.IntVar(&f.percent, "percent", 0, "choose this `percentage` of the selected resources at random")
	flags.DurationVar(&f.duration, "duration", 2*time.Minute,
		"`time` until the restart, the reconnection or the Spot interruption")
	flags.StringVar(&f.scope, "scope", "all", "the `traffic` that disconnect blocks: all, availability-zone or vpc")
	flags.StringArrayVar(&f.alarms, "stop-on", nil, "stop the experiment when this `alarm` fires (repeatable)")
	flags.StringVar(&f.role, "role", "", "`name` or ARN of the role that injects the faults")
	flags.StringVar(&f.file, "file", "", "read the template from a JSON `file`")
	c.MarkFlagsMutuallyExclusive("count", "percent")
	for _, name := range []string{"fault", "tag", "target", "count", "percent", "duration", "scope", "stop-on"} {
		c.MarkFlagsMutuallyExclusive("file", name)
	}
	cli.CompleteFlag(c, "fault", cli.Choices(slices.Sorted(maps.Keys(experimentFaults))...))
	return cli.WithJSON(c)
}

func (f *templateFlags) create(c experimentClient, args []string) error {
	name, build := strings.TrimSpace(args[0]), f.fromFlags
	if f.file != "" {
		build = f.fromFile
	}
	request, err := build(c)
	if err != nil {
		return err
	}
	existing, _ := c.templates() // the check is only a convenience, and needs another permission
	if slices.ContainsFunc(existing, func(t experimentTemplate) bool { return t.Tags["Name"] == name }) {
		return fmt.Errorf("a template named %q already exists; delete it or choose another name", name)
	}
	role, err := c.roleARN(cmp.Or(f.role, ptr.Val(request.RoleArn), defaultExperimentRole))
	if err != nil {
		return err
	}
	if request.Tags == nil {
		request.Tags = map[string]string{}
	}
	request.RoleArn, request.Tags["Name"], request.ClientToken = &role, name, nil

	var created experimentTemplate
	out, err := client.Do(c.cmd.Context(), c.Client, request)
	return cli.Result(c.cmd, &created, cmp.Or(err, client.Convert(out.ExperimentTemplate, &created)), func() {
		cli.Printf(c.cmd, "Created the template %q (%s). `mica experiment start` runs it.\n", name, created.ID)
	})
}

// fromFile reads the input of `aws fis create-experiment-template`, or the output of `aws fis get-experiment-template`.
func (f *templateFlags) fromFile(c experimentClient) (*fis.CreateExperimentTemplateRequest, error) {
	const limit = 1 << 20 // of a request
	text, err := cli.ReadInput(c.cmd, f.file, limit+1)
	if err != nil {
		return nil, err
	}
	if len(text) > limit {
		return nil, fmt.Errorf("%s is larger than 1 MiB, so it is not a template", f.file)
	}

	type template struct {
		fis.CreateExperimentTemplateRequest
		ID, ARN, CreationTime, LastUpdateTime, TargetAccountConfigurationsCount any // read-only, and ignored
	}
	var content struct {
		template
		ExperimentTemplate *template
	}
	// The reader refuses repeated keys and further text, which the decoder would drop.
	source := pasted.Text(text)
	if _, err := (userdoc.Dialect{Syntax: userdoc.JSON}).Read(source); err != nil {
		return nil, fmt.Errorf("%s is not a JSON object with a template: %w", f.file, err)
	}

	d := json.NewDecoder(strings.NewReader(source))
	d.DisallowUnknownFields() // otherwise a part of the template could be dropped silently
	if err := d.Decode(&content); err != nil {
		return nil, fmt.Errorf("%s is not a JSON object with a template that Mica supports: %w", f.file, err)
	}
	return &cmp.Or(content.ExperimentTemplate, &content.template).CreateExperimentTemplateRequest, nil
}

func (f *templateFlags) fromFlags(c experimentClient) (*fis.CreateExperimentTemplateRequest, error) {
	fault, known := experimentFaults[f.fault]
	switch changed := c.cmd.Flags().Changed; {
	case !known:
		return nil, errors.New("pass --file, or --fault with stop, reboot, terminate, interrupt or disconnect")
	case (len(f.tags) == 0) == (len(f.targets) == 0):
		return nil, errors.New("select the resources with either --tag or --target")
	case changed("duration") && fault.duration == "":
		return nil, fmt.Errorf("--duration does not apply to the fault %s", f.fault)
	case changed("scope") && f.fault != "disconnect":
		return nil, errors.New("--scope applies only to the fault disconnect")
	}

	caller, err := client.Do(c.cmd.Context(), c.Client, &sts.GetCallerIdentityRequest{})
	if err != nil {
		return nil, err
	}
	target, err := f.target(c, fault.targetType, *caller.Account)
	if err != nil {
		return nil, err
	}
	parameters := map[string]string{}
	if fault.duration != "" {
		parameters[fault.duration] = fmt.Sprintf("PT%gS", f.duration.Seconds())
	}
	switch f.fault {
	case "stop":
		parameters["completeIfInstancesTerminated"] = "true" // a scaling group replaces stopped instances
	case "disconnect":
		parameters["scope"] = f.scope
	}

	type stopCondition = fis.CreateExperimentTemplateStopConditionInput
	var stops []*stopCondition
	for _, name := range f.alarms {
		if !arn.Is(name) {
			name = arn.Of("cloudwatch", c.Region, *caller.Account, "alarm:"+name)
		}
		stops = append(stops, &stopCondition{Source: new("aws:cloudwatch:alarm"), Value: &name})
	}
	if stops == nil {
		stops = []*stopCondition{{Source: new("none")}}
	}

	selected := strings.Join(append(f.tags, f.targets...), ", ")
	return &fis.CreateExperimentTemplateRequest{
		Description:    new(fmt.Sprintf("%s: %s of %.400s", fault.title, *target.SelectionMode, selected)),
		StopConditions: stops,
		Targets:        map[string]*fis.CreateExperimentTemplateTargetInput{fault.targetKey: target},
		Actions: map[string]*fis.CreateExperimentTemplateActionInput{f.fault: {
			ActionId: &fault.action, Parameters: parameters,
			Targets: map[string]string{fault.targetKey: fault.targetKey},
		}},
	}, nil
}

func (f *templateFlags) target(
	c experimentClient, kind, account string,
) (*fis.CreateExperimentTemplateTargetInput, error) {
	target := &fis.CreateExperimentTemplateTargetInput{ResourceType: new("aws:ec2:" + kind), SelectionMode: new("ALL")}
	if c.cmd.Flags().Changed("count") {
		*target.SelectionMode = fmt.Sprintf("COUNT(%d)", f.count)
	} else if c.cmd.Flags().Changed("percent") {
		*target.SelectionMode = fmt.Sprintf("PERCENT(%d)", f.percent)
	}
	if len(f.tags) > 0 {
		target.ResourceTags = map[string]string{}
		for _, tag := range f.tags {
			key, value, ok := strings.Cut(tag, "=")
			if _, repeated := target.ResourceTags[key]; !ok || repeated {
				return nil, fmt.Errorf("--tag %q must have the form KEY=VALUE, with each key only once", tag)
			}
			target.ResourceTags[key] = value
		}
		if kind != "subnet" {
			target.Filters = []*fis.ExperimentTemplateTargetInputFilter{
				{Path: new("State.Name"), Values: []string{"running"}},
			}
		}
		return target, nil
	}
	for _, name := range f.targets {
		resource, err := c.resource(kind, name)
		if err != nil {
			return nil, err
		}
		target.ResourceArns = append(target.ResourceArns, arn.Of("ec2", c.Region, account, resource))
	}
	return target, nil
}

// resource returns the end of the ARN of a subnet or an instance.
func (c experimentClient) resource(kind, name string) (string, error) {
	if kind == "subnet" {
		id, err := c.SubnetID(c.cmd.Context(), name)
		return "subnet/" + id, err
	}
	i, err := c.FindInstance(c.cmd.Context(), name)
	return "instance/" + ptr.Val(ptr.Val(i).InstanceId), err
}

// roleARN returns the ARN of a role. It creates the default role if that is missing, and never changes an existing
// role.
func (c experimentClient) roleARN(name string) (string, error) {
	if arn.Is(name) {
		return name, nil
	}
	out, err := client.Do(c.cmd.Context(), c.Client, &iam.GetRoleRequest{RoleName: &name})
	if name == defaultExperimentRole && apierr.Is(err, "NoSuchEntity") {
		return c.createRole(name)
	}
	return ptr.Val(ptr.Val(out.Role).Arn), err
}

func (c experimentClient) createRole(name string) (string, error) {
	const trust = `{"Version":"2012-10-17",` +
		`"Statement":[{"Effect":"Allow","Principal":{"Service":"fis.amazonaws.com"},"Action":"sts:AssumeRole"}]}`
	request := &iam.CreateRoleRequest{RoleName: &name, AssumeRolePolicyDocument: new(trust)}
	out, err := client.Do(c.cmd.Context(), c.Client, request)
	if err != nil {
		return "", fmt.Errorf("create the role %s (--role uses an existing role instead): %w", name, err)
	}
	for _, policy := range []string{"AWSFaultInjectionSimulatorEC2Access", "AWSFaultInjectionSimulatorNetworkAccess"} {
		attach := &iam.AttachRolePolicyRequest{
			RoleName: &name, PolicyArn: new(arn.IAM("aws", "policy/service-role/"+policy)),
		}
		if err := client.Call(c.cmd.Context(), c.Client, attach); err != nil {
			return "", fmt.Errorf("the new role %s lacks the policy %s; delete the role before you try again: %w",
				name, policy, err)
		}
	}
	c.cmd.PrintErrf("Created the role %s, which may inject faults into all of the account's instances and subnets.\n", name)
	return *out.Role.Arn, nil
}
