package kernel_test

import (
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// TestConnectionsOutliveTheirRule checks that, as on EC2, a tracked connection survives a change of its rule, also
// under a new agent, while new connections are blocked. The connection ends when one of its interfaces leaves the
// group.
func TestConnectionsOutliveTheirRule(t *testing.T) {
	w := newWorld(t)
	v := w.pair()
	db := &v.Groups[1]
	w.boot()
	a := w.guests[eniID(0xa)]
	var conns []net.Conn
	for _, to := range []string{"10.7.1.6:80", "10.7.2.5:80"} { // bridged and routed
		w.guests[map[string]string{"10.7.1.6:80": eniID(0xb), "10.7.2.5:80": eniID(0xc)}[to]].listen(80)
		conns = append(conns, a.open(to))
	}
	all := db.Ingress
	goOn := func(when string, open bool) {
		t.Helper()
		for _, c := range conns {
			if !talks(c) {
				t.Errorf("%s: the connection to %s does not go on", when, c.RemoteAddr())
			}
			if got := a.reaches(c.RemoteAddr().String()); got != open {
				t.Errorf("%s: a new connection to %s works: %v, want %v", when, c.RemoteAddr(), got, open)
			}
		}
	}
	db.Ingress = all[1:]
	w.update()
	goOn("without the rule", false)
	db.Ingress = []plan.Rule{tcp(83, everywhere)}
	w.update()
	goOn("after another change", false)
	w.again()
	w.apply()
	goOn("under a new agent", false)
	equal := all[0]
	equal.ID = "sgr-another"
	db.Ingress = []plan.Rule{equal}
	w.update()
	goOn("with an equal rule", true)
	db.Ingress = nil
	w.update()
	goOn("without it again", false)
	v.Interfaces[1].Groups = []string{sgID(1)} // the bridged one leaves the group
	w.update()
	if talks(conns[0]) {
		t.Error("a connection goes on whose interface left the group that had the rule")
	}
	if !talks(conns[1]) {
		t.Error("and one whose interface did not leave it ended")
	}
}

// TestUntrackedConnectionsWaitForTheirRule covers traffic that is open to all addresses, which EC2 does not track. It
// stops as soon as its rule is removed, and resumes with an equal rule, unless another interface has the address by
// then.
func TestUntrackedConnectionsWaitForTheirRule(t *testing.T) {
	w := newWorld(t)
	v := w.pair()
	db := &v.Groups[1]
	w.boot()
	b, c := w.guests[eniID(0xb)], w.guests[eniID(0xc)]
	b.listen(82)
	conn := c.open("10.7.1.6:82")
	all := db.Ingress
	db.Ingress = all[:1]
	w.update()
	if talks(conn) {
		t.Error("a connection goes on that EC2 would not track")
	}
	db.Ingress = slices.Clone(all)
	w.update()
	testkit.Wait(t, 20*time.Second, "the connection to go on", func() bool { return talks(conn) })

	db.Ingress = all[:1]
	w.update()
	heir := v.Interfaces[1]
	heir.ID = eniID(0xbb)
	v.Interfaces = append(slices.Delete(slices.Clone(v.Interfaces), 1, 2), heir)
	db.Ingress = all
	w.update()
	if steps := strings.Join(w.k.LastSteps(), "\n"); strings.Contains(steps, "resume") {
		t.Errorf("a connection went on to the heir of its address:\n%s", steps)
	}
}
