package main

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// roleARN returns the ARN of a role. It creates the default role if that is missing, and never changes an existing role.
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
			return "", fmt.Errorf("the new role %s lacks the policy %s; delete the role before you try again: %w", name, policy, err)
		}
	}
	fmt.Fprintf(c.cmd.ErrOrStderr(), "Created the role %s, which may inject faults into all of the account's instances and subnets.\n", name)
	return *out.Role.Arn, nil
}
