package sitevpn

import (
	"fmt"
	"strings"
	"testing"
)

// internal/test/vpctest runs the engines themselves.

func TestParseRoutes(t *testing.T) {
	for version, pathAttribute := range map[string]string{"BIRD 2": "BGP.as_path", "BIRD 3": "bgp_path"} {
		reply := fmt.Sprintf(`Table tu_1_table:
192.168.8.0/24       unicast [tu_1 10:00:00.000] * (100) [AS65002i]
	via 169.254.10.2 on tu-1
	%[1]s: 65000 65000 65002

10.8.0.0/16          unicast [tu_1 10:00:00.000] * (100) [AS65000i]
	via 169.254.10.2 on tu-1
	%[1]s: 65000`, pathAttribute)

		var got string
		for _, route := range parseRoutes(strings.Split(reply, "\n")) {
			got += fmt.Sprintf("%s:%d ", route.Destination, route.PathLength)
		}
		if want := "10.8.0.0/16:1 192.168.8.0/24:3 "; got != want {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}

func TestExplainLogUsesTheNewestCause(t *testing.T) {
	const (
		wrongKey    = "05[IKE] tried 1 shared key for '198.51.100.1' - '198.51.100.2', but MAC mismatched\n"
		established = "07[IKE] CHILD_SA tunnel{1} established with SPIs c1_i c2_o\n"
		silent      = "09[IKE] retransmit 1 of request with message ID 0\n"
		other       = "11[NET] sending packet\n"
	)

	for log, want := range map[string]string{
		wrongKey + other:                "pre-shared key",
		wrongKey + established + other:  "",
		wrongKey + established + silent: "does not answer",
	} {
		if got := explainLog(log); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("got %q, want %q for:\n%s", got, want, log)
		}
	}
}
