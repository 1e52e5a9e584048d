package main

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"net/url"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// queryAction calls an action of IAM or STS.
func (c experimentClient) queryAction(service, name string, form url.Values, out any) error {
	form.Set("Action", name)
	form.Set("Version", map[string]string{"iam": "2010-05-08", "sts": "2011-06-15"}[service])
	header := map[string]string{"Content-Type": "application/x-www-form-urlencoded"}
	body, _, err := c.do(c.cmd.Context(), service, http.MethodPost, "/", header, []byte(form.Encode()))
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return xml.Unmarshal(body, out)
}

// roleARN returns the ARN of a role. It creates the default role if that is missing, and never changes an existing role.
func (c experimentClient) roleARN(name string) (string, error) {
	if arn.Is(name) {
		return name, nil
	}
	var out struct {
		ARN string `xml:"GetRoleResult>Role>Arn"`
	}
	err := c.queryAction("iam", "GetRole", url.Values{"RoleName": {name}}, &out)
	if name == defaultExperimentRole && apierr.Is(err, "NoSuchEntity") {
		return c.createRole(name)
	}
	return out.ARN, err
}

func (c experimentClient) createRole(name string) (string, error) {
	const trust = `{"Version":"2012-10-17",` +
		`"Statement":[{"Effect":"Allow","Principal":{"Service":"fis.amazonaws.com"},"Action":"sts:AssumeRole"}]}`
	var out struct {
		ARN string `xml:"CreateRoleResult>Role>Arn"`
	}
	if err := c.queryAction("iam", "CreateRole", url.Values{"RoleName": {name}, "AssumeRolePolicyDocument": {trust}}, &out); err != nil {
		return "", fmt.Errorf("create the role %s (--role uses an existing role instead): %w", name, err)
	}
	for _, policy := range []string{"AWSFaultInjectionSimulatorEC2Access", "AWSFaultInjectionSimulatorNetworkAccess"} {
		form := url.Values{"RoleName": {name}, "PolicyArn": {arn.IAM("aws", "policy/service-role/"+policy)}}
		if err := c.queryAction("iam", "AttachRolePolicy", form, new(struct{})); err != nil {
			return "", fmt.Errorf("the new role %s lacks the policy %s; delete the role before you try again: %w", name, policy, err)
		}
	}
	fmt.Fprintf(c.cmd.ErrOrStderr(), "Created the role %s, which may inject faults into all of the account's instances and subnets.\n", name)
	return out.ARN, nil
}
