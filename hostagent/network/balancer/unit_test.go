package balancer

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/child/systemd/systemdtest"
)

func TestHAProxyStopsAfterTheGuests(t *testing.T) {
	host, calls := systemdtest.New(t, "running", "")
	err := haproxyIn(t.TempDir()).start(t.Context(), host)
	if err != nil || !regexp.MustCompile(`systemd-run .*--scope .*Before=libvirt-guests.service.* -- haproxy `).MatchString(calls()) {
		t.Errorf("error %v, calls:\n%s", err, calls())
	}
	host, calls = systemdtest.New(t, "stopping", "")
	err = haproxyIn(t.TempDir()).start(t.Context(), host)
	if !errors.Is(err, systemd.ErrShuttingDown) || strings.Contains(calls(), "systemd-run") {
		t.Errorf("during a shutdown: error %v, calls:\n%s", err, calls())
	}
}
