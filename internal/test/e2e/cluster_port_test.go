package e2e

import (
	"encoding/base64"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// addUnderlay gives this machine an address on a bridge without ports, which has an MTU of 1500, until the test ends.
func addUnderlay(t *testing.T, bridge, address string) {
	t.Helper()
	ip := func(args ...string) {
		if out, err := exec.Command("ip", args...).CombinedOutput(); err != nil {
			t.Fatalf("ip %v: %v\n%s", args, err, out)
		}
	}
	ip("link", "add", bridge, "up", "type", "bridge")
	t.Cleanup(func() { ip("link", "del", bridge) })
	ip("address", "add", address+"/32", "dev", bridge)
}

// launchEchoClient launches a guest that sends 100 KiB at a time through one TCP connection to an echo server, and reads it back.
// After each round, it prints its MTU and whether a ping of that size is answered. A second ping needs fragments, which
// come back with the server's MTU, even if that is larger. The guest never connects again.
func (m *Mica) launchEchoClient(t *testing.T, ami, server string, more ...string) string {
	t.Helper()
	script := `cat > /tmp/rounds <<'END'
while head -c 102400 /dev/zero && [ "$(head -c 102400 | wc -c)" = 102400 ]; do
	mtu=$(cat /sys/class/net/eth0/mtu)
	ping -c1 -W60 -s $((mtu - 28)) ` + server + ` >/dev/null && ping -c1 -W60 -s 4000 ` + server + ` >/dev/null && ping=ok || ping=lost
	echo "round mtu=$mtu ping=$ping" > /dev/console
	sleep 1
done
END
(nc ` + server + ` 7 -e /bin/sh /tmp/rounds; echo "the connection ended" > /dev/console) &
`
	return m.launch(t, ami, append(more, "UserData", base64.StdEncoding.EncodeToString([]byte(UserData(script))))...)
}

// waitForRounds waits until a guest of launchEchoClient has finished two more rounds with an MTU, and checks that it has lost nothing.
func (m *Mica) waitForRounds(t *testing.T, id, mtu string) {
	t.Helper()
	line := "round mtu=" + mtu + " ping=ok"
	before := strings.Count(m.Console(id), line)
	testkit.Wait(t, patience, id+" to print "+line, func() bool {
		console := m.Console(id)
		if strings.Contains(console, "ping=lost") || strings.Contains(console, "the connection ended") {
			t.Fatalf("%s lost traffic:\n%s", id, console[max(0, len(console)-1000):])
		}
		return strings.Count(console, line) >= before+2
	})
}

// TestGuestsSurviveOpeningTheClusterPort checks that running guests keep their connections and their MTU, and new guests
// get the tunnels' MTU and reach the old guests.
func TestGuestsSurviveOpeningTheClusterPort(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	const address = "10.213.77.1"
	m := real(t)
	addUnderlay(t, "cp-underlay", address)
	ami := m.ImportTiny()
	server := m.launch(t, ami, "UserData", base64.StdEncoding.EncodeToString([]byte(UserData("nc -ll -p 7 -e /bin/cat &\n"))))
	m.WaitConsole(server, "user-data exit", patience)
	echo := m.Guest(server)
	old := m.launchEchoClient(t, ami, echo.PrivateIP, "SubnetId", echo.Subnet)
	m.waitForRounds(t, old, "1500")

	m.CLI("token", "create", "--role", "agent", "--cluster-listen", address+":"+portOf(testkit.FreeAddress(t)))
	m.waitForRounds(t, old, "1500")
	m.waitForRounds(t, m.launchEchoClient(t, ami, echo.PrivateIP, "SubnetId", echo.Subnet), "1450")
	m.waitForRounds(t, old, "1500")
}
