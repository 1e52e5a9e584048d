package e2e

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/config/rules"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const configGuide = "aws-config.md"

// TestAWSConfigClosesPort22 sets Config up with the guide's commands. Each change is recorded and announced once, also across a crash.
//
//testrun:covers controlplane/services/config
func TestAWSConfigClosesPort22(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	m := Start(t, Options{Sim: true})
	team := m.NewAccount("team")
	for _, heading := range []string{"Start recording", "Add a rule", "Close the port automatically"} {
		team.followGuide(configGuide, heading, "account="+team.Keys.Account)
	}

	script, err := os.ReadFile("testdata/config.py")
	require.NoError(t, err)
	run := func(calls string) string { return team.Python(string(script) + calls) }

	// step runs a function of the script. It compares the group's whole history, and the messages since the last step.
	step := func(function, history, messages, alerts string) {
		t.Helper()
		run(function + "(); flush_events()")
		testkit.Wait(t, patience, "all events to be delivered", func() bool { return !strings.Contains(m.CLI("events"), "{") })

		want := fmt.Sprintf("history [%s]\nevents [%s]\nchannel [%[2]s]\nviolations [%s]", history, messages, alerts)
		if got := run("report()"); got != want {
			t.Fatalf("after %s:\n%s\nwant:\n%s", function, got, want)
		}
	}

	const openedAndClosed = "COMPLIANT NON_COMPLIANT closed open"
	step("create_group", "closed", "COMPLIANT closed", "")
	step("open_and_await_closing", "closed open closed", openedAndClosed, "NON_COMPLIANT")

	m.Kill()
	m.Up()
	step("evaluate_everything", "closed open closed", "", "")

	step("open_while_stopped", "closed open closed", "", "")
	step("resume", "closed open closed open closed", openedAndClosed, "NON_COMPLIANT")
}

func TestAWSConfigGuideIsComplete(t *testing.T) {
	testkit.NotShort(t)
	compare := func(heading, pattern string, want []string) {
		got := regexp.MustCompile(pattern).FindAllString(guideSection(t, configGuide, heading), -1)
		slices.Sort(got)
		if len(want) == 0 || !slices.Equal(got, want) {
			t.Errorf("the section %q lists %q, want %q", heading, got, want)
		}
	}
	compare("Managed rules", `[A-Z0-9]+_\w+`, slices.Sorted(maps.Keys(rules.Managed)))

	// The refusal of an unknown type lists all types, in order.
	const resourceType = `AWS::\w+::\w+`
	refusal := Start(t, Options{Sim: true}).Python(`config = boto3.client("config", endpoint_url=os.environ["MICA_ENDPOINT"])
print(fails("InvalidRecordingGroupException", config.put_configuration_recorder, ConfigurationRecorder={
    "roleARN": "arn:aws:iam::` + Account + `:role/config", "recordingGroup": {"resourceTypes": ["AWS::RDS::DBInstance"]}}).split("The types are")[1])`)
	compare("Recorded types", resourceType, regexp.MustCompile(resourceType).FindAllString(refusal, -1))
}
