package console

import (
	"encoding/base64"
	"io"
	"mime"
	"mime/multipart"
	"net/mail"
	"net/textproto"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
	"golang.org/x/crypto/bcrypt"

	"github.com/micacloud/mica/internal/test/require"
)

// partsOf returns the decoded leaves of user data, in order.
func partsOf(t *testing.T, data string) []string {
	t.Helper()
	if !mimeHeader.MatchString(data) {
		return []string{data}
	}
	message, err := mail.ReadMessage(strings.NewReader(data))
	require.NoError(t, err)
	return leaves(t, textproto.MIMEHeader(message.Header), message.Body)
}

func leaves(t *testing.T, header textproto.MIMEHeader, body io.Reader) (out []string) {
	t.Helper()
	if _, params, _ := mime.ParseMediaType(header.Get("Content-Type")); params["boundary"] != "" {
		for parts := multipart.NewReader(body, params["boundary"]); ; {
			part, err := parts.NextPart()
			if err != nil {
				return out
			}
			out = append(out, leaves(t, part.Header, part)...)
		}
	}
	if header.Get("Content-Transfer-Encoding") == "base64" {
		body = base64.NewDecoder(base64.StdEncoding, body)
	}
	text, err := io.ReadAll(body)
	require.NoError(t, err)
	return []string{string(text)}
}

func TestPasswordJoinsUserData(t *testing.T) {
	const password, script = ` it's "$1": geheim ü `, "#!/bin/sh\necho 100%\n"
	earlier, err := withPassword(script, "an earlier password")
	require.NoError(t, err)
	unicodeScript, users := script+strings.Repeat("# Grüße\n", 20), "#cloud-config\nusers: [{name: amy}, default]"
	for own, want := range map[string][]string{
		" \n": {}, script: {script}, unicodeScript: {unicodeScript}, users: {users}, earlier: {script},
		"Content-Type: multipart/mixed; boundary=b\n\n--b\n\none\n--b\n\ntwo\n--b--\n": {"one", "two"},
	} {
		data, err := withPassword(own, password)
		if err != nil || strings.Contains(data, "geheim") {
			t.Fatalf("%q: %v\n%s", own, err, data)
		}
		parts := partsOf(t, data)
		var config struct {
			Password string
			SSH      *bool `yaml:"ssh_pwauth"`
		}
		if err := yaml.Unmarshal([]byte(parts[0]), &config); err != nil || config.SSH == nil || *config.SSH {
			t.Errorf("%q: %v\n%s", own, err, parts[0])
		}
		if err := bcrypt.CompareHashAndPassword([]byte(config.Password), []byte(password)); err != nil {
			t.Errorf("%q: %v", own, err)
		}
		if !slices.Equal(parts[1:], want) {
			t.Errorf("%q became %q", own, parts[1:])
		}
	}
}

func TestPasswordRefusals(t *testing.T) {
	for _, s := range []struct{ own, password, want string }{
		{"", "", "1 to 72 bytes"},
		{"", strings.Repeat("ü", 37), "1 to 72 bytes"},
		{"", "a\nb", "control character"},
		{"#cloud-config\nchpasswd: {}", "a", "the key chpasswd"},
		{"#cloud-config\nusers: [{name: amy}]", "a", "add default"},
		{"#!/bin/sh\n" + strings.Repeat("#", largestUserData-100), "a", "shorten it"},
	} {
		if _, err := withPassword(s.own, s.password); err == nil || !strings.Contains(err.Error(), s.want) {
			t.Errorf("%.40q, %q: %v, want %q", s.own, s.password, err, s.want)
		}
	}
}
