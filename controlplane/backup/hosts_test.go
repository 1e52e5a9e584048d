package backup

import (
	"context"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/proto/agentpb"
)

type disconnected struct{}

func (disconnected) Connected(string) bool { return false }

func (disconnected) Command(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
	return nil, dispatch.ErrNoHost
}

func TestAHostThatHasNotReconnectedIsNoProblem(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.on(Settings{})
		c.stop()
		c.Hosts = disconnected{}
		c.start()
		c.pass(5 * time.Second)
		if problems := c.Problems(c.db.Stale(), time.Now()); len(problems) > 0 {
			t.Errorf("the new leader reports %q", problems)
		}
	})
}
