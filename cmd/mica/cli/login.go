package cli

import (
	"cmp"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// CredentialsCommand is followed by a profile's name in the credential_process that `mica login` writes.
const CredentialsCommand = "credentials --profile "

// errExpired begins the error for a profile whose credentials have run out or were deleted.
var errExpired = errors.New("you are not signed in, or your sign-in has expired")

// ConfigFile returns the AWS CLI's file of settings.
func ConfigFile(home string) string {
	return cmp.Or(os.Getenv("AWS_CONFIG_FILE"), filepath.Join(home, ".aws", "config"))
}

// CredentialsFile returns the AWS CLI's file of keys.
func CredentialsFile(home string) string {
	return cmp.Or(os.Getenv("AWS_SHARED_CREDENTIALS_FILE"), filepath.Join(home, ".aws", "credentials"))
}

// LoginFile returns the file with a profile's operator.Login.
func LoginFile(home, profile string) string {
	return filepath.Join(filepath.Dir(ConfigFile(home)), "mica", url.PathEscape(profile)+".json")
}

// ReadLogin returns a profile's credentials, unless they have expired.
func ReadLogin(home, profile string) (l operator.Login, _ error) {
	text, err := os.ReadFile(LoginFile(home, profile))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return l, err
	}
	if json.Unmarshal(text, &l) != nil || !time.Now().Before(l.Ends) {
		return l, fmt.Errorf("%w; run %s", errExpired, loginCommand(profile))
	}
	return l, nil
}

func loginCommand(profile string) string {
	return "`mica login" + Either(profile == "mica", "", " --profile "+profile) + "`"
}

// unknownKeyCodes are what the services answer to credentials that they do not know.
var unknownKeyCodes = []string{"AuthFailure", "InvalidClientTokenId", "UnrecognizedClientException", "InvalidAccessKeyId"}

// AdviseLogin adds advice to a command's error if a new sign-in would cure it: the cloud has revoked the profile's credentials,
// or has another CA.
func AdviseLogin(cmd *cobra.Command, err error) error {
	_, otherCA := errors.AsType[x509.UnknownAuthorityError](err)
	revoked := slices.ContainsFunc(unknownKeyCodes, func(code string) bool { return apierr.Is(err, code) })
	if cmd.Name() == "login" || (!otherCA && !revoked) {
		return err
	}
	home, _ := os.UserHomeDir() // without a home directory, the profile is not found
	if p, _ := ReadProfile(home, profileName(cmd)); !p.UsesLogin {
		return err
	}
	return fmt.Errorf("%w\nYour sign-in may no longer be valid; run %s", err, loginCommand(profileName(cmd)))
}

// With returns the profile with the credentials of a login.
func (a Profile) With(l operator.Login) Profile {
	a.AccessKey, a.SecretKey, a.token = l.AccessKey, l.SecretKey, l.Token
	return a
}
