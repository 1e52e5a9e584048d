package stacktest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Stack is a stack and the user who operates it. Its operations only begin; follow them with Want or Wait.
type Stack struct {
	ID string
	As *Caller
}

// Parameters returns the part of a request that has parameters, given their names and values in turn.
func Parameters(pairs ...string) Map {
	var list []any
	for pair := range slices.Chunk(pairs, 2) {
		list = append(list, Map{"ParameterKey": pair[0], "ParameterValue": pair[1]})
	}
	return Map{"Parameters": list}
}

// Request returns a request for a stack with a template and the IAM capabilities. more adds or replaces members.
func Request(stack, template string, more ...Map) Map {
	return merged(Map{"StackName": stack, "TemplateBody": template, "Capabilities": "CAPABILITY_NAMED_IAM"}, more...)
}

func merged(base Map, more ...Map) Map {
	out := base.Clone()
	for _, m := range more {
		maps.Copy(out, m)
	}
	return out.Clone()
}

// Create calls CreateStack.
func (c *Caller) Create(name, template string, more ...Map) Stack {
	c.cloud.t.Helper()
	return Stack{c.Do("CreateStack", Request(name, template, more...)).Text("StackId"), c}
}

// Update calls UpdateStack.
func (s Stack) Update(template string, more ...Map) Stack {
	s.As.cloud.t.Helper()
	s.As.Do("UpdateStack", Request(s.ID, template, more...))
	return s
}

// Delete calls DeleteStack.
func (s Stack) Delete(more ...Map) Stack {
	s.As.cloud.t.Helper()
	s.Do("DeleteStack", more...)
	return s
}

// Do runs an action with the stack as its StackName.
func (s Stack) Do(action string, more ...Map) Map {
	s.As.cloud.t.Helper()
	return s.As.Do(action, merged(Map{"StackName": s.ID}, more...))
}

// Row returns the stack's row.
func (s Stack) Row() *model.Stack { return store.Stacks.Get(s.As.cloud.DB.Stale(), s.ID) }

// Wait returns the status in which the current operation ends.
func (s Stack) Wait() model.StackStatus {
	c := s.As.cloud
	c.t.Helper()
	if !c.within(patience, func() bool { return !s.Row().Status.Busy() }) {
		c.t.Fatalf("the stack is still %s after %v:\n%s", s.Row().Status, patience, s.lastEvents())
	}
	return s.Row().Status
}

// Want ends the test unless the current operation ends in a status, and the stack's Events contain some texts.
func (s Stack) Want(status model.StackStatus, texts ...string) Stack {
	t := s.As.cloud.t
	t.Helper()
	if got := s.Wait(); got != status {
		t.Fatalf("the stack is %s, want %s:\n%s", got, status, s.lastEvents())
	}
	for _, text := range texts {
		if !strings.Contains(strings.Join(s.Events(), "\n"), text) {
			t.Fatalf("no event has %q:\n%s", text, s.lastEvents())
		}
	}
	return s
}

// root returns the same stack for a user whose permissions no test revokes.
func (s Stack) root() Stack { return Stack{s.ID, s.As.cloud.Root(s.As.Identity.Account)} }

// Events returns the events as "LOGICALID STATUS REASON", the oldest first.
func (s Stack) Events() (lines []string) {
	for page := (Map{}); ; {
		page = s.root().Do("DescribeStackEvents", page.Pick("NextToken"))
		for _, e := range page.Maps("StackEvents") {
			line := fmt.Sprintln(e.Text("LogicalResourceId"), e.Text("ResourceStatus"), e.Text("ResourceStatusReason"))
			lines = append(lines, strings.TrimSpace(line))
		}
		if page.Text("NextToken") == "" {
			slices.Reverse(lines)
			return lines
		}
	}
}

// lastEvents returns the newest events, and earlier failures.
func (s Stack) lastEvents() string {
	all := s.Events()
	split := max(len(all)-12, 0)
	failures := slices.DeleteFunc(all[:split:split], func(line string) bool { return !strings.Contains(line, "_FAILED") })
	return strings.Join(slices.Concat(failures[max(len(failures)-5, 0):], []string{"..."}, all[split:]), "\n")
}

// Physical returns the physical ID of a resource.
func (s Stack) Physical(logical string) string {
	s.As.cloud.t.Helper()
	return s.root().Do("DescribeStackResource", Map{"LogicalResourceId": logical}).Text("StackResourceDetail.PhysicalResourceId")
}

// Outputs returns the values of the outputs by their names.
func (s Stack) Outputs() map[string]string {
	all := map[string]string{}
	for _, o := range s.root().Do("DescribeStacks").Maps("Stacks.0.Outputs") {
		all[o.Text("OutputKey")] = o.Text("OutputValue")
	}
	return all
}
