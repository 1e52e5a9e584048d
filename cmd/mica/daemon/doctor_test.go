package daemon

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestIncomingPortsFollowTheSettings(t *testing.T) {
	const api = "tcp 127.0.0.1:8443, tcp 127.0.0.1:8080"
	for flags, want := range map[string]string{
		"":                   api,
		"--listen-dns :5353": api + ", tcp :5353, udp :5353",
		"--cluster-listen 10.0.0.1:7443 --tunnel-port 8472": api +
			", tcp 10.0.0.1:7443, tcp 10.0.0.1:7446, udp 10.0.0.1:8472, udp 10.0.0.1:7447, udp 10.0.0.1:7448",
		"--underlay 10.1.0.1 --wireguard-port 500": api + ", tcp 10.1.0.1:7446, udp 10.1.0.1:4789, udp 10.1.0.1:500, udp 10.1.0.1:501",
	} {
		cfg, err := load(t, append(strings.Fields(flags), "--data-dir", t.TempDir())...)
		require.NoError(t, err)

		var got []string
		for _, p := range incomingPorts(cfg) {
			if p.Address != "" {
				got = append(got, p.Protocol+" "+p.Address)
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q needs %q, want %s", flags, got, want)
		}
	}
}
