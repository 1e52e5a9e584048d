package balancer

import (
	"cmp"
	"fmt"
	"time"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// counterColumns are the columns of HAProxy's statistics that become metrics: sessions, bytes in and out, and responses by
// status class.
var counterColumns = []string{"stot", "bin", "bout", "hrsp_2xx", "hrsp_3xx", "hrsp_4xx", "hrsp_5xx"}

// traffic accumulates how much HAProxy's and the kernel's traffic counters have grown since metrics were last reported.
type traffic struct {
	// last is the previous reading of HAProxy's statistics, by row name. It is nil at first if HAProxy was already
	// running, so that traffic from before the agent started is not counted.
	last map[string]statRow
	// increase holds each counter's growth. The key is a column of counterColumns and a source: "FRONTEND" for all
	// listeners together, the name of a backend (a target group) for the sum of its targets, or that name plus
	// "/BACKEND" for HAProxy's own total of the backend.
	increase map[[2]string]float64

	lastKernel *plan.BalancerCounters // the last reading of the kernel's counters, or nil
}

// resetLastReading sets the previous reading to zero, because a new HAProxy process counts from zero.
func (t *traffic) resetLastReading() { t.last = map[string]statRow{} }

// addHAProxyCounters adds the growth of HAProxy's counters between the previous reading and stats.
func (t *traffic) addHAProxyCounters(stats map[string]statRow) {
	if t.last == nil {
		t.last = stats
	}

	for name, s := range stats {
		of := name
		if s.isServer() {
			of = s["pxname"]
		} else if s["svname"] == "FRONTEND" {
			of = "FRONTEND"
		}
		for _, c := range counterColumns {
			t.increase[[2]string{c, of}] += max(0, s.number(c)-t.last[name].number(c))
		}
	}
	t.last = stats
}

// addKernelCounters adds the traffic that the kernel has forwarded directly to targets since the previous reading. It
// is counted under HAProxy's column names.
func (t *traffic) addKernelCounters(now plan.BalancerCounters, groups []plan.TCPGroup) {
	last := cmp.Or(t.lastKernel, &now)
	growth := func(now, last uint64) float64 {
		if now < last { // the forwarding rule was replaced, which resets its counter
			return float64(now)
		}
		return float64(now - last)
	}

	t.increase[[2]string{"bin", "FRONTEND"}] += growth(now.Bytes, last.Bytes)
	for _, g := range groups {
		t.increase[[2]string{"stot", g.Name + "/BACKEND"}] += growth(now.Connections[g.Chain()], last.Connections[g.Chain()])
	}
	t.lastKernel = &now
}

// reportMetrics reports and clears the traffic of the period that started at began. It uses CloudWatch's metric names,
// first for each target group and then for the whole node.
func (n *node) reportMetrics(b *agentpb.Balancer, health healthByTarget, began time.Time) {
	defer clear(n.traffic.increase)
	grown := func(column, of string) float64 { return n.traffic.increase[[2]string{column, of}] }
	all := map[string]float64{"ProcessedBytes": grown("bin", "FRONTEND") + grown("bout", "FRONTEND")}
	waited := 0.0

	for _, g := range b.Groups {
		name, states := backendName(g.Arn), map[string]float64{}
		for _, t := range g.Targets {
			states[health[t.Id].GetState()]++
		}
		values := map[string]float64{"HealthyHostCount": states[healthy], "UnHealthyHostCount": states[unhealthy] + states[unhealthyDraining]}
		count := func(metric string, n float64) { values[metric], all[metric] = n, all[metric]+n }

		requests := grown("stot", name+"/BACKEND")
		if isHTTP(g.Protocol) {
			count("RequestCount", requests)
			for class := 2; class <= 5; class++ {
				count(fmt.Sprintf("HTTPCode_Target_%dXX_Count", class), grown(fmt.Sprintf("hrsp_%dxx", class), name))
			}
			values["RequestCountPerTarget"] = requests / max(1, states[healthy])
			if requests > 0 {
				values["TargetResponseTime"] = n.traffic.last[name+"/BACKEND"].number("rtime") / 1000
				waited += requests * values["TargetResponseTime"]
			}
		} else {
			count("NewFlowCount", requests)
		}

		n.Measured(&agentpb.Measurement{Of: n.ID, TargetGroup: g.Arn, AtUnixMilli: began.UnixMilli(), Values: values})
	}

	if requests, http := all["RequestCount"]; http {
		all["NewConnectionCount"] = grown("stot", "FRONTEND")
		all["HTTPCode_ELB_5XX_Count"] = max(0, grown("hrsp_5xx", "FRONTEND")-all["HTTPCode_Target_5XX_Count"])
		if requests > 0 {
			all["TargetResponseTime"] = waited / requests
		}
	}
	n.Measured(&agentpb.Measurement{Of: n.ID, AtUnixMilli: began.UnixMilli(), Values: all})
}
