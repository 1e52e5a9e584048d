package cluster

import (
	"net/netip"
	"testing"
	"time"
)

func TestChooseHolder(t *testing.T) {
	now := time.Now()
	able := func(id string) Seen { return Seen{ID: id, Healthy: true, APIAddress: AddressStatus{Able: true}} }
	unable := func(id string) Seen { return Seen{ID: id, Healthy: true, APIAddress: AddressStatus{Problem: "no"}} }
	silent := func(id string, d time.Duration) Seen { return Seen{ID: id, Heard: now.Add(-d)} }
	leader, witness := able("leader"), able("witness")
	leader.Leader, witness.Witness = true, true

	for _, c := range []struct {
		reason, holder, want string
		servers              []Seen
	}{
		{"the leader is preferred", "", "leader", []Seen{able("a"), leader, witness}},
		{"an election does not move it", "a", "a", []Seen{able("a"), leader}},
		{"a silent holder may still have it", "a", "a", []Seen{silent("a", holderTimeout-time.Second), leader}},
		{"a new leader has not asked the holder yet", "a", "a", []Seen{{ID: "a"}, leader}},
		{"it has expired on a silent holder", "a", "leader", []Seen{silent("a", holderTimeout), leader}},
		{"the holder was removed", "a", "leader", []Seen{leader}},
		{"the holder cannot keep it", "a", "b", []Seen{unable("a"), witness, able("b")}},
		{"only the witness can", "a", "witness", []Seen{silent("a", time.Hour), unable("b"), witness}},
		{"a server has not reported yet", "", "", []Seen{{ID: "a", Healthy: true}, witness}},
		{"the witness keeps it until a server reports", "witness", "witness", []Seen{{ID: "a", Healthy: true}, witness}},
		{"the witness gives it back", "witness", "a", []Seen{witness, able("a")}},
		{"no server can", "a", "", []Seen{unable("a"), silent("b", 0)}},
	} {
		if got := chooseHolder(c.servers, c.holder, now); got != c.want {
			t.Errorf("%s: got %q, want %q", c.reason, got, c.want)
		}
	}
}

func TestParseAPIAddress(t *testing.T) {
	for text, want := range map[string]string{
		"10.0.0.5": "10.0.0.5:8443", "10.0.0.5:443": "10.0.0.5:443",
		"": "", "10.0.0.5:0": "", "10.0.0.5/24": "", "cloud.example.org": "", "127.0.0.1": "", "0.0.0.0": "", "224.0.0.1": "",
		"169.254.0.1": "", "2001:db8::5": "", "::ffff:10.0.0.5": "",
	} {
		if got, err := parseAPIAddress(text, 8443); (err == nil) != (want != "") || (err == nil && got.String() != want) {
			t.Errorf("%q: got %v and %v, want %q", text, got, err, want)
		}
	}
}

func TestJudgeTrials(t *testing.T) {
	ip, far := netip.MustParseAddr("10.0.0.5"), trial{Problem: "another network"}
	wantError(t, "one server can", judgeTrials(ip, map[string]trial{"a": far, "b": {}}), "")
	wantError(t, "no server can", judgeTrials(ip, map[string]trial{"a": far, "b": far}), "b: another network")
	wantError(t, "one server sees a user", judgeTrials(ip, map[string]trial{"a": {}, "b": {User: "a printer"}}), "used by a printer")
}
