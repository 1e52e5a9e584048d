package console

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/inspector/osv"
)

func TestTheLargestAdvisoryFeedPassesTheConsole(t *testing.T) {
	if want := 2 * osv.MaxData; maxAdvisoryBody < want {
		t.Errorf("the console accepts %d bytes, but the operator's API accepts %d", maxAdvisoryBody, want)
	}
}
