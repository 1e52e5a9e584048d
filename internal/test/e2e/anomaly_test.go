package e2e

import (
	"os"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAnomalyAlarmNotifies gives the guide's alarm two weeks of history, and then an unusual load.
// A running Mica's costs cannot be backdated, so TestCostAnomalyByBoto in costexplorer covers spending.
//
//testrun:covers controlplane/monitor controlplane/services/cloudwatch
func TestAnomalyAlarmNotifies(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	team := Start(t, Options{Sim: true}).NewAccount("team")
	script, err := os.ReadFile("testdata/anomaly.py")
	require.NoError(t, err)

	topic := team.Python(string(script) + "print(subscribe()); publish_history()")
	team.followGuide("anomalies.md", "Create an alarm on unusual load", "topic="+topic)
	team.Python(string(script) + "check_alarm()")

	team.followGuide("anomalies.md", "Set a time zone or exclude an incident")
	team.Python(string(script) + "check_exclusion()")
}
