package iam_test

import (
	"context"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	gen "github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// may asks whether a caller may do something. Resources are ARNs, or other actions before them.
func may(w *world, a *iam.Access, who action.Identity, name string, resources ...wire.Resource) error {
	who.Account = w.account
	c := &action.Call{Tx: w.db.Stale().ReadOnly(), Context: context.Background(), Account: w.account, Region: "north-1", Identity: who}
	return a.Authorize(c, wire.Access{Action: name, Resources: func() []wire.Resource { return resources }})
}

func TestAccess(t *testing.T) {
	w, a := newWorld(t), &iam.Access{}
	const instance = "arn:aws:ec2:north-1:111111111111:instance/i-1"
	amy, on := action.Identity{User: "amy"}, func(tag string) wire.Resource {
		return wire.Resource{ARN: instance, Keys: map[string][]string{"aws:ResourceTag/Owner": {tag}}}
	}
	if err := may(w, a, action.Identity{User: "root"}, "ec2:StopInstances", on("x")); err != nil {
		t.Errorf("the account's root: %v", err)
	}
	if err := may(w, a, amy, "ec2:StopInstances"); !apierr.Is(err, "InvalidClientTokenId") {
		t.Errorf("a user who is not there: %v", err)
	}
	w.does("CreateUser", "UserName", "amy")
	refused := func(err error, texts ...string) {
		t.Helper()
		for _, text := range texts {
			if !apierr.Is(err, "UnauthorizedOperation") || !strings.Contains(err.Error(), text) {
				t.Errorf("%v, want an UnauthorizedOperation with %q", err, text)
			}
		}
	}
	refused(may(w, a, amy, "ec2:StopInstances", on("amy")), "arn:aws:iam::111111111111:user/amy", "ec2:StopInstances", instance, "no identity-based policy allows")
	w.does("PutUserPolicy", "UserName", "amy", "PolicyName", "own", "PolicyDocument",
		`{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"ec2:StopInstances","Resource":"*","Condition":{"StringEquals":{"aws:ResourceTag/owner":"${aws:username}"}}},{"Effect":"Allow","Action":"ec2:Describe*","Resource":"*"}]}`)
	for range 2 { // the second time from the cache
		if err := may(w, a, amy, "ec2:StopInstances", on("amy")); err != nil {
			t.Error(err)
		}
		refused(may(w, a, amy, "ec2:StopInstances", on("amy"), on("bob")), instance)
	}
	if err := may(w, a, amy, "ec2:DescribeInstances"); err != nil {
		t.Error(err)
	}
	refused(may(w, a, amy, "ec2:DescribeInstances", wire.Resource{ARN: instance, Action: "ec2:CreateTags"}), "perform: ec2:CreateTags")
	w.does("CreateGroup", "GroupName", "ops")
	w.does("PutGroupPolicy", "GroupName", "ops", "PolicyName", "no", "PolicyDocument", `{"Version":"2012-10-17","Statement":{"Sid":"Hands","Effect":"Deny","Action":"ec2:Stop*","Resource":"*"}}`)
	w.does("AddUserToGroup", "GroupName", "ops", "UserName", "amy")
	refused(may(w, a, amy, "ec2:StopInstances", on("amy")), "denied by statement 1 (Hands) of the identity-based policy no of the group ops")
	w.does("RemoveUserFromGroup", "GroupName", "ops", "UserName", "amy")
	w.does("PutUserPermissionsBoundary", "UserName", "amy", "PermissionsBoundary", "arn:aws:iam::aws:policy/IAMFullAccess")
	refused(may(w, a, amy, "ec2:StopInstances", on("amy")), "no permissions boundary allows")

	// A session has its role's permissions, limited by its session policies.
	w.does("CreateRole", "RoleName", "deploy", "AssumeRolePolicyDocument", trust)
	w.does("AttachRolePolicy", "RoleName", "deploy", "PolicyArn", "arn:aws:iam::aws:policy/AmazonEC2FullAccess")
	role := store.IdentitiesByName.First(w.db.Stale(), store.IAMName(me, "role", "deploy"))
	session := action.Session{Role: role.ID, RoleName: "deploy", Name: "s1", Issued: time.Now()}
	if err := may(w, a, action.Identity{Session: &session}, "ec2:StopInstances", on("x")); err != nil {
		t.Error(err)
	}
	limited := session
	limited.Policies = []string{"arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess"}
	refused(may(w, a, action.Identity{Session: &limited, AccessKey: "ASIA1"}, "ec2:StopInstances", on("x")), "assumed-role/deploy/s1", "no session policy allows")
}

// A call is refused if its access key was revoked after the signature check. So are sessions that represent the key,
// but role sessions continue.
func TestEndedKeys(t *testing.T) {
	w, a := newWorld(t), &iam.Access{}
	key := "AKIA" + me
	root := action.Identity{User: "root", AccessKey: key, Service: "ec2"}
	session := action.Identity{User: "root", AccessKey: "ASIA1", Service: "iam", Session: &action.Session{By: key}}
	for _, end := range []func(*model.AccessKey){
		func(*model.AccessKey) {},
		func(k *model.AccessKey) { k.Inactive = true },
		func(k *model.AccessKey) { k.Until = time.Now().Add(-time.Second) },
		func(k *model.AccessKey) { k.Ended = true },
	} {
		k := model.AccessKey{ID: key, Secret: "s", Account: me, User: "root"}
		end(&k)
		require.NoError(t, w.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error { return store.AccessKeys.Put(tx, &k) }))
		good := k.Good(time.Now())
		if err := may(w, a, root, "ec2:StopInstances"); (err == nil) != good || (err != nil && !apierr.Is(err, "AuthFailure")) {
			t.Errorf("%+v: %v", k, err)
		}
		if err := may(w, a, session, "iam:ListUsers"); (err == nil) != good || (err != nil && !apierr.Is(err, "InvalidClientTokenId")) {
			t.Errorf("%+v: a session: %v", k, err)
		}
	}
}

