package daemon

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/cmd/mica/settings"
)

// errRecover ends a server, so that its log can be rewritten before it restarts.
var errRecover = errors.New("the operator has requested a recovery")

// checkRecovery returns an error unless this server may become the only server of its cluster.
func (s *serverProcess) checkRecovery(ctx context.Context) error {
	err := s.cluster.CheckQuorumLost(ctx)
	if err == nil && s.cfg.Witness {
		return errWitnessRecovery
	}
	return err
}

func (s *serverProcess) stopForRecovery() {
	s.log.Warn("restarting as the only server of the cluster; guests keep running")
	s.fail(errRecover)
}

var errWitnessRecovery = errors.New("this server is a witness, which cannot run the cloud. Recover on another server. If all of them are " +
	"lost, set `witness: false` here, restart the server, and run the command again")

// recoverIfRequested handles the error with which a server has stopped. It returns ErrRestart after a recovery.
func recoverIfRequested(c *settings.Config, stopped error) error {
	if !errors.Is(stopped, errRecover) {
		return stopped
	}
	if _, err := Recover(c); err != nil {
		return fmt.Errorf("recover: %w", err)
	}
	return ErrRestart
}
