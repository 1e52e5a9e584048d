package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleEventRules checks the warning about a rule that never fires, and the buttons of a rule with a target.
func TestConsoleEventRules(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	m.Python(`
of = lambda service: boto3.client(service, endpoint_url=os.environ["MICA_ENDPOINT"])
events = of("events")
events.put_rule(Name="stopped", EventPattern=json.dumps({"source": ["aws.ec2"], "detail": {"state": ["stopped"]}}))
events.put_rule(Name="nightly", ScheduleExpression="cron(0 2 * * ? *)")
events.put_rule(Name="functions", EventPattern=json.dumps({"source": ["aws.lambda"]}))
topic = of("sns").create_topic(Name="chat")["TopicArn"]
events.put_targets(Rule="functions", Targets=[{"Id": "chat", "Arn": topic}])
`)

	b := m.Browser()
	b.Do(countRequests, chromedp.Reload())
	b.SignIn()
	b.load("/event-rules")
	b.Sees("cron(0 2 * * ? *)")
	b.Sees(":chat")
	b.Sees("The rule never fires")
	b.fitsLaptop("/event-rules")
	b.Inspect("event rules")

	b.ClickInRow("nightly", "Disable")
	b.Sees("Disabled")
	b.ClickInRow("nightly", "Enable")
	b.until("all rules to be enabled", `() => !document.body.innerText.includes("Disabled")`)

	// The warning goes with its rule, so the other rules have none.
	b.ClickInRow("functions", "Delete")
	b.Submit()
	b.until("the rule to be gone", `() => !document.body.innerText.includes("aws.lambda")`)
	b.lacks("The rule never fires")
	b.Sees("stopped")
}
