package e2e

import (
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestGuestsSignalTheirStacks deploys two stacks with the AWS CLI. One guest signals success, and the other causes a rollback.
//
//testrun:covers internal/guest/stacksignal
func TestGuestsSignalTheirStacks(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := withSavedDebian(t, "--guest-resolvers", testkit.FreeAddress(t)) // an unknown name must not resolve to AWS
	subnet := m.segment("10.9.0.0/16", "10.9.0.0/24").subnet
	deploy := func(stack, setup string) error {
		_, err := m.AWS("cloudformation", "deploy", "--stack-name", stack, "--template-file", "testdata/stack-signals.yaml",
			"--parameter-overrides", "Image="+m.ami, "Type="+savedType, "Subnet="+subnet, "Setup="+setup)
		return err
	}
	show := func(command, stack, query string) string {
		return m.MustAWS(nil, "cloudformation", command, "--stack-name", stack, "--query", query, "--output", "text")
	}
	const events = "StackEvents[].[LogicalResourceId, ResourceStatus, ResourceStatusReason]"

	var good, bad error
	var both sync.WaitGroup
	both.Go(func() { good = deploy("good", "true") })
	both.Go(func() { bad = deploy("bad", "false") })
	both.Wait()

	if good != nil {
		t.Fatalf("%v\n%s", good, show("describe-stack-events", "good", events))
	}
	if got := show("describe-stacks", "good", "Stacks[0].Outputs[0].OutputValue"); got != `{"curl":"plain","script":"hello"}` {
		t.Errorf("the wait condition's data is %s", got)
	}

	history := show("describe-stack-events", "bad", events)
	_, failure, found := strings.Cut(history, "CREATE_FAILED\tReceived FAILURE signal with UniqueId ")
	if bad == nil || !found || !strings.HasPrefix(history, "bad\tROLLBACK_COMPLETE") {
		t.Fatalf("the failing deployment returned %v:\n%s", bad, history)
	}
	if id, _, _ := strings.Cut(failure, "."); m.state(id) != "terminated" {
		t.Errorf("after the rollback, %s is %s", id, m.state(id))
	}
}
