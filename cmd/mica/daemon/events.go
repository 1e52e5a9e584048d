package daemon

import (
	"path/filepath"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
)

func (s *serverProcess) newTargets() *eventbus.Targets {
	return &eventbus.Targets{Operator: s.cfg.AccountID, Commands: s.cfg.EventCommands, Dir: filepath.Join(s.cfg.DataDir, "events"), Reach: s.cfg.EventNetworks, Mail: s.cfg.Mailer}
}
