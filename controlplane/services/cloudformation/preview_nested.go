package cloudformation

import (
	"errors"
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// These limit the time that one request takes for nested templates. It looks at templates of at most nestedBudget in total, and
// each counts as at least nestedMinimum. What a template's functions produce is faster than parsing, and counts as a fraction.
const (
	nestedBudget     = 8 << 20
	nestedMinimum    = 64 << 10
	producedFraction = 8
)

// nesting is what the previews of a stack and its nested stacks share.
type nesting struct {
	spent   int
	changes map[string]nestedChanges
	pins    *pins
}

// nestedChanges is the change set of a nested stack. It is stored within its root's, and cannot be executed by itself.
type nestedChanges struct {
	StackID, StackName string
	Changes            []*api.Change
}

// storedChanges is the JSON in model.ChangeSet.
type storedChanges struct {
	Changes []*api.Change
	Nested  map[string]nestedChanges // by their ARNs
}

// previewChild checks and pins the template of a nested stack. For a change set, it also finds the nested stack's changes.
func (p *previewer) previewChild(as *action.Call, r *template.Resource, properties value.Map) error {
	budget := bounded.BudgetOf(as)
	n, address := p.in.nesting, properties.Text("TemplateURL")
	if !template.IsKnown(address) || n.spent+budget.Produced()/producedFraction > nestedBudget || p.in.depth+1 >= maxNesting {
		return nil // the operation checks it
	}

	like := p.childVersion(as, r)
	mark := budget.Held()
	body, err := p.readNested(as, n.pins, address)
	if err == nil {
		_, _, err = p.readTemplate(as, &body, nil, like)
	}
	budget.ReturnTo(mark)
	n.spent += max(len(body), nestedMinimum)
	switch {
	case errors.Is(err, template.ErrOverBudget):
		return nil // the operation has a new budget
	case apierr.Is(err, "ValidationError"):
		return invalid("In the nested stack %s: %s", r.Name, p.Secrets.Mask(reasonOf(err)))
	case err != nil:
		return err
	}
	n.pins.templates[address] = body

	child, err := findStack(as, ptr.Val(p.rows[r.Name]).Physical)
	if err != nil {
		child = newStack(as, "nested")
	}
	in := input{
		body: &body, capabilities: p.version.Capabilities, inherited: p.Secrets, setsTags: true, tentative: true,
		changeSet: p.in.changeSet, nesting: n, depth: p.in.depth + 1, like: like,
		parameters: decode[[]*api.Parameter](encode(childParameters(properties))),
		tags:       decode[[]wire.Tag](encode(provider.TagList(provider.TagsIn(properties["Tags"])))),
	}

	// The child's preview pins its own inputs. It can depend on values that do not exist yet, or need more than the rest of the
	// budget. Its changes then stay unknown.
	proposed, err := p.propose(asParent(as, p.stack), child, in)
	if err != nil {
		return nil
	}
	if p.in.changeSet == "" {
		budget.ReturnTo(mark)
		return nil
	}

	id := fmt.Sprint(p.in.changeSet, nestedSeparator, len(n.changes))
	n.changes[id], p.planned[r.Name].ChangeSetId = nestedChanges{child.ID, child.Name, proposed.changes}, &id
	for _, o := range proposed.outputs {
		if child.Status != "" { // a new stack's name is not known yet
			p.childOutputs[r.Name+".Outputs."+o.Key] = o.Value
		}
	}
	return nil
}

// nestedSeparator follows the root's ARN in the ARN of a nested change set. A name cannot contain it.
const nestedSeparator = "/nested:"

func rootChangeSet(name string) string {
	root, _, _ := strings.Cut(name, nestedSeparator)
	return root
}
