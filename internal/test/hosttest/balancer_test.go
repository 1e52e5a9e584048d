package hosttest

import (
	"io"
	"strings"
	"testing"
)

// balancer puts an Application Load Balancer in front of the guest's web server.
func (h *host) balancer(t *testing.T) {
	i := h.instance(t)
	var out struct {
		Balancer string `xml:"CreateLoadBalancerResult>LoadBalancers>member>LoadBalancerArn"`
		Group    string `xml:"CreateTargetGroupResult>TargetGroups>member>TargetGroupArn"`
		Public   string `xml:"networkInterfaceSet>item>association>publicIp"`
	}
	h.elb(t, &out, "CreateTargetGroup", "Name", "web", "Protocol", "HTTP", "Port", "80", "VpcId", i.VPC)
	h.elb(t, nil, "RegisterTargets", "TargetGroupArn", out.Group, "Targets.member.1.Id", h.Instance)
	h.elb(t, &out, "CreateLoadBalancer", "Name", "web", "Subnets.member.1", i.Subnet)
	h.elb(t, nil, "CreateListener", "LoadBalancerArn", out.Balancer, "Protocol", "HTTP", "Port", "80",
		"DefaultActions.member.1.Type", "forward", "DefaultActions.member.1.TargetGroupArn", out.Group)
	h.ec2(t, &out, "DescribeNetworkInterfaces", "Filter.1.Name", "description", "Filter.1.Value.1", "*/web/*")
	if h.Balancer = out.Public; h.Balancer == "" {
		t.Fatal("the load balancer has no public address")
	}
	h.awaitBalancer(t)
}

// awaitBalancer waits until the load balancer serves the guest's page, which contains the instance ID.
func (h *host) awaitBalancer(t *testing.T) {
	t.Helper()
	client := h.client()
	client.Timeout = attemptLimit
	wait(t, "the guest's page through the load balancer", func() bool {
		response, err := client.Get("http://" + h.Balancer)
		if err != nil {
			return false
		}
		defer response.Body.Close()
		page, err := io.ReadAll(response.Body)
		return err == nil && strings.TrimSpace(string(page)) == h.Instance
	})
}
