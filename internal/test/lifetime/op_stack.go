package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

// Stacks is a World whose guests need no user data, so that a template can launch them.
type Stacks interface {
	// StackImage returns the image for a template.
	StackImage() string
}

// stack is the CloudFormation stack that has launched an instance.
type stack struct {
	name string
	// image and instanceType are its parameters.
	image, instanceType string
}

const stackTemplate = `
Parameters:
  Name: {Type: String}
  Image: {Type: String}
  InstanceType: {Type: String}
  Revision: {Type: String}
Resources:
  Server:
    Type: AWS::EC2::Instance
    Properties:
      ImageId: !Ref Image
      InstanceType: !Ref InstanceType
      BlockDeviceMappings:
        - {DeviceName: /dev/xvda, Ebs: {VolumeSize: 1}}
        - {DeviceName: /dev/sdf, Ebs: {VolumeSize: 1}}
      Tags:
        - {Key: Name, Value: !Ref Name}
        - {Key: Revision, Value: !Ref Revision}
`

func (o *Owner) cloudFormation(action string, s *stack, params ...string) (string, error) {
	return harness.Call(o.ctx, o.api, "cloudformation:"+action, append(params, "StackName", s.name)...)
}

// stackStatus returns the status of a stack, or "" if it does not exist.
func (o *Owner) stackStatus(s *stack) string {
	out, _ := o.cloudFormation("DescribeStacks", s) // an error has no status
	return harness.Member(out, "StackStatus")
}

// deploy creates or updates the stack of an instance, and waits for the outcome.
func (o *Owner) deploy(action string, i *instance, s *stack) error {
	params := []string{"TemplateBody", stackTemplate}
	values := []string{"Name", i.name, "Image", s.image, "InstanceType", s.instanceType, "Revision", fmt.Sprint(len(o.Played))}
	for n := 0; n < len(values); n += 2 {
		at := fmt.Sprint("Parameters.member.", n/2+1)
		params = append(params, at+".ParameterKey", values[n], at+".ParameterValue", values[n+1])
	}
	if _, err := o.cloudFormation(action, s, params...); err != nil {
		return err
	}

	status := o.awaitStack(s)
	if status != "CREATE_COMPLETE" && status != "UPDATE_COMPLETE" {
		events, _ := o.cloudFormation("DescribeStackEvents", s) // only for the message
		return fmt.Errorf("the stack %s is %s: %s", s.name, status, events)
	}
	return nil
}

// awaitStack waits until a stack is no longer changing, and returns its status.
func (o *Owner) awaitStack(s *stack) (status string) {
	o.await(func() string {
		if status = o.stackStatus(s); strings.HasSuffix(status, "IN_PROGRESS") {
			return "the stack " + s.name + " is " + status
		}
		return ""
	})
	o.swapped = time.Now() // a restore of an earlier state would repeat a part of the change
	return status
}

// stackInstance returns the ID of a stack's instance.
func (o *Owner) stackInstance(s *stack) string {
	out, err := o.cloudFormation("DescribeStackResource", s, "LogicalResourceId", "Server")
	o.must(err)
	return harness.Member(out, "PhysicalResourceId")
}

// launchStack launches an instance with a data volume from a template.
func (o *Owner) launchStack(args []string) func() {
	w, ok := o.w.(Stacks)
	skipUnless(ok && o.instances[args[0]] == nil)
	i := &instance{name: args[0], disks: map[string]*disk{rootDevice: newDisk(data{}, 1), dataDevices[0]: newDisk(data{}, 1)}}
	i.stack = &stack{name: fmt.Sprint("stack", len(o.Played)), image: w.StackImage(), instanceType: "t3.micro"}

	return func() {
		if o.worked(o.deploy("CreateStack", i, i.stack)) {
			o.adopt(i, o.stackInstance(i.stack))
		}
	}
}

// updateStack changes a tag of a stack's instance, and with "type" also its type. Whatever has happened to the instance since its
// launch, the update must not replace it.
func (o *Owner) updateStack(args []string) func() {
	i := o.instanceIn(args[0], running)
	skipUnless(i.stack != nil && strings.HasSuffix(o.stackStatus(i.stack), "_COMPLETE"))
	next := *i.stack
	if slices.Contains(args, "type") {
		next.instanceType = map[string]string{"t3.micro": "t3.small", "t3.small": "t3.micro"}[next.instanceType]
	}

	return func() {
		if next != *i.stack {
			i.memory = ""
		}
		if o.worked(o.deploy("UpdateStack", i, &next)) {
			i.stack = &next
		}
		o.settle()
		if id := o.stackInstance(i.stack); id != i.id {
			o.fail(KeepsData, "the update has replaced %s with %s", i.name, id)
		}
	}
}

// deleteStack terminates an instance by deleting its stack.
func (o *Owner) deleteStack(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(i.stack != nil && strings.HasSuffix(o.stackStatus(i.stack), "_COMPLETE"))

	return func() {
		_, err := o.cloudFormation("DeleteStack", i.stack)
		o.must(err)
		o.forget(i)
		if status := o.awaitStack(i.stack); status != "" {
			o.fail(Usable, "the deleted stack %s is %s", i.stack.name, status)
		}
		if have, listed := o.look().instances[i.id]; listed && have.State != "terminated" {
			o.fail(Usable, "the stack of %s is deleted, but the instance is %s", i.name, have.State)
		}
	}
}
