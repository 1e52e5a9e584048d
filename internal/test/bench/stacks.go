package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A network is ten resources, as a template and as a configuration. @ stands for its number. It has no instances, because
// Terraform's provider waits ten seconds before it first looks at one.
const (
	networkTemplate = `
  Vpc@: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  SubnetA@: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc@, CidrBlock: 10.0.0.0/24}}
  SubnetB@: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc@, CidrBlock: 10.0.1.0/24}}
  Routes@: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc@}}
  Association@: {Type: AWS::EC2::SubnetRouteTableAssociation, Properties: {RouteTableId: !Ref Routes@, SubnetId: !Ref SubnetA@}}
  Group@: {Type: AWS::EC2::SecurityGroup, Properties: {VpcId: !Ref Vpc@, GroupDescription: web}}
  Rule@: {Type: AWS::EC2::SecurityGroupIngress, Properties: {GroupId: !Ref Group@, IpProtocol: "-1", CidrIp: 10.0.0.0/8}}
  Interface@: {Type: AWS::EC2::NetworkInterface, Properties: {SubnetId: !Ref SubnetB@, GroupSet: [!Ref Group@]}}
  Topic@: {Type: AWS::SNS::Topic}
  Parameter@: {Type: AWS::SSM::Parameter, Properties: {Name: vpc@, Type: String, Value: !Ref Vpc@}}`

	networkConfiguration = `
  {"aws_vpc": {"n@": {"cidr_block": "10.0.0.0/16"}}},
  {"aws_subnet": {"a@": {"vpc_id": "${aws_vpc.n@.id}", "cidr_block": "10.0.0.0/24"}}},
  {"aws_subnet": {"b@": {"vpc_id": "${aws_vpc.n@.id}", "cidr_block": "10.0.1.0/24"}}},
  {"aws_route_table": {"n@": {"vpc_id": "${aws_vpc.n@.id}"}}},
  {"aws_route_table_association": {"n@": {"route_table_id": "${aws_route_table.n@.id}", "subnet_id": "${aws_subnet.a@.id}"}}},
  {"aws_security_group": {"n@": {"vpc_id": "${aws_vpc.n@.id}", "description": "web"}}},
  {"aws_vpc_security_group_ingress_rule": {"n@": {"security_group_id": "${aws_security_group.n@.id}", "ip_protocol": "-1", "cidr_ipv4": "10.0.0.0/8"}}},
  {"aws_network_interface": {"n@": {"subnet_id": "${aws_subnet.b@.id}", "security_groups": ["${aws_security_group.n@.id}"]}}},
  {"aws_sns_topic": {"n@": {}}},
  {"aws_ssm_parameter": {"n@": {"name": "vpc@", "type": "String", "value": "${aws_vpc.n@.id}"}}}`
)

func networks(one, separator string, resources int) string {
	all := make([]string, resources/10)
	for i := range all {
		all[i] = strings.ReplaceAll(one, "@", strconv.Itoa(i))
	}
	return strings.Join(all, separator)
}

// creatingStack returns a round that times the creation of a stack, and then deletes it.
func (c *cloud) creatingStack(ctx context.Context, resources int) func() (time.Duration, error) {
	var id *string
	await := func(want string) error {
		return backoff.Between(5*time.Millisecond, 5*time.Millisecond).Poll(ctx, func() (bool, error) {
			out, err := client.Do(ctx, c.api(), &api.DescribeStacksInput{StackName: id})
			if err != nil {
				return false, err
			}
			s := out.Stacks[0]
			if *s.StackStatus != want && !strings.HasSuffix(*s.StackStatus, "_IN_PROGRESS") {
				err = fmt.Errorf("the stack is %s: %s", *s.StackStatus, ptr.Val(s.StackStatusReason))
			}
			return *s.StackStatus == want, err
		})
	}

	request := &api.CreateStackInput{StackName: new("bench"), TemplateBody: new("Resources:" + networks(networkTemplate, "", resources))}
	return func() (time.Duration, error) {
		took, err := timed(func() error {
			out, err := client.Do(ctx, c.api(), request)
			id = out.StackId
			if err != nil {
				return err
			}
			return await("CREATE_COMPLETE")
		})
		if err != nil {
			return 0, err
		}
		return took, cmp.Or(client.Call(ctx, c.api(), &api.DeleteStackInput{StackName: id}), await("DELETE_COMPLETE"))
	}
}

var roomForStacks = []string{"--quota", "vpcs-per-region=60"}

func stackAtTenTimes(ctx context.Context, _ bool) (large, small float64, err error) {
	err = withSimulatedCloud(ctx, func(c *cloud) (err error) {
		large, small, err = turns(9, c.creatingStack(ctx, 500), c.creatingStack(ctx, 50))
		return err
	}, roomForStacks...)
	return large, small, err
}

func stackAgainstOpenTofu(ctx context.Context, _ bool) (ours, theirs float64, err error) {
	err = withSimulatedCloud(ctx, func(c *cloud) error {
		tofu, err := c.openTofu(ctx, `{"resource": [`+networks(networkConfiguration, ",", 50)+`]}`)
		if err != nil {
			return err
		}
		ours, theirs, err = turns(3, c.creatingStack(ctx, 50), func() (time.Duration, error) {
			took, err := timed(func() error { return tofu("apply") })
			return took, cmp.Or(err, tofu("destroy"))
		})
		return err
	}, roomForStacks...)
	return ours, theirs, err
}

// openTofu returns a function that applies or destroys a configuration, with the provider of this machine.
func (c *cloud) openTofu(ctx context.Context, configuration string) (func(verb string) error, error) {
	script, err := testkit.RepositoryFile("deploy/dev/install-terraform.sh")
	if err != nil {
		return nil, err
	}
	found, err := exec.CommandContext(ctx, script).Output()
	program, plugin, _ := strings.Cut(strings.TrimSpace(string(found)), "\n")
	if err != nil || filepath.Base(program) != "tofu" {
		return nil, fmt.Errorf("%w: it needs tofu on the PATH, and the AWS provider", errLeftOut)
	}

	settings := fmt.Sprintf("provider_installation {\n dev_overrides {\n \"hashicorp/aws\" = %q\n }\n}\n", filepath.Dir(plugin))
	err = errors.Join(os.WriteFile(c.dir+"/tofurc", []byte(settings), 0o600), os.WriteFile(c.dir+"/main.tf.json", []byte(configuration), 0o600))
	return func(verb string) error {
		return command(ctx, "env", "-i", "HOME="+c.dir, "TF_CLI_CONFIG_FILE="+c.dir+"/tofurc", "AWS_ENDPOINT_URL=http://"+c.address,
			"AWS_EC2_METADATA_DISABLED=true", "AWS_REGION="+c.signer.Region, "AWS_ACCESS_KEY_ID="+c.signer.AccessKey,
			"AWS_SECRET_ACCESS_KEY="+c.signer.Secret, program, "-chdir="+c.dir, verb, "-auto-approve", "-no-color", "-input=false")
	}, err
}
