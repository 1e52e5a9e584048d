package support

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/settings"
)

// shownSettings are the string settings whose values the bundle includes. For any other string, such as a new setting,
// the bundle says only that it is set. Numbers, durations and booleans are always shown.
var shownSettings = strings.Fields(`
	data-dir run-dir key-file name-prefix storage-dir storage-name instance-types
	region zones host-zone host-name log-level log-format server-memory
	listen listen-http listen-dns listen-metrics serial-console-listen cluster-listen cluster-advertise trusted-proxy
	hypervisor libvirt-socket accel guest-arch guest-cores emulator dedicated-cpus placement quota metadata-tokens audit
	public-pool ipv6-pool ipv6-outside underlay guest-reach guest-resolvers bgp-peer bgp-as
	event-reach image-reach issuer-reach health-check-reach
	ceph-pool ceph-user ceph-config sim-memory sim-cpu-models`)

func describeSettings(cfg *settings.Config) string {
	var text strings.Builder

	for name, value := range cfg.Fields() {
		isText := value.Kind() == reflect.String || value.Kind() == reflect.Slice

		switch {
		case isText && value.Len() == 0:
		case isText && !slices.Contains(shownSettings, name):
			fmt.Fprintf(&text, "%s: %s\n", name, omitted)
		default:
			fmt.Fprintf(&text, "%s: %v\n", name, value.Interface())
		}
	}
	return text.String()
}
