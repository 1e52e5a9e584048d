package iam

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerLogins(r *registry) {
	wire.HandlePrepared(r, writes("CreateLoginProfile", "user"), func(ctx context.Context, in *iam.CreateLoginProfileRequest) (any, error) {
		if _, name, err := findLogin(action.Of(ctx), in.UserName); err == nil {
			return nil, exists("Login Profile for user %s already exists.", name)
		}
		return prepareLogin(ctx, in.UserName, *in.Password)
	}, createLogin)
	wire.Handle(r, reads("GetLoginProfile", "user"), getLogin)
	wire.HandlePrepared(r, writes("UpdateLoginProfile", "user"), func(ctx context.Context, in *iam.UpdateLoginProfileRequest) (any, error) {
		if in.Password == nil {
			return new(freshPassword), nil
		}
		return prepareLogin(ctx, in.UserName, *in.Password)
	}, updateLogin)
	wire.Handle(r, writes("DeleteLoginProfile", "user"), deleteLogin)
	wire.HandlePrepared(r, writes("ChangePassword", "user"), prepareChange, changePassword)
	wire.Handle(r, reads("GetAccountPasswordPolicy", "account"), getPasswordPolicy)
	wire.Handle(r, writes("UpdateAccountPasswordPolicy", "account"), updatePasswordPolicy)
	wire.Handle(r, writes("DeleteAccountPasswordPolicy", "account"), deletePasswordPolicy)
}

// freshPassword is a new password that was checked and hashed before the transaction.
type freshPassword struct {
	hash string
	over string // the hash that it replaces
}

// holderID returns the id under which a user's password and MFA devices are stored, and the user's name. The default
// user is the caller.
func holderID(c *action.Call, name *string) (id, called string, err error) {
	if ptr.Val(name) == root && c.Identity.IsRoot() {
		return root, root, nil
	}
	i, err := userOrSelf(c, name)
	if i == nil {
		return root, root, err
	}
	return i.ID, i.Name, nil
}

func loginOf(r store.Reader, account, holder string) *model.Login {
	return store.Logins.Get(r, store.Key(account, holder))
}

func passwordPolicy(r store.Reader, account string) *model.PasswordPolicy {
	if a := store.Accounts.Get(r, account); a != nil && a.Passwords.Length > 0 {
		return &a.Passwords
	}
	return nil
}

// prepareLogin makes a hash of a password that somebody sets for a user.
func prepareLogin(ctx context.Context, name *string, password string) (*freshPassword, error) {
	c := action.Of(ctx)
	id, _, err := holderID(c, name)
	if err != nil {
		return nil, err
	}
	return newPassword(ctx, passwordPolicy(c.Tx, c.Account), loginOf(c.Tx, c.Account, id), password)
}

// newPassword hashes a password, unless the account's password policy rejects it as a replacement for old.
func newPassword(ctx context.Context, p *model.PasswordPolicy, old *model.Login, password string) (*freshPassword, error) {
	if err := checkPassword(p, password); err != nil {
		return nil, err
	}
	out := new(freshPassword)
	if old != nil {
		out.over = old.Hash
		for _, hash := range newestHashes(old, ptr.Val(p).Remember) {
			if same, err := hasHash(ctx, hash, password); err != nil || same {
				return nil, cmp.Or(err, violation("Password can not be one of the last %d passwords", p.Remember))
			}
		}
	}
	var err error
	out.hash, err = hashPassword(ctx, password)
	return out, err
}

// maxRemembered is the maximum number of previous passwords that a policy can prevent from being reused.
const maxRemembered = 24

// setPassword gives a login a new password, which the user does not have to reset. The caller stores the login.
func setPassword(l *model.Login, p *freshPassword, now time.Time) error {
	if l.Hash != p.over {
		return apierr.WithStatus(http.StatusConflict, "EntityTemporarilyUnmodifiable",
			"The password was changed by another request. Try again.")
	}
	if l.Hash != "" {
		l.Old = strings.Join(newestHashes(l, maxRemembered), "\n")
	}
	l.Hash, l.Changed, l.Reset = p.hash, now, false
	return nil
}

// newestHashes returns the hashes of a login's last n passwords, including the current one.
func newestHashes(l *model.Login, n int) []string {
	all := strings.Fields(l.Hash + "\n" + l.Old)
	return all[:min(len(all), n)]
}

func loginProfile(l *model.Login, name string) *iam.LoginProfile {
	return &iam.LoginProfile{UserName: &name, CreateDate: &l.Created, PasswordResetRequired: &l.Reset}
}

func createLogin(c *action.Call, in *iam.CreateLoginProfileRequest) (*iam.CreateLoginProfileResponse, error) {
	id, name, err := holderID(c, in.UserName)
	if err != nil {
		return nil, err
	}
	if loginOf(c.Tx, c.Account, id) != nil {
		return nil, exists("Login Profile for user %s already exists.", name)
	}
	l := &model.Login{ID: store.Key(c.Account, id), Account: c.Account, Holder: id, Created: c.Now()}
	if err := setPassword(l, c.Prepared.(*freshPassword), c.Now()); err != nil {
		return nil, err
	}
	l.Reset = ptr.Val(in.PasswordResetRequired)
	return &iam.CreateLoginProfileResponse{LoginProfile: loginProfile(l, name)}, store.Logins.Put(c.Tx, l)
}

// findLogin returns the password that a request is about.
func findLogin(c *action.Call, user *string) (*model.Login, string, error) {
	id, name, err := holderID(c, user)
	if err != nil {
		return nil, "", err
	}
	l := loginOf(c.Tx, c.Account, id)
	if l == nil {
		return nil, "", noSuchEntity("Login Profile for User %s cannot be found.", name)
	}
	return l, name, nil
}

