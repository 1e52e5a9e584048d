package lifetime

import (
	"os"
	"runtime/debug"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	testkit.OwnMounts()                                                                   // each simulated host's disk is a tmpfs, which can really be full
	guardian.Clock = func() time.Duration { return time.Duration(time.Now().UnixNano()) } // the simulation's
	debug.SetGCPercent(400)
	os.Exit(m.Run())
}
