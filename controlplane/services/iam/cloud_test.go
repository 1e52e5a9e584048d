package iam_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	other  = servicetest.Operator
	myARN  = "arn:aws:iam::" + me + ":"
	denied = "UnauthorizedOperation"
)

// cloud runs authorized actions of all services in process.
type cloud struct {
	t  *testing.T
	db *store.Memory
	*kit.Env
	who action.Identity
}

// args are the members of a request.
type args map[string]any

func newCloud(t *testing.T) cloud {
	env := services.New(services.Config{Env: kit.Env{Keys: seal.New()}})
	return cloud{t, servicetest.NewDB(t), env, action.Identity{Account: me, User: "root"}}
}

func (c cloud) as(account, user string) cloud {
	c.who = action.Identity{Account: account, User: user}
	return c
}

func (c cloud) update(change func(*action.Call) error) error {
	return c.db.Update(c.t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return change(&action.Call{Tx: tx, Context: c.t.Context(), Account: c.who.Account, Region: servicetest.Region, Identity: c.who})
	})
}

// want runs an action that must fail with a code, or succeed if the code is empty. It returns the answer as JSON, or the error.
func (c cloud) want(code, name string, members args) string {
	c.t.Helper()
	service, short, _ := strings.Cut(name, ":")
	a, err := c.Registry.Find(c.Registry.Service(service), short)
	require.NoError(c.t, err)
	in := a.NewInput()
	require.NoError(c.t, json.Unmarshal([]byte(toJSON(members)), in))
	var out any
	err = c.update(func(call *action.Call) (err error) {
		out, err = c.Run(call, name, in)
		return err
	})
	if (code == "" && err != nil) || (code != "" && !apierr.Is(err, code)) {
		c.t.Errorf("%s %v as %s: %v, want the code %q", name, members, c.who.User, err, code)
	}
	if err != nil {
		return err.Error()
	}
	return toJSON(out)
}

func (c cloud) do(name string, members args) string {
	c.t.Helper()
	return c.want("", name, members)
}

// user creates a user with some statements, and returns the cloud as that user sees it.
func (c cloud) user(name string, statements ...args) cloud {
	c.t.Helper()
	c.do("iam:CreateUser", args{"UserName": name})
	if len(statements) > 0 {
		c.do("iam:PutUserPolicy", args{"UserName": name, "PolicyName": "own", "PolicyDocument": document(statements...)})
	}
	return c.as(c.who.Account, name)
}

func toJSON(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

// member returns the first string with a name in an answer.
func member(answer, name string) string {
	_, rest, _ := strings.Cut(answer, `"`+name+`":"`)
	value, _, _ := strings.Cut(rest, `"`)
	return value
}

func document(statements ...args) string {
	return toJSON(args{"Version": "2012-10-17", "Statement": statements})
}

func allow(action string) args { return args{"Effect": "Allow", "Action": action, "Resource": "*"} }

func denyIf(operator, key, value string) args {
	return args{"Effect": "Deny", "Action": "*", "Resource": "*", "Condition": args{operator: args{key: value}}}
}

func trusting(principal string) string {
	return document(args{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": args{"AWS": principal}})
}

func keyPolicy(principals ...string) string {
	return document(args{"Effect": "Allow", "Action": "kms:*", "Resource": "*", "Principal": args{"AWS": principals}})
}