func getLogin(c *action.Call, in *iam.GetLoginProfileRequest) (*iam.GetLoginProfileResponse, error) {
	l, name, err := findLogin(c, in.UserName)
	if err != nil {
		return nil, err
	}
	return &iam.GetLoginProfileResponse{LoginProfile: loginProfile(l, name)}, nil
}

func updateLogin(c *action.Call, in *iam.UpdateLoginProfileRequest) (*iam.UpdateLoginProfileResult, error) {
	return nil, changeLogin(c, in.UserName, in.PasswordResetRequired)
}

// changeLogin stores the password that the request has prepared, if any, and whether the user must reset it.
func changeLogin(c *action.Call, user *string, reset *bool) error {
	old, _, err := findLogin(c, user)
	if err != nil {
		return err
	}
	l := *old
	if p := c.Prepared.(*freshPassword); p.hash != "" {
		if err := setPassword(&l, p, c.Now()); err != nil {
			return err
		}
	}
	ptr.Assign(&l.Reset, reset)
	return store.Logins.Put(c.Tx, &l)
}

func deleteLogin(c *action.Call, in *iam.DeleteLoginProfileRequest) (*iam.DeleteLoginProfileResult, error) {
	l, _, err := findLogin(c, in.UserName)
	if err != nil {
		return nil, err
	}
	return nil, store.Logins.Delete(c.Tx, l.ID)
}

// prepareChange checks a user's old password before the new one.
func prepareChange(ctx context.Context, in *iam.ChangePasswordRequest) (any, error) {
	c := action.Of(ctx)
	i, err := self(c)
	if err != nil || i == nil || (c.Identity.Session != nil && c.Identity.Session.Role != "") {
		return nil, apierr.New("InvalidUserType", "Only IAM Users can change their own password")
	}
	l, _, err := findLogin(c, nil)
	if err != nil {
		return nil, err
	}
	if err := guessing.Begin(l.ID, c.Now()); err != nil {
		return nil, err
	}
	if right, err := hasHash(ctx, l.Hash, *in.OldPassword); err != nil || !right {
		return nil, cmp.Or[error](err, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The old password was incorrect."))
	}
	guessing.Right(l.ID)
	return newPassword(ctx, passwordPolicy(c.Tx, c.Account), l, *in.NewPassword)
}

func changePassword(c *action.Call, _ *iam.ChangePasswordRequest) (*iam.ChangePasswordResult, error) {
	return nil, changeLogin(c, nil, nil)
}

func noPasswordPolicy(c *action.Call) error {
	return noSuchEntity("The Password Policy with domain name %s cannot be found.", c.Account)
}

func getPasswordPolicy(c *action.Call, _ *iam.GetAccountPasswordPolicyRequest) (*iam.GetAccountPasswordPolicyResponse, error) {
	p := passwordPolicy(c.Tx, c.Account)
	if p == nil {
		return nil, noPasswordPolicy(c)
	}
	return &iam.GetAccountPasswordPolicyResponse{PasswordPolicy: &iam.PasswordPolicy{
		MinimumPasswordLength: new(int64(p.Length)), RequireSymbols: &p.Symbols, RequireNumbers: &p.Numbers,
		RequireUppercaseCharacters: &p.Uppercase, RequireLowercaseCharacters: &p.Lowercase, AllowUsersToChangePassword: &p.UsersChange,
		ExpirePasswords: new(p.MaxAge > 0), MaxPasswordAge: ptr.NonZero(int64(p.MaxAge)), HardExpiry: &p.HardExpiry,
		PasswordReusePrevention: ptr.NonZero(int64(p.Remember)),
	}}, nil
}

// updatePasswordPolicy replaces the whole policy. Omitted settings get IAM's defaults.
func updatePasswordPolicy(c *action.Call, in *iam.UpdateAccountPasswordPolicyRequest) (*iam.UpdateAccountPasswordPolicyResult, error) {
	p := model.PasswordPolicy{
		Length: int(ptr.Or(in.MinimumPasswordLength, 6)), Symbols: ptr.Val(in.RequireSymbols), Numbers: ptr.Val(in.RequireNumbers),
		Uppercase: ptr.Val(in.RequireUppercaseCharacters), Lowercase: ptr.Val(in.RequireLowercaseCharacters),
		UsersChange: ptr.Val(in.AllowUsersToChangePassword), MaxAge: int(ptr.Val(in.MaxPasswordAge)), HardExpiry: ptr.Val(in.HardExpiry),
		Remember: int(ptr.Val(in.PasswordReusePrevention)),
	}
	if p.Length < 6 || p.Length > maxPassword || p.MaxAge < 0 || p.MaxAge > 1095 || p.Remember < 0 || p.Remember > maxRemembered {
		return nil, invalid("MinimumPasswordLength must be 6 to %d, MaxPasswordAge must be 1 to 1095 days, and "+
			"PasswordReusePrevention must be 1 to %d.", maxPassword, maxRemembered)
	}
	return nil, setPasswordPolicy(c, p)
}

func deletePasswordPolicy(c *action.Call, _ *iam.DeleteAccountPasswordPolicyRequest) (*iam.DeleteAccountPasswordPolicyResult, error) {
	if passwordPolicy(c.Tx, c.Account) == nil {
		return nil, noPasswordPolicy(c)
	}
	return nil, setPasswordPolicy(c, model.PasswordPolicy{})
}

func setPasswordPolicy(c *action.Call, p model.PasswordPolicy) error {
	if !c.Knows(schema.AccountSettings) {
		return store.ErrUpgrading
	}
	return accountRows.change(c, c.Account, func(a *model.Account) error {
		a.Passwords = p
		return nil
	})
}
