package lab

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Mica's firewall rules match PREFIX-+, and its taps begin with "micat".
func TestTheLinkIsNotTakenForOneOfMicas(t *testing.T) {
	for _, name := range []string{"lab", "t123456"} {
		if link := (Spec{Name: name}).Link(); strings.Contains(link, "-") || strings.HasPrefix(link, "micat") || len(link) > 15 {
			t.Errorf("the link of the lab %s is %s", name, link)
		}
	}
}

func TestALabOfAnOlderReleaseGoesDown(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip")
	s := Spec{Servers: 1}
	reserve(t, &s)
	l, err := Create(filepath.Join(t.TempDir(), "lab"), s, nil)
	require.NoError(t, err)
	old := "mica-" + s.Name
	require.NoError(t, l.run("ip", "link", "add", old, "type", "bridge"))
	t.Cleanup(func() { _ = l.run("ip", "link", "del", old) })
	if _, err := Create(t.TempDir(), s, nil); err == nil || !strings.Contains(err.Error(), old) {
		t.Errorf("a second lab of the same name: %v", err)
	}
	if err := l.Down(t.Context()); err != nil || linkExists(old) {
		t.Errorf("after Down: error %v, link exists %v", err, linkExists(old))
	}
}

// The process stands for an init in the middle of exec: its command line does not name the node until it reads a line.
func TestANodeIsWiredOnlyAfterItsInitHasStarted(t *testing.T) {
	l := &Lab{Dir: t.TempDir()}
	c := exec.CommandContext(t.Context(), "sh", "-c", `read line; exec sh -c "read line" "$NODE"`)
	c.Env = append(os.Environ(), "NODE="+l.dir(Switch))
	input, err := c.StdinPipe()
	if err = errors.Join(err, c.Start(), os.Mkdir(l.dir(Switch), 0o700)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Wait() })
	require.NoError(t, os.WriteFile(filepath.Join(l.dir(Switch), "init.pid"), []byte(strconv.Itoa(c.Process.Pid)), 0o600))
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if err := l.awaitInit(over, Switch); !errors.Is(err, context.Canceled) {
		t.Errorf("before exec has finished, the wait ended with %v", err)
	}
	if err := l.wire(t.Context(), Node{Name: "h1"}); err == nil || !strings.Contains(err.Error(), "the switch is off") {
		t.Errorf("wiring without a switch: %v", err)
	}
	if _, err := input.Write([]byte("\n")); err != nil {
		t.Fatal(err)
	}
	if err := l.awaitInit(t.Context(), Switch); err != nil || l.init(Switch) != c.Process.Pid {
		t.Errorf("after exec: error %v, init %d", err, l.init(Switch))
	}
}
