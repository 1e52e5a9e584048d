// Package metrics defines the agent's Prometheus metrics. Other packages call its plain functions, so that they need
// not import Prometheus.
package metrics

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

// Services counts the responses that the host's instance metadata (IMDS), DHCP, DNS and time (NTP) services send to
// guests. Each service is given the matching method as a callback.
type Services struct {
	imds *prometheus.CounterVec
	dhcp *prometheus.CounterVec
	dns  *prometheus.CounterVec
	ntp  *prometheus.CounterVec
}

// NewServices registers the counters.
func NewServices(reg prometheus.Registerer) *Services {
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Namespace: "mica", Subsystem: "agent", Name: name, Help: help}, labels)
		reg.MustRegister(c)
		return c
	}
	return &Services{
		imds: counter("imds_answers_total", "Responses of the instance metadata service, by HTTP status.", "status"),
		dhcp: counter("dhcp_answers_total", "DHCP messages sent to guests, by type.", "type"),
		dns:  counter("dns_answers_total", "DNS responses to guests, by response code and whether the name was private.", "code", "private"),
		ntp:  counter("ntp_answers_total", "Responses of the time service, by whether the host's clock was synchronized.", "synchronized"),
	}
}

// IMDS counts a response of the instance metadata service.
func (s *Services) IMDS(status int) { s.imds.WithLabelValues(strconv.Itoa(status)).Inc() }

// DHCP counts a DHCP message that was sent to a guest.
func (s *Services) DHCP(kind string) { s.dhcp.WithLabelValues(kind).Inc() }

// DNS counts a response of a VPC's DNS resolver. rcode is the DNS response code, and private says whether the name was
// internal to the cloud.
func (s *Services) DNS(rcode string, private bool) {
	s.dns.WithLabelValues(rcode, strconv.FormatBool(private)).Inc()
}

// NTP counts a response of the time service.
func (s *Services) NTP(synchronized bool) {
	s.ntp.WithLabelValues(strconv.FormatBool(synchronized)).Inc()
}

// HypervisorUp registers the gauge that shows whether libvirt responds.
func HypervisorUp(reg prometheus.Registerer, up func() float64) {
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "mica_agent_hypervisor_up", Help: "1 if libvirt responded to the " +
		"most recent call."}, up))
}
