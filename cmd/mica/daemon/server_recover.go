package daemon

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/client/operator"
)

// PathRecover is where the operator makes a running server without a quorum the only server of its cluster.
const PathRecover = "/v1/recover"

// errRecover ends a server, so that its log can be rewritten before it restarts.
var errRecover = errors.New("the operator has requested a recovery")

// Recovery is the response to a request at PathRecover. The server then restarts.
type Recovery struct {
	Server string
}

func (s *serverProcess) requestRecovery(w http.ResponseWriter, r *http.Request) {
	err := s.cluster.CheckQuorumLost(r.Context())
	if err == nil && s.cfg.Witness {
		err = errWitnessRecovery
	}
	if err != nil {
		operator.Refuse(w, http.StatusConflict, err)
		return
	}

	s.log.Warn("restarting as the only server of the cluster; guests keep running")
	defer s.fail(errRecover) // the listeners finish the responses that are under way
	writeJSON(w, Recovery{s.id})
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
