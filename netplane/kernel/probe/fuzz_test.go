package probe

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzCounters(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) { parseCounters(strings.NewReader(text)) },
		"*filter\n:FORWARD DROP [0:0]\n:sg-1 - [0:0]\n[3:180] -A sg-1 -p tcp -m comment --comment \"a b\" -j ACCEPT\n-A FORWARD -j sg-1\nCOMMIT\n")
}
