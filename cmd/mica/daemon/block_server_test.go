package daemon

import (
	"errors"
	"regexp"
	"testing"

	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/child/systemd/systemdtest"
)

func TestTheBlockServerStopsAfterTheGuests(t *testing.T) {
	host, _ := systemdtest.New(t, "running", "")
	c, err := blocksProcess(t.Context(), host, "/run/mica")
	if err != nil || !regexp.MustCompile(`systemd-run .*Before=libvirt-guests.service.* blocks --run-dir /run/mica$`).MatchString(c.String()) {
		t.Errorf("command %v, error %v", c, err)
	}
	host, _ = systemdtest.New(t, "stopping", "")
	if c, err := blocksProcess(t.Context(), host, "/run/mica"); !errors.Is(err, systemd.ErrShuttingDown) {
		t.Errorf("during a shutdown: command %v, error %v", c, err)
	}
}
