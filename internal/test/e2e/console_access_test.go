package e2e

import (
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

// wantAnswer checks the result of a query of the AWS CLI, with white space reduced to single spaces.
func (o *owner) wantAnswer(want, query string, args ...string) {
	o.t.Helper()
	if got := strings.Join(strings.Fields(o.m.query(query, args...)), " "); got != want {
		o.t.Errorf("aws %s: %s is %q, want %q", strings.Join(args, " "), query, got, want)
	}
}

// enterPassword submits the sign-in form.
func (o *owner) enterPassword(user, password string) {
	o.t.Helper()
	o.Fill("Account", o.m.Keys.Account)
	o.Fill("User", user)
	o.Fill("Password", password)
	o.Click("Sign in")
}

// signedInAs waits until the console shows a user's name in its header.
func (o *owner) signedInAs(user string) {
	o.t.Helper()
	o.until("the session of "+user, `(user) => document.querySelector(".bar .dropdown bdi")?.textContent === user`, user)
}

// authenticator computes the codes of RFC 6238, as an app on a phone does.
type authenticator []byte

func currentStep() int64 { return time.Now().Unix() / 30 }

func (a authenticator) code(step int64) string {
	mac := hmac.New(sha1.New, a)
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step)))
	sum := mac.Sum(nil)
	return fmt.Sprintf("%06d", binary.BigEndian.Uint32(sum[sum[len(sum)-1]&0xf:])&0x7fffffff%1_000_000)
}

// addMFADevice adds a device for the user who is signed in. It returns a function for the code of the next sign-in.
func (o *owner) addMFADevice() (nextCode func() string) {
	o.t.Helper()
	o.Click("Add MFA device…")
	o.until("the QR code", `() => document.querySelector("dialog[open] img")?.naturalWidth > 0`)
	var secret string
	o.Do(browserkit.Into(&secret, chromedp.Text(chromedp.CSS(".mfa-secret"))))
	seed, err := base32.StdEncoding.DecodeString(strings.ReplaceAll(secret, " ", ""))
	if err != nil {
		o.t.Fatalf("the secret %q: %v", secret, err)
	}
	app, used := authenticator(seed), currentStep()
	o.Submit("First code", app.code(used-1), "Second code", app.code(used))
	enabled := currentStep() // the server has taken the time until now as the drift of the device's clock
	o.Sees("MFA is on")
	o.Click("Done")
	return func() string { return app.code(used + 1 + currentStep() - enabled) }
}

// signInWithCode signs in with a password and an MFA code.
func (o *owner) signInWithCode(user, password string, code func() string) {
	o.t.Helper()
	o.enterPassword(user, password)
	o.Sees("MFA code")
	o.Fill("MFA code", code())
	o.Click("Sign in")
	o.signedInAs(user)
}

// createLimitedUser creates amy, who can only read. She signs in, fails to launch, changes her password and adds MFA.
func (o *owner) createLimitedUser() {
	o.open("Users")
	o.Click("Create user…")
	o.Submit("User name", "amy", "Policy", "ReadOnlyAccess", "Password", "First-word-1")
	o.Sees("amy was created")
	o.Inspect("created user")
	o.Click("Done")
	o.wantAnswer("ReadOnlyAccess", "AttachedPolicies[].PolicyName", "iam", "list-attached-user-policies", "--user-name", "amy")
	o.SignOut()

	o.enterPassword("amy", "First-word-1")
	o.Fill("New password", "Second word 2")
	o.Inspect("sign-in with a new password")
	o.Click("Sign in")
	o.signedInAs("amy")
	o.Click("Launch")
	o.Launch()
	o.Sees("user/amy is not authorized to perform")

	o.open("Password and MFA")
	o.Sees("At least 8 characters")
	o.Click("Change password…")
	o.Submit("Current password", "Second word 2", "New password", "Third-word-3", "Repeat the new password", "Third-word-3")
	o.Click("Done")
	o.Sees("--new-password '<new-password>'")
	code := o.addMFADevice()
	o.Sees("Remove")
	o.Inspect("password and MFA of a user")
	o.Click("Remove") // this session began without a code, so it can neither remove the device nor add another
	o.Refused("sign in again with one")
	o.Click("Add MFA device…")
	o.Sees("You may not add a second MFA device")
	o.SignOut()
	o.signInWithCode("amy", "Third-word-3", code)
	o.Click("Remove")
	o.Submit()
	o.Sees("No MFA devices")
	o.addMFADevice()
	o.SignOut()

	o.SignIn()
	o.open("Users")
	o.ClickInRow("amy", "amy")
	o.Sees("ManageOwnSignIn")
	o.Inspect("user")
	o.wantAnswer("amy", "MFADevices[].UserName", "iam", "list-mfa-devices", "--user-name", "amy")
}

