package stacktest

import (
	"context"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/test/require"
)

// expanding returns a template of a few kB whose loops produce some MiB. used is its only resource that is created.
func expanding(mib int, used Map) string {
	var lines []string
	for n := range 4 * mib {
		lines = append(lines, strconv.Itoa(n))
	}
	line := Map{"Fn::ForEach::Line": []any{"n", lines, Map{"line${n}": strings.Repeat("${t}", 64)}}}
	notes := Map{"Fn::ForEach::Text": []any{"t", []string{strings.Repeat("x", 4096)}, line}}

	return value.JSON(Map{
		"Transform":  "AWS::LanguageExtensions",
		"Conditions": Map{"Never": Map{"Fn::Equals": []int{1, 2}}},
		"Resources":  Map{"Used": used, "Unused": Map{"Type": "AWS::IAM::Group", "Condition": "Never", "Metadata": notes}},
	})
}

func liveHeap() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

// peakReservation is a bounded.Reservation without a limit. It measures the heap whenever it has grown by some MiB.
type peakReservation struct{ reserved, heap int }

func (p *peakReservation) Grow(bytes int) bool {
	if bytes > p.reserved+8<<20 {
		p.reserved, p.heap = bytes, max(p.heap, liveHeap())
	}
	return true
}

func (*peakReservation) Renew(context.Context, int) error { return nil }

func TestNestedPreviewsShareOneBudget(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		again := Map{"Type": "AWS::CloudFormation::Stack", "Properties": Map{"TemplateURL": "s3://templates/self"}}
		url := c.PutObject("templates", "self", expanding(25, again))
		create, err := c.Env().Action("cloudformation:CreateChangeSet")
		require.NoError(t, err)
		in, _, err := provider.Decode(create, Map{
			"StackName": "test", "ChangeSetName": "a", "ChangeSetType": "CREATE", "TemplateURL": url, "IncludeNestedStacks": true,
		})
		require.NoError(t, err)

		peak, before := new(peakReservation), liveHeap()
		call := c.call(c.DB.Stale().ReadOnly())
		call.Context = bounded.WithReservation(call.Context, peak)
		_, err = create.Prepare(call.Within(call.Context), in)
		require.NoError(t, err)

		// Two plans fit into the budget, and the third does not.
		if peak.reserved < 50<<20 || peak.reserved > bounded.MaxBudget {
			t.Errorf("the request has reserved %d MiB", peak.reserved>>20)
		}
		if used := peak.heap - before; used > peak.reserved+8<<20 {
			t.Errorf("the request has used %d MiB, but reserved only %d MiB", used>>20, peak.reserved>>20)
		}
	})
}

func TestPreviewsNestOnlyAsDeepAsStacks(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		template := resources(`A: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "s3://templates/self"}}`)
		c.PutObject("templates", "self", template)
		options := Map{"ChangeSetName": "a", "ChangeSetType": "CREATE", "IncludeNestedStacks": true}

		levels := 0
		for id := c.Do("CreateChangeSet", Request("test", template, options)).Text("Id"); id != ""; levels++ {
			id = c.Do("DescribeChangeSet", Map{"ChangeSetName": id}).Text("Changes.0.ResourceChange.ChangeSetId")
		}
		if levels != 10 {
			t.Errorf("the change set has %d levels, want 10", levels)
		}
	})
}

func TestDeletedStacksKeepNoMemory(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		handle := Map{"Type": "AWS::CloudFormation::WaitConditionHandle"}
		cycle := func(mib int) {
			c.Create("test", expanding(mib, handle)).Want(model.StackCreated).Delete().Want(model.StackDeleted)
		}
		cycle(1) // the first stack loads the schemas

		before := liveHeap()
		for range 3 {
			cycle(8)
		}
		if kept := liveHeap() - before; kept > 4<<20 {
			t.Errorf("the server keeps %d MiB for deleted stacks", kept>>20)
		}
	})
}

func TestAnOperationWaitsForMemory(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		child := c.PutObject("templates", "child", expanding(2, Map{"Type": "AWS::IAM::Group"}))
		doubled := `!Sub ["${a}${a}", {a: ` + strings.Repeat("x", 100<<10) + `}]`

		// Each needs its memory at another point: the plan, a nested stack's request, and the evaluation of a resource.
		templates := []string{
			expanding(2, Map{"Type": "AWS::IAM::Group"}),
			resources(`A: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "` + child + `"}}`),
			resources(slowLine, "A: {Type: AWS::IAM::Group, DependsOn: Slow, Metadata: {Text: "+doubled+"}}"),
		}
		last := c.Create("last", templates[2])
		c.Pass(time.Second) // its plan is cached now

		c.TurnMemory.Store(150 << 10)
		stacks := []Stack{c.Create("first", templates[0]), c.Create("second", templates[1]), last}
		last.Do("SignalResource", Map{"LogicalResourceId": "Slow", "UniqueId": "a", "Status": "SUCCESS"})
		c.Pass(10 * time.Minute)
		for _, s := range stacks {
			if row := s.Row(); row.Status != model.StackCreating {
				t.Errorf("without memory, %s is %s: %s", row.Name, row.Status, row.Reason)
			}
		}

		c.TurnMemory.Store(0)
		for _, s := range stacks {
			s.Want(model.StackCreated)
		}
	})
}
