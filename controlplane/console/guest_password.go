package console

import (
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/crypto/bcrypt"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// passwordConfig makes cloud-init set the password of the image's default user. cloud-init recognizes a hash by its
// prefix. The hash is bcrypt, which libxcrypt (Debian, Ubuntu, Fedora, Rocky) and musl (Alpine) both verify.
const passwordConfig = "#cloud-config\n%s\nchpasswd: {expire: false}\nssh_pwauth: false\n"

// longestPassword is bcrypt's limit, in bytes.
const longestPassword = 72

var (
	// passwordLine matches the line that an earlier launch added. "Launch one like this" copies it.
	passwordLine = regexp.MustCompile(`(?m)^password: "[^"\n]*" # console password$`)
	mimeHeader   = regexp.MustCompile(`(?i)^(content-type|mime-version):`)
)

// addPassword answers with the form's UserData, extended to set the form's Password in a guest. It stores nothing.
func addPassword(w http.ResponseWriter, r *http.Request) {
	form, ok := formOf(w, r)
	if !ok {
		return
	}
	data, err := withPassword(form.Get("UserData"), form.Get("Password"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	answer(w, data)
}

// withPassword returns user data that sets a password and then does what own does. It contains only the password's hash.
func withPassword(own, password string) (string, error) {
	switch {
	case password == "" || len(password) > longestPassword:
		return "", fmt.Errorf("the console password must have 1 to %d bytes", longestPassword)
	case strings.ContainsFunc(password, unicode.IsControl):
		return "", errors.New("the console password contains a control character, which you cannot type at a login prompt")
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.DefaultCost)
	if err != nil {
		return "", err
	}
	line := fmt.Sprintf("password: %q # console password", hash)
	data := fmt.Sprintf(passwordConfig, line)
	switch {
	case passwordLine.MatchString(own):
		data = passwordLine.ReplaceAllLiteralString(own, line)
	case strings.TrimSpace(own) != "":
		if err := checkPasswordApplies(own); err != nil {
			return "", err
		}
		data = combineUserData(data, own)
	}
	if len(data) > largestUserData {
		return "", fmt.Errorf("with the console password, the user data has %d bytes, and the limit is %d: shorten it", len(data), largestUserData)
	}
	return data, nil
}

// checkPasswordApplies refuses a cloud-config with which cloud-init would not set the console password.
func checkPasswordApplies(own string) error {
	if !strings.HasPrefix(strings.ToLower(strings.TrimSpace(own)), "#cloud-config") {
		return nil
	}
	root, err := cloudConfig.Read(own)
	if err != nil {
		return nil // the user data check reports invalid YAML
	}

	config, _ := userdoc.Value(root).(map[string]any)
	for _, key := range []string{"password", "chpasswd"} {
		if _, found := config[key]; found {
			return fmt.Errorf("the user data has the key %s, which would override the console password: remove one of them", key)
		}
	}
	isDefault := func(user any) bool { return user == "default" }
	if users, ok := config["users"].([]any); ok && config["user"] == nil && !slices.ContainsFunc(users, isDefault) {
		return errors.New("the console password is for the image's default user, which the user data does not create: add default to its users")
	}
	return nil
}

// combineUserData joins a cloud-config and any other user data in a MIME multipart message. cloud-init detects the format
// of a text/plain part from its first line, and lets later parts override earlier parts.
func combineUserData(config, own string) string {
	var part string
	switch {
	case mimeHeader.MatchString(own):
		part = own
	case strings.ContainsFunc(own, func(r rune) bool { return r > unicode.MaxASCII }): // cloud-init would garble these characters
		part = "Content-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: base64\n\n"
		for line := range slices.Chunk([]byte(own), 57) { // 76 characters, MIME's longest line
			part += base64.StdEncoding.EncodeToString(line) + "\n"
		}
	default:
		part = "Content-Type: text/plain\n\n" + own
	}
	const message = "Content-Type: multipart/mixed; boundary=%[1]s\nMIME-Version: 1.0\n\n" +
		"--%[1]s\nContent-Type: text/cloud-config\n\n%[2]s\n--%[1]s\n%[3]s\n--%[1]s--\n"
	return fmt.Sprintf(message, rand.Text(), config, part)
}
