package runbook

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// openPorts returns the permissions of a step's security group that admit its Sources to one of its TCP Ports, with only those
// sources.
func openPorts(t *Turn, step *Step) (open []value.Map, err error) {
	found, err := t.read("ec2:DescribeSecurityGroups", value.Map{"GroupIds": step.Inputs["GroupId"]})
	sources := Texts(step.Inputs["Sources"])
	blocked := func(r value.Map) any {
		cidr := r.Text("CidrIp") + r.Text("CidrIpv6")
		if !slices.Contains(sources, cidr) && !slices.Contains(sources, strings.TrimSuffix(r.Text("CidrIp"), "/32")+r.Text("CidrIpv6")) {
			return nil
		}
		return r.Pick("CidrIp", "CidrIpv6")
	}

	for _, p := range found.Maps("SecurityGroups.0.IpPermissions") {
		covers := func(text string) bool {
			port, _ := strconv.Atoi(text)
			return p.Text("IpProtocol") == "-1" || (p.Text("IpProtocol") == "tcp" && p.Int("FromPort", 0) <= port && port <= p.Int("ToPort", 0))
		}
		v4, v6 := value.Each(p.Maps("IpRanges"), blocked), value.Each(p.Maps("Ipv6Ranges"), blocked)
		if len(v4)+len(v6) > 0 && slices.ContainsFunc(Texts(step.Inputs["Ports"]), covers) {
			open = append(open, p.Pick("IpProtocol", "FromPort", "ToPort").With(value.Map{"IpRanges": v4, "Ipv6Ranges": v6}))
		}
	}
	return open, err
}

// closePorts revokes the rules for single ports. Revoking a range could cut off a service that is meant to be public.
func closePorts(t *Turn, step *Step) error {
	open, err := openPorts(t, step)
	open = slices.DeleteFunc(open, func(p value.Map) bool { return p.Text("IpProtocol") != "tcp" || p.Text("FromPort") != p.Text("ToPort") })
	if err != nil || len(open) == 0 {
		return err
	}
	return t.call("ec2:RevokeSecurityGroupIngress", value.Map{"GroupId": step.Inputs["GroupId"], "IpPermissions": open}, nil)
}

func checkPorts(t *Turn, step *Step) error {
	open, err := openPorts(t, step)
	if err != nil || len(open) == 0 {
		return err
	}
	return fmt.Errorf("the group is still open through the rule %s; a rule that also covers other ports must be changed by hand", value.JSON(open[0]))
}