// A tag that differs from another only in case neither bypasses a Deny nor satisfies an Allow.
func TestTagsThatDifferInCase(t *testing.T) {
	w, a := newWorld(t), &iam.Access{}
	w.does("CreateUser", "UserName", "amy")
	w.does("PutUserPolicy", "UserName", "amy", "PolicyName", "own", "PolicyDocument", `{"Version":"2012-10-17","Statement":[
		{"Effect":"Allow","Action":"ec2:Stop*","Resource":"*"},
		{"Effect":"Deny","Action":"*","Resource":"*","Condition":{"StringEquals":{"aws:ResourceTag/env":"prod","aws:ResourceTag/tier":"db"}}},
		{"Effect":"Allow","Action":"ec2:Start*","Resource":"*","Condition":{"StringEquals":{"aws:ResourceTag/owner":"amy"}}}]}`)
	for _, c := range []struct {
		action, tags string
		may          bool
	}{
		{"ec2:StopInstances", "env=prod tier=db", false},
		{"ec2:StopInstances", "env=prod ENV=test tier=db Tier=web", false},
		{"ec2:StopInstances", "env=test ENV=lab tier=db", true},
		{"ec2:StartInstances", "owner=amy", true},
		{"ec2:StartInstances", "owner=bob Owner=amy", false},
		{"ec2:StartInstances", "owner=amy name=a Name=b", true},
		{"ec2:StopInstances", "a=1 A=1 b=1 B=1 c=1 C=1 d=1 D=1 e=1 E=1", false},
	} {
		keys := map[string][]string{}
		for _, tag := range strings.Fields(c.tags) {
			k, v, _ := strings.Cut(tag, "=")
			keys["aws:ResourceTag/"+k] = []string{v}
		}
		err := may(w, a, action.Identity{User: "amy"}, c.action, wire.Resource{ARN: "arn:aws:ec2:north-1:111111111111:instance/i-1", Keys: keys})
		if (err == nil) != c.may {
			t.Errorf("%s with %s: %v", c.action, c.tags, err)
		}
	}
}

