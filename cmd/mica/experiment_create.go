package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// defaultExperimentRole is the role that the command and the console create for templates that name no role.
const defaultExperimentRole = "mica-experiments"

// experimentFaults has the action behind each value of --fault, and the parameter that --duration sets.
var experimentFaults = map[string]struct{ action, targetKey, targetType, duration, title string }{
	"stop":       {"aws:ec2:stop-instances", "Instances", "instance", "startInstancesAfterDuration", "Stop and restart instances"},
	"reboot":     {"aws:ec2:reboot-instances", "Instances", "instance", "", "Reboot instances"},
	"terminate":  {"aws:ec2:terminate-instances", "Instances", "instance", "", "Terminate instances"},
	"disconnect": {"aws:network:disrupt-connectivity", "Subnets", "subnet", "duration", "Disconnect subnets"},
	"interrupt": {
		"aws:ec2:send-spot-instance-interruptions", "SpotInstances", "spot-instance", "durationBeforeInterruption", "Interrupt Spot Instances",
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
	c := &cobra.Command{
		Use: "create NAME", Short: "Create an experiment template", Args: cobra.ExactArgs(1),
		Long: "Create a template with one fault from flags, or any template from a JSON file in the format of AWS FIS.\n" +
			"If you name no role, the template uses the role " + defaultExperimentRole + ", which is created if necessary.",
		Example: "  mica experiment create web-outage --fault stop --tag app=web --count 1 --duration 5m --stop-on errors\n" +
			"  mica experiment create drill --file template.json",
		RunE: withExperimentClient(f.create),
	}
	flags := c.Flags()
	flags.StringVar(&f.fault, "fault", "", "the `fault`: stop, reboot, terminate, interrupt (Spot Instances) or disconnect (subnets)")
	flags.StringArrayVar(&f.tags, "tag", nil, "select the resources that have the tag `KEY=VALUE` (repeatable)")
	flags.StringArrayVar(&f.targets, "target", nil, "select an instance by `name` or ID, or a subnet by ID (repeatable)")
	flags.IntVar(&f.count, "count", 0, "choose this `number` of the selected resources at random (default: all)")
	flags.IntVar(&f.percent, "percent", 0, "choose this `percentage` of the selected resources at random")
	flags.DurationVar(&f.duration, "duration", 2*time.Minute, "`time` until the restart, the reconnection or the Spot interruption")
	flags.StringVar(&f.scope, "scope", "all", "the `traffic` that disconnect blocks: all, availability-zone or vpc")
	flags.StringArrayVar(&f.alarms, "stop-on", nil, "stop the experiment when this `alarm` fires (repeatable)")
	flags.StringVar(&f.role, "role", "", "`name` or ARN of the role that injects the faults")
	flags.StringVar(&f.file, "file", "", "read the template from a JSON `file`")
	c.MarkFlagsMutuallyExclusive("count", "percent")
	for _, name := range []string{"fault", "tag", "target", "count", "percent", "duration", "scope", "stop-on"} {
		c.MarkFlagsMutuallyExclusive("file", name)
	}
	faults := cobra.FixedCompletions(slices.Sorted(maps.Keys(experimentFaults)), cobra.ShellCompDirectiveNoFileComp)
	_ = c.RegisterFlagCompletionFunc("fault", faults) // fails only if the flag does not exist
	return withJSON(c)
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
	inFile, _ := request["roleArn"].(string)
	if request["roleArn"], err = c.roleARN(cmp.Or(f.role, inFile, defaultExperimentRole)); err != nil {
		return err
	}
	if tags, ok := request["tags"].(jsonObject); ok {
		tags["Name"] = name
	} else if request["tags"] == nil {
		request["tags"] = jsonObject{"Name": name}
	}
	var out struct{ ExperimentTemplate experimentTemplate }
	if err := c.fis(http.MethodPost, "/experimentTemplates", request, &out); err != nil {
		return err
	}
	if wantsJSON(c.cmd) {
		return printJSON(c.cmd, out.ExperimentTemplate)
	}
	fmt.Fprintf(c.cmd.OutOrStdout(), "Created the template %q (%s). `mica experiment start` runs it.\n", name, out.ExperimentTemplate.ID)
	return nil
}

// fromFile reads the input of `aws fis create-experiment-template`, or the output of `aws fis get-experiment-template`.
func (f *templateFlags) fromFile(experimentClient) (jsonObject, error) {
	const limit = 1 << 20 // of a request
	file, err := os.Open(f.file)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, limit+1))
	if err != nil {
		return nil, err
	}
	if len(text) > limit {
		return nil, fmt.Errorf("%s is larger than 1 MiB, so it is not a template", f.file)
	}
	var request jsonObject
	if err := json.Unmarshal([]byte(pasted.Text(text)), &request); err != nil || request == nil {
		return nil, fmt.Errorf("%s is not a JSON object: %w", f.file, cmp.Or(err, errors.New("it is null")))
	}
	if inner, ok := request["experimentTemplate"].(jsonObject); ok {
		request = inner
	}
	for _, readOnly := range []string{"id", "arn", "creationTime", "lastUpdateTime", "targetAccountConfigurationsCount"} {
		delete(request, readOnly)
	}
	return request, nil
}

