package course

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// hostReport is the part of an agent's reply to ExplainBoot that host views use. The reply is meant for the operator, so
// each panel selects what a student may see.
type hostReport struct {
	Domain  struct{ Definition string }
	Network []kernelObject
}

type kernelObject struct{ Kind, Name, Command, Output string }

// hostTimeout includes the wait for other students' views.
const hostTimeout = 15 * time.Second

// askHost returns what the host of a named instance has for it.
func (s *student) askHost(name string) (*hostReport, error) {
	i, err := s.instance(name)
	if err != nil {
		return nil, err
	}
	known, asked := s.reports[i.ID]
	if !asked {
		if known, err = s.explainBoot(i); err != nil { // the error can name the host
			s.env.Log.Debug("cannot collect a host view", "instance_id", i.ID, "err", err)
		}
		s.reports[i.ID] = known
	}
	if known == nil {
		return nil, missing("The instance's host did not respond. Try again.")
	}
	return known, nil
}

func (s *student) explainBoot(i *model.Instance) (*hostReport, error) {
	boot := lifecycle.Boot(s, i)
	if boot == nil || s.env.Command == nil {
		return nil, errors.New("no host is connected")
	}
	ctx, cancel := context.WithTimeout(s.Context, hostTimeout)
	defer cancel()
	select {
	case s.hostQueries <- struct{}{}:
		defer func() { <-s.hostQueries }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	command := &agentpb.Command{Kind: &agentpb.Command_Explain{Explain: &agentpb.ExplainBoot{InstanceId: i.ID}}}
	reply, err := s.env.Command(ctx, boot.Host, command)
	if err != nil {
		return nil, err
	}
	out := new(hostReport)
	if err := json.Unmarshal(reply.Data, out); err != nil {
		return nil, err
	}
	return out, nil
}

func timeline(name string) panel {
	return panel{"Boot timeline", func(s *student) (string, error) {
		i, err := s.instance(name)
		if err != nil {
			return "", err
		}
		return s.bootTimeline(i)
	}}
}

// bootTimeline omits the events' details and the reason for the placement, which describe hosts.
func (s *student) bootTimeline(i *model.Instance) (string, error) {
	if i == nil || lifecycle.Boot(s, i) == nil {
		return "", missing("The instance is not on a host.")
	}
	boot := lifecycle.Boot(s, i)
	lines := []string{fmt.Sprintf("Boot %d of %s", boot.Epoch, i.ID)}
	for _, e := range slices.SortedStableFunc(slices.Values(boot.Steps), func(a, b model.BootEvent) int { return a.At.Compare(b.At) }) {
		lines = append(lines, fmt.Sprintf("%+8.3f s  %s", e.At.Sub(boot.Created).Seconds(), e.Name))
	}
	return strings.Join(lines, "\n"), nil
}

func links(name string) panel {
	return kernelPanel("Tap device and bridge", name, "ec2:DescribeSubnets", func(o kernelObject) bool {
		return o.Kind == "tap" || o.Kind == "bridge"
	})
}

func routes(name string) panel {
	return kernelPanel("Routing table", name, "ec2:DescribeRouteTables", func(o kernelObject) bool { return o.Kind == "routes" })
}

func groupChains(name string) panel {
	return kernelPanel("Security group chains", name, "ec2:DescribeSecurityGroups", chain("sg-"))
}

func aclChains(name string) panel {
	return kernelPanel("Network ACL chains", name, "ec2:DescribeNetworkAcls", chain("acl-"))
}

func natChain(name string) panel {
	return kernelPanel("NAT rules", name, "ec2:DescribeNetworkInterfaces", chain("inbound"))
}

func chain(prefix string) func(kernelObject) bool {
	return func(o kernelObject) bool { return o.Kind == "chain" && strings.HasPrefix(o.Name, prefix) }
}

// linkDetails matches the lines that the option -d adds to the output of ip.
var linkDetails = regexp.MustCompile(`(?m)^ +(tun|bridge|bridge_slave) .*\n| promiscuity .*`)

// kernelPanel shows the commands that the host ran for some kernel objects, with their output. It shows only objects in the
// namespace of the instance's VPC, which belongs to one account. The namespace of LANs is shared.
func kernelPanel(title, name, permission string, wanted func(kernelObject) bool) panel {
	return panel{title, func(s *student) (string, error) {
		if err := s.may(permission); err != nil {
			return "", err
		}
		host, err := s.askHost(name)
		if err != nil {
			return "", err
		}
		var namespace string
		var parts []string
		for _, o := range host.Network {
			if o.Kind == "namespace" {
				namespace = o.Name
			}
			if wanted(o) && o.Output != "" && slices.Contains(strings.Fields(o.Command), namespace) {
				parts = append(parts, "# "+strings.Replace(o.Command, " -d ", " ", 1)+"\n"+linkDetails.ReplaceAllString(o.Output, ""))
			}
		}
		switch {
		case len(host.Network) == 0:
			return "", missing("The host reports no network for this instance. Simulated hosts have none.")
		case len(parts) == 0:
			return "", missing("The host has none for this instance.")
		}
		return strings.Join(parts, "\n"), nil
	}}
}
