package cloudformation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The actions of a stack policy.
const (
	updateModify  = "Update:Modify"
	updateReplace = "Update:Replace"
	updateDelete  = "Update:Delete"
)

const (
	maxPolicy      = 16 << 10
	resourcePrefix = "LogicalResourceId/"
)

// oneOrMore is a JSON list, or a single item.
type oneOrMore[T any] []T

// UnmarshalJSON implements json.Unmarshaler. It refuses unknown members.
func (l *oneOrMore[T]) UnmarshalJSON(text []byte) error {
	if text[0] != '[' {
		text = slices.Concat([]byte("["), text, []byte("]"))
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	return d.Decode((*[]T)(l))
}

type stackPolicy struct{ Statement oneOrMore[statement] }

type statement struct {
	Sid, Effect, Principal                   string
	Action, NotAction, Resource, NotResource oneOrMore[string]
	Condition                                struct {
		StringEquals, StringLike struct{ ResourceType oneOrMore[string] }
	}
}

func (s statement) matches(act string, row *model.StackResource) bool {
	covers := func(yes, no []string, text string) bool {
		return (yes == nil || wire.Matches(yes, text)) && !wire.Matches(no, text)
	}
	return covers(s.Action, s.NotAction, act) && covers(s.Resource, s.NotResource, resourcePrefix+row.Logical) &&
		covers(s.Condition.StringEquals.ResourceType, nil, row.Type) && covers(s.Condition.StringLike.ResourceType, nil, row.Type)
}

func (s statement) check() error {
	switch {
	case s.Effect != "Allow" && s.Effect != "Deny":
		return errors.New("the Effect must be Allow or Deny")
	case s.Principal != "*":
		return errors.New(`the Principal must be "*"`)
	case (s.Action == nil) == (s.NotAction == nil):
		return errors.New("a statement needs either Action or NotAction")
	}
	for _, act := range slices.Concat(s.Action, s.NotAction) {
		if !slices.Contains([]string{updateModify, updateReplace, updateDelete, "Update:*", "*"}, act) {
			return fmt.Errorf("%.50q is not Update:Modify, Update:Replace, Update:Delete or Update:*", act)
		}
	}
	for _, name := range slices.Concat(s.Resource, s.NotResource) {
		if name != "*" && !strings.HasPrefix(name, resourcePrefix) {
			return fmt.Errorf("the resource %.50q must begin with %s", name, resourcePrefix)
		}
	}
	return nil
}

// checkPolicy returns an error unless the policy of a stack's operation allows an action on a resource.
func checkPolicy(stack *model.Stack, act string, row *model.StackResource) error {
	allowed := stack.Operation.Policy == ""
	for _, s := range decode[stackPolicy]([]byte(stack.Operation.Policy)).Statement {
		if s.matches(act, row) {
			if allowed = s.Effect == "Allow"; !allowed {
				break
			}
		}
	}
	if !allowed {
		return invalid("Action denied by stack policy: it does not allow %s for %s%s.", act, resourcePrefix, row.Logical)
	}
	return nil
}

// readPolicy returns the checked stack policy of a request, or "".
func (s *Service) readPolicy(c *action.Call, member string, body, address *string) (string, error) {
	var text string
	err := withBudget(c, func(c *action.Call) (err error) {
		text, err = s.readText(c, member, body, address)
		return err
	})
	if text = strings.TrimPrefix(text, "\ufeff"); err != nil || text == "" {
		return "", err
	}
	if len(text) > maxPolicy {
		return "", invalid("A stack policy can have at most %d KiB.", maxPolicy>>10)
	}

	var p stackPolicy
	if err = userdoc.UnmarshalJSON(text, &p); err == nil && len(p.Statement) == 0 {
		err = errors.New("it has no Statement")
	}
	for _, statement := range p.Statement {
		err = cmp.Or(err, statement.check())
	}
	if err != nil {
		return "", invalid("The stack policy is not valid: %s.", apierr.Clip(err.Error()))
	}
	return text, nil
}

func (s *Service) readNewPolicy(ctx context.Context, in *api.SetStackPolicyInput) (any, error) {
	return s.readPolicy(action.Of(ctx), "StackPolicy", in.StackPolicyBody, in.StackPolicyURL)
}

func setPolicy(c *action.Call, in *api.SetStackPolicyInput) (*api.SetStackPolicyResult, error) {
	stack, err := findStack(c, *in.StackName)
	if err != nil {
		return nil, err
	}
	if stack.Policy = c.Prepared.(string); stack.Policy == "" {
		return nil, invalid("Specify StackPolicyBody or StackPolicyURL.")
	}
	return &api.SetStackPolicyResult{}, store.Stacks.Put(c.Tx, stack)
}

func getPolicy(c *action.Call, in *api.GetStackPolicyInput) (*api.GetStackPolicyOutput, error) {
	stack, err := findStack(c, *in.StackName)
	return &api.GetStackPolicyOutput{StackPolicyBody: ptr.NonZero(ptr.Val(stack).Policy)}, err
}