func (f *templateFlags) fromFlags(c experimentClient) (jsonObject, error) {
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
	var caller struct {
		Account string `xml:"GetCallerIdentityResult>Account"`
	}
	if err := c.queryAction("sts", "GetCallerIdentity", url.Values{}, &caller); err != nil {
		return nil, err
	}
	target, err := f.target(c, fault.targetType, caller.Account)
	if err != nil {
		return nil, err
	}
	parameters := jsonObject{}
	if fault.duration != "" {
		parameters[fault.duration] = fmt.Sprintf("PT%gS", f.duration.Seconds())
	}
	switch f.fault {
	case "stop":
		parameters["completeIfInstancesTerminated"] = "true" // a scaling group replaces stopped instances
	case "disconnect":
		parameters["scope"] = f.scope
	}
	var stops []jsonObject
	for _, name := range f.alarms {
		if !arn.Is(name) {
			name = arn.Of("cloudwatch", c.region, caller.Account, "alarm:"+name)
		}
		stops = append(stops, jsonObject{"source": "aws:cloudwatch:alarm", "value": name})
	}
	if stops == nil {
		stops = []jsonObject{{"source": "none"}}
	}
	planned := jsonObject{"actionId": fault.action, "parameters": parameters, "targets": jsonObject{fault.targetKey: fault.targetKey}}
	return jsonObject{
		"description":    fmt.Sprintf("%s: %s of %.400s", fault.title, target["selectionMode"], strings.Join(append(f.tags, f.targets...), ", ")),
		"stopConditions": stops, "targets": jsonObject{fault.targetKey: target}, "actions": jsonObject{f.fault: planned},
	}, nil
}

func (f *templateFlags) target(c experimentClient, kind, account string) (jsonObject, error) {
	target := jsonObject{"resourceType": "aws:ec2:" + kind, "selectionMode": "ALL"}
	if c.cmd.Flags().Changed("count") {
		target["selectionMode"] = fmt.Sprintf("COUNT(%d)", f.count)
	} else if c.cmd.Flags().Changed("percent") {
		target["selectionMode"] = fmt.Sprintf("PERCENT(%d)", f.percent)
	}
	if len(f.tags) > 0 {
		tags := jsonObject{}
		for _, tag := range f.tags {
			key, value, ok := strings.Cut(tag, "=")
			if !ok || tags[key] != nil {
				return nil, fmt.Errorf("--tag %q must have the form KEY=VALUE, with each key only once", tag)
			}
			tags[key] = value
		}
		target["resourceTags"] = tags
		if kind != "subnet" {
			target["filters"] = []jsonObject{{"path": "State.Name", "values": []string{"running"}}}
		}
		return target, nil
	}
	var resources []string
	for _, name := range f.targets {
		resource := "subnet/" + name
		if kind != "subnet" {
			i, err := c.findInstance(c.cmd.Context(), name)
			if err != nil {
				return nil, err
			}
			resource = "instance/" + i.ID
		} else if !strings.HasPrefix(name, "subnet-") {
			return nil, fmt.Errorf("%q is not a subnet ID; to select a subnet by name, use --tag Name=NAME", name)
		}
		resources = append(resources, arn.Of("ec2", c.region, account, resource))
	}
	target["resourceArns"] = resources
	return target, nil
}
