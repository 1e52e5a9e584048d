package cli

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
)

func TestAWSEndpointsAreRecognized(t *testing.T) {
	for host, want := range map[string]bool{
		"ec2.amazonaws.com": true, "EC2-FIPS.us-east-1.amazonaws.com:443": true,
		"vpce-1.ec2.eu-west-1.vpce.amazonaws.com": true, "ec2.eu-west-1.api.aws": true,
		"ec2-1-2-3-4.eu-west-1.compute.amazonaws.com": false, "ec2.example.org": false, "127.0.0.1:8443": false,
	} {
		if isAWS("https://"+host+"/") != want {
			t.Errorf("%s: want %t", host, want)
		}
	}
}

func TestNamesCannotControlTheTerminal(t *testing.T) {
	if got := Printable("a\x1b[2J\u009b\u202e\né"); got != "a?[2J???é" {
		t.Errorf("got %q", got)
	}
}

func TestQuote(t *testing.T) {
	for _, c := range []struct{ word, system, want string }{
		{"web-1", "linux", "web-1"}, {"", "darwin", "''"}, {"it's a $1", "linux", `'it'\''s a $1'`},
		{"web-1", "windows", "web-1"}, {`C:\Program Files\mica.exe`, "windows", `"C:\Program Files\mica.exe"`},
		{`C:\keys\`, "windows", `"C:\keys\\"`}, {`a "b"`, "windows", `"a ""b"""`},
	} {
		if got := quote(c.word, c.system); got != c.want {
			t.Errorf("%s on %s: got %s, want %s", c.word, c.system, got, c.want)
		}
	}
}

func TestACanceledJobHasNotFailed(t *testing.T) {
	for _, c := range []struct{ state, reason, want string }{
		{"failed", model.JobCanceled, "canceled"}, {"undoing", model.JobCanceled, "canceling"}, {"failed", "the host is full", "failed"},
	} {
		if got := JobState(c.state, c.reason); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
