package iam_test

import (
	"context"
	"encoding/base32"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	gen "github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/internal/proof"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

func TestPasswords(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	w.refuses("NoSuchEntity", "Login Profile for User amy", "GetLoginProfile", "UserName", "amy")
	w.refuses("PasswordPolicyViolation", "minimum length of 8", "CreateLoginProfile", "UserName", "amy", "Password", "short")
	w.refuses("NoSuchEntity", "Password Policy", "GetAccountPasswordPolicy")
	w.does("UpdateAccountPasswordPolicy", "MinimumPasswordLength", "10", "RequireSymbols", "true", "PasswordReusePrevention", "2", "AllowUsersToChangePassword", "true")
	if p := ok[gen.GetAccountPasswordPolicyResponse](w, "GetAccountPasswordPolicy").PasswordPolicy; *p.MinimumPasswordLength != 10 || !*p.RequireSymbols || *p.RequireNumbers || *p.ExpirePasswords || p.MaxPasswordAge != nil || *p.PasswordReusePrevention != 2 {
		t.Errorf("the policy is %+v", p)
	}
	w.refuses("PasswordPolicyViolation", "symbol", "CreateLoginProfile", "UserName", "amy", "Password", "abcdefghijkl")
	w.does("CreateLoginProfile", "UserName", "amy", "Password", "first-word", "PasswordResetRequired", "true")
	w.refuses("EntityAlreadyExists", "amy", "CreateLoginProfile", "UserName", "amy", "Password", "first-word")
	if p := ok[gen.GetLoginProfileResponse](w, "GetLoginProfile", "UserName", "amy").LoginProfile; *p.UserName != "amy" || !*p.PasswordResetRequired {
		t.Errorf("the profile is %+v", p)
	}
	w.refuses("DeleteConflict", "login profile", "DeleteUser", "UserName", "amy")

	own := *w
	own.user = "amy"
	if err := may(w, &iam.Access{}, action.Identity{User: "amy"}, "iam:ChangePassword"); err != nil {
		t.Errorf("the password policy lets users change their own: %v", err)
	}
	own.refuses("AccessDenied", "old password", "ChangePassword", "OldPassword", "wrong", "NewPassword", "second-word")
	own.refuses("PasswordPolicyViolation", "last 2", "ChangePassword", "OldPassword", "first-word", "NewPassword", "first-word")
	own.does("ChangePassword", "OldPassword", "first-word", "NewPassword", "second-word")
	own.refuses("PasswordPolicyViolation", "last 2", "ChangePassword", "OldPassword", "second-word", "NewPassword", "first-word")
	own.does("ChangePassword", "OldPassword", "second-word", "NewPassword", "third-word")
	own.does("ChangePassword", "OldPassword", "third-word", "NewPassword", "first-word")
	w.refuses("InvalidUserType", "Only IAM Users", "ChangePassword", "OldPassword", "x", "NewPassword", "y")
	w.does("DeleteAccountPasswordPolicy")
	if err := may(w, &iam.Access{}, action.Identity{User: "amy"}, "iam:ChangePassword"); !apierr.Is(err, "UnauthorizedOperation") {
		t.Errorf("without the policy: %v", err)
	}
	w.does("DeleteLoginProfile", "UserName", "amy")
	w.does("DeleteUser", "UserName", "amy")
	for id := range store.Logins.List(w.db.Stale()) {
		t.Errorf("left over: %v", id)
	}
}

// Without a UserName, a request is about the caller's own login profile, and is authorized on the caller's ARN.
func TestOwnLoginProfile(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	amy := *w
	amy.user = "amy"
	for name, caller := range map[string]*world{"amy": &amy, "root": w} {
		caller.does("CreateLoginProfile", "Password", "First-word-1")
		w.does("GetLoginProfile", "UserName", name)
		if p := ok[gen.GetLoginProfileResponse](caller, "GetLoginProfile").LoginProfile; *p.UserName != name {
			t.Errorf("%s got the profile of %s", name, *p.UserName)
		}
		caller.does("DeleteLoginProfile")
		w.refuses("NoSuchEntity", name, "GetLoginProfile", "UserName", name)
	}

	c := newCloud(t)
	onAmy := args{"Effect": "Allow", "Action": "iam:*LoginProfile", "Resource": myARN + "user/amy"}
	allowed, bob := c.user("amy", onAmy), c.user("bob", onAmy)
	allowed.want("NoSuchEntity", "iam:GetLoginProfile", nil)
	for _, name := range []string{"iam:CreateLoginProfile", "iam:GetLoginProfile", "iam:DeleteLoginProfile"} {
		if refusal := bob.want(denied, name, nil); !strings.Contains(refusal, "on resource: "+myARN+"user/bob") {
			t.Errorf("%s: %s", name, refusal)
		}
	}
}

// device makes an MFA device for a user, and returns a function that gives its next code.
func device(w *world, user string) (serial string, next func() string) {
	w.t.Helper()
	d := ok[gen.CreateVirtualMFADeviceResponse](w, "CreateVirtualMFADevice", "VirtualMFADeviceName", user).VirtualMFADevice
	seed, err := base32.StdEncoding.DecodeString(string(d.Base32StringSeed))
	if err != nil || !strings.HasPrefix(string(d.QRCodePNG), "\x89PNG") {
		w.t.Fatalf("the device is %v, %v", d, err)
	}
	step := time.Now().Unix()/30 - 2
	next = func() string {
		step++
		return proof.Code(seed, step)
	}
	w.refuses("InvalidAuthenticationCode", "not valid", "EnableMFADevice", "UserName", user, "SerialNumber", *d.SerialNumber, "AuthenticationCode1", "000000", "AuthenticationCode2", "000000")
	w.does("EnableMFADevice", "UserName", user, "SerialNumber", *d.SerialNumber, "AuthenticationCode1", next(), "AuthenticationCode2", next())
	return *d.SerialNumber, next
}

func TestMFADevices(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	w.does("CreateUser", "UserName", "bob")
	serial, next := device(w, "amy")
	if serial != "arn:aws:iam::111111111111:mfa/amy" {
		t.Errorf("the serial number is %s", serial)
	}
	w.refuses("EntityAlreadyExists", "already exists", "CreateVirtualMFADevice", "VirtualMFADeviceName", "amy")
	w.refuses("EntityAlreadyExists", "in use", "EnableMFADevice", "UserName", "bob", "SerialNumber", serial, "AuthenticationCode1", next(), "AuthenticationCode2", next())
	w.refuses("DeleteConflict", "in use", "DeleteVirtualMFADevice", "SerialNumber", serial)
	w.refuses("NoSuchEntity", "invalid for user", "DeactivateMFADevice", "UserName", "bob", "SerialNumber", serial)
	if l := ok[gen.ListMFADevicesResponse](w, "ListMFADevices", "UserName", "amy").MFADevices; len(l) != 1 || *l[0].SerialNumber != serial || *l[0].UserName != "amy" {
		t.Errorf("amy's devices are %v", l)
	}
	if l := ok[gen.ListVirtualMFADevicesResponse](w, "ListVirtualMFADevices", "AssignmentStatus", "Assigned").VirtualMFADevices; len(l) != 1 || *l[0].User.UserName != "amy" || l[0].Base32StringSeed != nil {
		t.Errorf("the devices are %v", l)
	}
	w.does("ResyncMFADevice", "UserName", "amy", "SerialNumber", serial, "AuthenticationCode1", next(), "AuthenticationCode2", next())
	w.refuses("DeleteConflict", "MFA device", "DeleteUser", "UserName", "amy")

	// Policies can see that a session was authenticated with MFA.
	w.does("PutUserPolicy", "UserName", "amy", "PolicyName", "own", "PolicyDocument",
		`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"*","Condition":{"Bool":{"aws:MultiFactorAuthPresent":"true"},"NumericLessThan":{"aws:MultiFactorAuthAge":"3600"}}}}`)
	for at, allowed := range map[time.Time]bool{{}: false, time.Now(): true, time.Now().Add(-2 * time.Hour): false} {
		err := may(w, &iam.Access{}, action.Identity{User: "amy", Session: &action.Session{MFA: at}}, "ec2:StopInstances")
		if (err == nil) != allowed {
			t.Errorf("with a code of %v: %v", at, err)
		}
	}
	w.does("DeactivateMFADevice", "UserName", "amy", "SerialNumber", serial)
	w.does("DeleteVirtualMFADevice", "SerialNumber", serial)
	w.refuses("NoSuchEntity", serial, "DeleteVirtualMFADevice", "SerialNumber", serial)
}

func TestEnterConsole(t *testing.T) {
	w := newWorld(t)
	w.does("CreateAccountAlias", "AccountAlias", "north")
	w.does("CreateUser", "UserName", "amy")
	w.does("CreateLoginProfile", "UserName", "amy", "Password", "First-word-1", "PasswordResetRequired", "true")
	enter := func(in iam.SignIn) (*action.Identity, error) { return iam.EnterConsole(context.Background(), w.db, in) }
	refused := func(code string, in iam.SignIn) {
		t.Helper()
		if who, err := enter(in); who != nil || !apierr.Is(err, code) {
			t.Errorf("%+v: %v, %v; want %s", in, who, err, code)
		}
	}
	refused("AccessDenied", iam.SignIn{Account: me, User: "amy", Password: "x"})
	refused("AccessDenied", iam.SignIn{Account: "south", User: "amy", Password: "First-word-1"})
	refused("AccessDenied", iam.SignIn{Account: me, User: "root", Password: ""})
	refused(iam.PasswordWanted, iam.SignIn{Account: me, User: "amy", Password: "First-word-1"})
	who, err := enter(iam.SignIn{Account: "north", User: "Amy", Password: "First-word-1", NewPassword: "Second-word-2"})
	if err != nil || who.ARN() != "arn:aws:iam::111111111111:user/amy" || who.Session.Ends.Sub(who.Session.Issued) != iam.ConsoleSession || !who.Session.MFA.IsZero() {
		t.Fatalf("%+v, %v", who, err)
	}
	if u := ok[gen.GetUserResponse](w, "GetUser", "UserName", "amy").User; u.PasswordLastUsed == nil {
		t.Error("nobody sees that the password was used")
	}

	_, next := device(w, "amy")
	in := iam.SignIn{Account: me, User: "amy", Password: "Second-word-2"}
	refused(iam.CodeWanted, in)
	in.Code = next()
	if who, err := enter(in); err != nil || who.Session.MFA.IsZero() {
		t.Errorf("with a code: %+v, %v", who, err)
	}
	refused("AccessDenied", in) // the code was used

	w.does("CreateLoginProfile", "UserName", "root", "Password", "The-root's-1") // the account's own
	if who, err := enter(iam.SignIn{Account: me, User: "root", Password: "The-root's-1"}); err != nil || !who.IsRoot() {
		t.Errorf("the root: %+v, %v", who, err)
	}
	in = iam.SignIn{Account: me, User: "nobody", Password: "x"}
	for range 5 {
		refused("AccessDenied", in)
	}
	refused("Throttling", in)
}

func TestFirstSignInCanSealASession(t *testing.T) {
	w := newWorld(t)
	w.does("CreateLoginProfile", "UserName", "root", "Password", "First-word-1")
	who, err := iam.EnterConsole(t.Context(), w.db, iam.SignIn{Account: me, User: "root", Password: "First-word-1"})
	require.NoError(t, err)
	if _, err := auth.SealSession(w.db.Stale(), who.Account, who.User, *who.Session); err != nil {
		t.Error(err)
	}
}

func TestSignInByAccountName(t *testing.T) {
	w := newWorld(t)
	const team, namedLikeAlias, namedLikeID = "333333333333", "000000000004", "000000000005"
	w.does("CreateAccountAlias", "AccountAlias", "north")
	err := w.db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.Accounts.Put(tx, &model.Account{ID: team, Name: "team-a"}),
			store.Accounts.Put(tx, &model.Account{ID: namedLikeAlias, Name: "north"}),
			store.Accounts.Put(tx, &model.Account{ID: namedLikeID, Name: team}))
	})
	require.NoError(t, err)
	w.refuses("EntityAlreadyExists", "team-a", "CreateAccountAlias", "AccountAlias", "team-a")
	w.refuses("EntityAlreadyExists", team, "CreateAccountAlias", "AccountAlias", team)
	for _, w.account = range []string{me, namedLikeAlias, namedLikeID, team} {
		w.does("CreateLoginProfile", "UserName", "root", "Password", "First-word-1")
	}
	enter := func(account, password string) (*action.Identity, error) {
		return iam.EnterConsole(t.Context(), w.db, iam.SignIn{Account: account, User: "root", Password: password})
	}
	for typed, want := range map[string]string{"team-a": team, team: team, "north": me} {
		if who, err := enter(typed, "First-word-1"); err != nil || who.Account != want {
			t.Errorf("%s: %+v, %v; want account %s", typed, who, err, want)
		}
	}

	// Neither the error nor the throttling of another spelling shows that team-a exists and team-b does not.
	for range 5 {
		_, _ = enter("TEAM-A", "x")
		_, _ = enter("TEAM-B", "x")
	}
	_, known := enter("team-a", "x")
	_, unknown := enter("team-b", "x")
	if !apierr.Is(known, "AccessDenied") || unknown == nil || known.Error() != unknown.Error() {
		t.Errorf("an existing account: %v; an unknown account: %v", known, unknown)
	}
	if _, err := enter("team-a", "First-word-1"); err != nil {
		t.Error(err)
	}
	w.does("CreateAccountAlias", "AccountAlias", "team-a") // the account's own name
}
