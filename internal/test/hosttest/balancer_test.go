package hosttest

import (
	"io"
	"strings"
	"testing"

	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/internal/test/harness"
)

// balancer puts an Application Load Balancer in front of the guest's web server.
func (h *host) balancer(t *testing.T) {
	i, api := h.instance(t), h.api()
	name, protocol, port := new("web"), new("HTTP"), new(int64(80))
	groups := harness.Must(t, api, &elb.CreateTargetGroupInput{Name: name, Protocol: protocol, Port: port, VpcId: &i.VPC})
	group := groups.TargetGroups[0].TargetGroupArn
	harness.Must(t, api, &elb.RegisterTargetsInput{TargetGroupArn: group, Targets: []*elb.TargetDescription{{Id: &i.ID}}})
	created := harness.Must(t, api, &elb.CreateLoadBalancerInput{Name: name, Subnets: []string{i.Subnet}})
	harness.Must(t, api, &elb.CreateListenerInput{LoadBalancerArn: created.LoadBalancers[0].LoadBalancerArn,
		Protocol: protocol, Port: port, DefaultActions: []*elb.Action{{Type: new("forward"), TargetGroupArn: group}}})

	node := h.ec2(t, "DescribeNetworkInterfaces", "Filter.1.Name", "description", "Filter.1.Value.1", "*/web/*")
	if h.Balancer = harness.Member(node, "publicIp"); h.Balancer == "" {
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
