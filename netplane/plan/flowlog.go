package plan

import (
	"fmt"
	"strings"
)

// RejectLogGroup is the number of the NFLOG group, a channel from which Mica reads a VPC's dropped packets for its flow
// logs. NFLOG is the iptables action that copies packets to a program.
const RejectLogGroup = 5

// RejectLogBytes is the maximum number of bytes that are copied from each dropped packet. It leaves room for IPv6
// extension headers.
const RejectLogBytes = 128

// logRejects returns the table with an NFLOG rule before every rule that drops a forwarded packet. The log is derived
// from the finished rules, so it always matches what is dropped. To keep the cost low, the kernel copies only the
// headers, in batches of up to 16 packets.
func logRejects(t Table) Table {
	size := 64
	if t.Family == IPv6 {
		size = RejectLogBytes
	}
	show := fmt.Sprintf("-j NFLOG --nflog-group %d --nflog-size %d --nflog-threshold 16", RejectLogGroup, size)

	out := Table{Name: t.Name, Family: t.Family}
	for _, c := range t.Chains {
		if c.Name == "INPUT" || c.Name == "OUTPUT" || c.Name == chainServices {
			out.Chains = append(out.Chains, c)
			continue
		}

		var rules []string
		for _, r := range c.Rules {
			if match, drops := strings.CutSuffix(r, "-j DROP"); drops {
				rules = append(rules, match+show)
			}
			rules = append(rules, r)
		}
		// The chain's policy drops any packet that reaches its end.
		if c.Policy == "DROP" {
			rules = append(rules, show)
		}
		out.Chains = append(out.Chains, Chain{Name: c.Name, Policy: c.Policy, Rules: rules})
	}
	return out
}
