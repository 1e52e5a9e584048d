package instance

import (
	"strings"
	"testing"
)

func TestCopyNamesOneInstance(t *testing.T) {
	for line, want := range map[string]string{
		"a web:/tmp": "web", "web:a web:b .": "web", "./a:b web:": "web",
		"a b": "", "web:a db:b": "", "web:a db:a .": "", "a web:b .": "",
	} {
		if got, err := instanceOfCopy(strings.Fields(line)); got != want || (err == nil) != (want != "") {
			t.Errorf("%s: got %q, %v; want %q", line, got, err, want)
		}
	}
}

func TestCopyTakesTheRouteOfSSH(t *testing.T) {
	target := sshTarget{id: "i-1", user: "alpine", namespace: "vpc"}
	ssh := target.command(sshOptions{identity: "key"}, "known")
	got := strings.Join(scpCommand(ssh, "2001:db8::1", true, []string{"-a", "web:/tmp"}), " ")

	if !strings.HasPrefix(got, `ip netns exec vpc scp -o User="alpine" -o HostKeyAlias=i-1 `) ||
		!strings.HasSuffix(got, " -i key -r -- -a [2001:db8::1]:/tmp") {
		t.Error(got)
	}
}
