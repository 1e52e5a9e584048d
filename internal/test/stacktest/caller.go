package stacktest

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// Caller decodes, authorizes and runs actions, without HTTP. Requests and responses are those of provider.Resource.Call. An action
// without a prefix such as "ec2:" is CloudFormation's.
type Caller struct {
	Identity action.Identity
	cloud    *Cloud
}

// AllowAll is a statement for User.
const AllowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

// Deny returns a statement that denies an action.
func Deny(action string) string { return `{"Effect":"Deny","Action":"` + action + `","Resource":"*"}` }

// User returns an IAM user whose policy has the statements. It creates the user, or replaces its policy.
func (c *Caller) User(name string, statements ...string) *Caller {
	c.cloud.t.Helper()
	if _, err := c.Try("iam:GetUser", Map{"UserName": name}); err != nil {
		c.Do("iam:CreateUser", Map{"UserName": name})
	}
	policy := `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`
	c.Do("iam:PutUserPolicy", Map{"UserName": name, "PolicyName": "test", "PolicyDocument": policy})

	user := *c
	user.Identity.User = name
	return &user
}

// Do runs an action. An error ends the test.
func (c *Caller) Do(name string, request Map) Map {
	c.cloud.t.Helper()
	response, err := c.Try(name, request)
	if err != nil {
		c.cloud.t.Fatalf("%s: %v", name, err)
	}
	return response
}

// Refused checks that an action fails. want is the error code, optionally followed by ": " and a part of the message.
func (c *Caller) Refused(want, name string, request Map) {
	c.cloud.t.Helper()
	code, message, _ := strings.Cut(want, ": ")
	if _, err := c.Try(name, request); !apierr.Is(err, code) || !strings.Contains(err.Error(), message) {
		c.cloud.t.Errorf("%s:\n got %v\nwant %s", name, err, want)
	}
}

// Try runs an action that may fail.
func (c *Caller) Try(name string, request Map) (response Map, err error) {
	if !strings.Contains(name, ":") {
		name = "cloudformation:" + name
	}
	env, db := c.cloud.Env(), hookedDB{c.cloud.DB, c.cloud}
	a, err := env.Action(name)
	if err != nil {
		return nil, err
	}

	var r *provider.Resource
	fetched := map[string]provider.Fetched{}
	attempt := func(tx *store.Tx) error {
		r = &provider.Resource{Provider: &provider.Provider{Type: name}, Env: env, As: c.call(tx), Fetched: fetched}
		return r.Attempt(func() { response = r.Call(name, request.Clone()) })
	}
	for {
		r = nil
		if a.Mutates {
			err = db.Update(c.cloud.t.Context(), store.Meta{Action: a.Name, Actor: c.Identity.ARN()}, attempt)
		} else {
			err = attempt(db.Stale().ReadOnly())
		}
		if r == nil || r.Need == nil {
			return response, err
		}

		result, err := r.Need.Run(c.call(db.Stale().ReadOnly()))
		fetched[r.Need.Key] = provider.Fetched{Result: result, Err: err}
	}
}

func (c *Caller) call(tx *store.Tx) *action.Call {
	who := c.Identity
	return &action.Call{Tx: tx, Context: c.cloud.t.Context(), Account: who.Account, Region: who.Region, Actor: who.ARN(), Identity: who}
}

// PutObject stores an object and returns its URL. It creates the bucket if that does not exist.
func (c *Caller) PutObject(bucket, key, body string) string {
	t, env := c.cloud.t, c.cloud.Env()
	t.Helper()
	if env.Bucket(c.cloud.DB.Stale(), bucket) == nil {
		c.Do("s3:CreateBucket", Map{"Bucket": bucket, "CreateBucketConfiguration": Map{"LocationConstraint": c.Identity.Region}})
	}

	b := env.Bucket(c.cloud.DB.Stale(), bucket)
	require.NoError(t, b.Put(t.Context(), key, http.Header{}, strings.NewReader(body), int64(len(body))))
	return "https://" + bucket + ".s3." + c.Identity.Region + ".amazonaws.com/" + key
}