// createRole creates the role "reader" for instances.
func (o *owner) createRole() {
	o.open("Roles")
	o.Click("Create role…")
	o.Submit("Role name", "reader", "Policy", "AmazonEC2ReadOnlyAccess")
	o.Sees("reader")
	o.Inspect("access")
	o.ClickInRow("reader", "reader")
	o.Sees("ec2.amazonaws.com")
	o.Sees("AmazonEC2ReadOnlyAccess")
	o.Inspect("role")
	o.wantAnswer("reader ec2.amazonaws.com", "InstanceProfile.Roles[].[RoleName, AssumeRolePolicyDocument.Statement[0].Principal.Service]",
		"iam", "get-instance-profile", "--instance-profile-name", "reader")
}

// setOwnPassword gives root a password and an MFA device, and signs in with them.
func (o *owner) setOwnPassword() {
	const password = "The owner's 1st"
	o.open("Password and MFA")
	o.Click("Set password…")
	o.Submit("New password", password, "Repeat the new password", password)
	o.Click("Done")
	code := o.addMFADevice()
	o.Sees("A password is set.")
	o.Inspect("password and MFA of root")
	o.SignOut()
	o.signInWithCode("root", password, code)
	o.Sees("Hosts")
	o.wantAnswer("False", "LoginProfile.PasswordResetRequired", "iam", "get-login-profile", "--user-name", "root")
}

// TestConsoleAccessRefusals covers forms that fail or are cancelled, deletion with dependents, and a user with few rights.
//
//testrun:covers controlplane/services/iam
func TestConsoleAccessRefusals(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.open("Users")
	o.Click("Create user…")
	o.Refused("minimum length of 8", "User name", "bob", "Password", "short")
	o.Click("Create user…") // the name is free again
	o.Submit("User name", "bob", "Policy", "AmazonEC2ReadOnlyAccess", "Password", "First-word-1", "Require a new", "off", "Let the user", "off")
	o.Click("Done")

	seed := filepath.Join(t.TempDir(), "seed") // of a device like one left by a closed tab, which the form replaces
	o.m.MustAWS(nil, "iam", "create-virtual-mfa-device", "--virtual-mfa-device-name", "root", "--bootstrap-method", "Base32StringSeed", "--outfile", seed)
	o.open("Password and MFA")
	o.Click("Add MFA device…")
	o.Refused("The codes are not valid", "First code", "000 000", "Second code", "000 000")
	o.Sees("delete-virtual-mfa-device")
	o.wantAnswer("0", "length(VirtualMFADevices)", "iam", "list-virtual-mfa-devices")

	o.SignOut()
	o.enterPassword("bob", "First-word-1")
	o.Click("Change password…")
	o.Refused("iam:ChangePassword", "Current password", "First-word-1", "New password", "Second-word-2", "Repeat", "Second-word-2")
	for _, page := range [][2]string{{"Roles", "iam:ListRoles"}, {"Key pairs", "No key pairs"}, {"Users", "iam:ListUsers"}} {
		o.open(page[0])
		o.Sees(page[1])
	}
	o.SignOut()

	o.SignIn()
	o.ClickInRow("bob", "Delete…")
	o.Sees("attachment of policy AmazonEC2ReadOnlyAccess")
	o.Submit()
	o.Sees("No IAM users")

	o.open("Notification topics")
	o.Click("Create topic…")
	o.Refused("Email is not configured", "Topic name", "pages", "Send to", "Email", "Email address", "bob@mail.test")
	o.Click("Create topic…")
	o.Submit("Topic name", "pages", "Webhook URL", "http://"+o.m.HTTP+"/hook")
	o.Sees("ask the operator to allow it with --event-reach")
	o.Click("Done")
	o.Sees("Unreachable")
	o.Inspect("unreachable webhook")
	o.editsMetric()
	o.copiesNoFormula()
}
