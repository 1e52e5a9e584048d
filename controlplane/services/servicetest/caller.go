package servicetest

import (
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// Caller runs actions in the test's process. It decodes, authorizes and runs a request as the front does, but without
// HTTP, client tokens or dry runs.
//
// A request is an action and its members in JSON, such as `DeleteTopic {"TopicArn":"$topic"}`. An action of another
// service has a prefix, as in ec2:CreateVpc. Members have their names on the wire. $name stands for an entry of Vars.
type Caller struct {
	DB   *store.Memory
	Env  *kit.Env
	Vars map[string]string

	t       testing.TB
	service string
	who     action.Identity
}

// NewCaller returns the root of Account in a new cloud. service is the API name of the service under test.
func NewCaller(t testing.TB, service string, changes ...func(*services.Config)) *Caller {
	t.Helper()
	cfg := services.Config{Env: kit.Env{Operator: Operator, Keys: seal.New()}, EC2: ec2.Deps{
		Regions: []ec2.Region{{Name: Region, Zones: []ec2.Zone{{Name: Zone, ID: "euc1-az1"}}}}, PublicPool: netip.MustParsePrefix("100.127.0.0/24"),
	}}
	for _, change := range changes {
		change(&cfg)
	}
	c := &Caller{DB: NewDB(t), Env: services.New(cfg), Vars: map[string]string{}, t: t, service: service}
	return c.Root(Account, Region)
}

// Root returns the root of an account in the same cloud, with the same Vars.
func (c *Caller) Root(account, region string) *Caller {
	root := *c
	root.who = action.Identity{Account: account, Region: region, User: "root"}
	return &root
}

// User creates an IAM user whose policy has the statements, and returns that user. Statements can use Vars.
func (c *Caller) User(statements ...string) *Caller {
	c.t.Helper()
	user := c.Root(c.who.Account, c.who.Region)
	name := "user" + strconv.Itoa(store.IdentitiesByName.Count(c.DB.Stale(), ""))
	policy := `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`
	user.Do(`iam:CreateUser {"UserName":%q}`, name)
	user.Do(`iam:PutUserPolicy {"UserName":%q,"PolicyName":"test","PolicyDocument":%q}`, name, policy)
	user.who.User = name
	return user
}

// WithAgent returns the same caller with a User-Agent.
func (c *Caller) WithAgent(agent string) *Caller {
	next := *c
	next.who.Agent = agent
	return &next
}

// DenyIf returns a statement that denies all actions under a condition, such as ("StringEquals", "sns:Protocol", "http").
func DenyIf(operator, key, value string) string {
	return fmt.Sprintf(`{"Effect":"Deny","Action":"*","Resource":"*","Condition":{%q:{%q:%q}}}`, operator, key, value)
}

// DenyOn returns a statement that denies an action on a resource. Both may have wildcards.
func DenyOn(action, resource string) string {
	return fmt.Sprintf(`{"Effect":"Deny","Action":%q,"Resource":%q}`, action, resource)
}

// Tags returns a JSON list of n different tags.
func Tags(n int) string {
	tags := make([]string, n)
	for i := range tags {
		tags[i] = fmt.Sprintf(`{"Key":"key%d","Value":"v"}`, i)
	}
	return "[" + strings.Join(tags, ",") + "]"
}

// Update changes the state directly, for what no action can do.
func (c *Caller) Update(change func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, ledger.Wrap(c.DB).Update(c.t.Context(), store.Meta{}, change))
}

// Do runs a request, formatted as by fmt.Sprintf. An error ends the test.
func (c *Caller) Do(request string, args ...any) Answer {
	c.t.Helper()
	answer, err := c.Try(fmt.Sprintf(request, args...))
	if err != nil {
		c.t.Fatalf("%.200s: %v", fmt.Sprintf(request, args...), err)
	}
	return answer
}

// Try runs a request that may fail.
func (c *Caller) Try(request string) (Answer, error) {
	out, err := c.run(request)
	answer := Answer{t: c.t}
	text, _ := json.Marshal(out) // generated types have only what JSON can hold
	_ = json.Unmarshal(text, &answer.tree)
	return answer, err
}

// Refused checks that a request fails. want is the error code, optionally followed by ": " and a part of the message.
func (c *Caller) Refused(want, request string, args ...any) {
	c.t.Helper()
	code, message, _ := strings.Cut(want, ": ")
	if _, err := c.run(fmt.Sprintf(request, args...)); !apierr.Is(err, code) || !strings.Contains(err.Error(), message) {
		c.t.Errorf("%.200s:\n got %v\nwant %s", fmt.Sprintf(request, args...), err, want)
	}
}

// Denied checks that the caller's policies refuse a request.
func (c *Caller) Denied(request string, args ...any) {
	c.t.Helper()
	c.Refused("UnauthorizedOperation", request, args...) // each protocol translates this code
}

func (c *Caller) run(request string) (out wire.Output, err error) {
	name, members, _ := strings.Cut(os.Expand(request, func(name string) string { return c.Vars[name] }), " ")
	service, short, found := strings.Cut(name, ":")
	if !found {
		service, short = c.service, name
	}
	a, err := c.Env.Registry.Find(c.Env.Registry.Service(service), short)
	if err != nil {
		return nil, err
	}
	tree, err := query.ParseJSON([]byte(members))
	if err != nil {
		return nil, err
	}
	in := a.NewInput()
	if err := query.Decode(tree, in); err != nil {
		return nil, err
	}
	handle := func(tx *store.Tx) (err error) {
		call := &action.Call{Tx: tx, Context: c.t.Context(), Account: c.who.Account, Region: c.who.Region, Actor: c.who.ARN(), Identity: c.who}
		if err := c.Env.Check(call, service+":"+short, in); err != nil {
			return err
		}
		if call.Prepared, err = a.Prepare(call.Within(call.Context), in); err == nil {
			out, err = a.Call(call, in)
		}
		return err
	}
	if a.Mutates {
		err = ledger.Wrap(c.DB).Update(c.t.Context(), store.Meta{}, handle)
	} else {
		err = handle(c.DB.Stale().ReadOnly())
	}
	return out, err
}

// Answer is the answer to a request.
type Answer struct {
	t    testing.TB
	tree any
}

// Get returns the value at a path such as "Tags.0.Key", or "" if the answer has none. "Tags.#" is the length of a list.
func (a Answer) Get(path string) string {
	at := a.tree
	for step := range strings.SplitSeq(path, ".") {
		list, _ := at.([]any)
		object, _ := at.(map[string]any)
		at = object[step]
		if i, err := strconv.Atoi(step); err == nil && i < len(list) {
			at = list[i]
		} else if step == "#" {
			at = len(list)
		}
	}
	if at == nil {
		return ""
	}
	return fmt.Sprint(at)
}

// Want checks the value at a path, and returns the answer for more checks.
func (a Answer) Want(path, want string) Answer {
	a.t.Helper()
	if got := a.Get(path); got != want {
		a.t.Errorf("%s is %q, want %q", path, got, want)
	}
	return a
}