// Each action declares its resources as well-formed ARNs. Actions without a specific resource declare none.
func TestEveryActionSaysWhatItIsAbout(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy", "Path", "/ops/", "Tags.member.1.Key", "a", "Tags.member.1.Value", "b")
	c := &action.Call{Tx: w.db.Stale().ReadOnly(), Context: context.Background(), Account: me, Identity: action.Identity{Account: me, User: "amy"}}
	about := func(name string, params ...string) []wire.Resource {
		t.Helper()
		a, err := w.reg.Find(w.reg.Service("iam"), name)
		require.NoError(t, err)
		form, _ := url.ParseQuery(a.Of.Minimal[name])
		for n := 0; n < len(params); n += 2 {
			form.Set(params[n], params[n+1])
		}
		in, err := a.Decode(form)
		if err != nil {
			t.Fatal(name, err)
		}
		return w.reg.Resources(a, c, in)
	}
	for a := range w.reg.Actions() {
		for _, r := range about(a.Name) {
			if f := strings.SplitN(r.ARN, ":", 6); (len(f) != 6 && !strings.Contains(a.Of.Minimal[a.Name], "Arn=")) || (len(f) == 6 && (f[5] == "" || f[5][0] == '/')) {
				t.Errorf("%s is about %q", a.Name, r.ARN)
			}
		}
	}
	const user = "arn:aws:iam::111111111111:user/ops/amy"
	if r := about("DeleteUser", "UserName", "AMY"); r[0].ARN != user || r[0].Keys["aws:ResourceTag/a"][0] != "b" {
		t.Errorf("DeleteUser is about %v", r)
	}
	if r := about("CreateAccessKey"); r[0].ARN != user {
		t.Errorf("the caller's own key is about %v", r)
	}
	if r := about("UpdateUser", "UserName", "amy", "NewUserName", "ann"); len(r) != 2 || r[1].ARN != "arn:aws:iam::111111111111:user/ops/ann" {
		t.Errorf("UpdateUser is about %v", r)
	}
	if r := about("CreateRole", "RoleName", "x", "Path", "/p/"); r[0].ARN != "arn:aws:iam::111111111111:role/p/x" {
		t.Errorf("CreateRole is about %v", r)
	}
	if r := about("AddRoleToInstanceProfile", "RoleName", "x"); r[1].Action != "iam:PassRole" || r[1].ARN != "arn:aws:iam::111111111111:role/x" {
		t.Errorf("AddRoleToInstanceProfile is about %v", r)
	}
}

// The last use is reported, and a delayed call does not move it backwards.
func TestLastUsed(t *testing.T) {
	w, noon := newWorld(t), time.Date(2026, 11, 21, 12, 0, 0, 0, time.UTC)
	use := func(who action.Identity, at time.Time) {
		t.Helper()
		require.NoError(t, w.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error { return iam.Used(tx, who, at) }))
	}
	const key = "AKIA" + me
	used := func() *gen.AccessKeyLastUsed {
		return ok[gen.GetAccessKeyLastUsedResponse](w, "GetAccessKeyLastUsed", "AccessKeyId", key).AccessKeyLastUsed
	}
	if u := used(); u.LastUsedDate != nil || *u.ServiceName != "N/A" {
		t.Errorf("a new key was used: %+v", u)
	}
	use(action.Identity{AccessKey: key, Service: "ec2", Region: "north-1"}, noon)
	use(action.Identity{AccessKey: key, Service: "iam", Region: "north-1"}, noon.Add(-time.Minute))
	if u := used(); !u.LastUsedDate.Equal(noon) || *u.ServiceName != "ec2" || *u.Region != "north-1" {
		t.Errorf("the key was used %+v", u)
	}
	w.refuses("NoSuchEntity", "cannot be found", "GetAccessKeyLastUsed", "AccessKeyId", "AKIA222222222222")
	w.does("CreateRole", "RoleName", "deploy", "AssumeRolePolicyDocument", trust)
	role := ok[gen.GetRoleResponse](w, "GetRole", "RoleName", "deploy").Role
	use(action.Identity{Session: &action.Session{Role: *role.RoleId}, Region: "north-1"}, noon)
	if u := ok[gen.GetRoleResponse](w, "GetRole", "RoleName", "deploy").Role.RoleLastUsed; u.LastUsedDate == nil || !u.LastUsedDate.Equal(noon) {
		t.Errorf("the role was used %+v", u)
	}
}
