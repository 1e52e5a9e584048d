package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/client/operator"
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
		return l, fmt.Errorf("%w; run `mica login%s`", errExpired, Either(profile == "mica", "", " --profile "+profile))
	}
	return l, nil
}

// With returns the profile with the credentials of a login.
func (a Profile) With(l operator.Login) Profile {
	a.AccessKey, a.SecretKey, a.token = l.AccessKey, l.SecretKey, l.Token
	return a
}
