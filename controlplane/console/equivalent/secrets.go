package equivalent

import (
	"regexp"
	"strings"
)

// secretName matches the request members whose text is a secret. User data often contains a password.
var secretName = regexp.MustCompile(`(?i)^token$|(password|passphrase|secret|secretaccesskey|privatekey|presharedkey|plaintext|userdata|` +
	`secretstring|secretbinary|authenticationcode\d|tokencode|sessiontoken|identitytoken|samlassertion)$`)

// hideSecrets replaces the secrets in a request with placeholders, so that its equivalent command is safe to show.
func hideSecrets(action string, params map[string]any) {
	for name, value := range params {
		params[name] = withoutSecrets(name, value, secretName.MatchString(name) || secretInContext(action, name, params))
	}
}

// secretInContext reports whether a member with an ordinary name is a secret in this request.
func secretInContext(action, name string, params map[string]any) bool {
	switch action {
	case "Subscribe": // the URL of a webhook is often its only credential
		return name == "Endpoint" && (params["Protocol"] == "http" || params["Protocol"] == "https")
	case "CreateChangeSet": // a template has the defaults of NoEcho parameters
		return name == "TemplateBody"
	case "ModifyInstanceAttribute":
		return name == "Value" && params["Attribute"] == "userData"
	}
	return false
}

// withoutSecrets returns a member's value with placeholders. If secret is true, it replaces all text in the value.
func withoutSecrets(name string, value any, secret bool) any {
	switch v := value.(type) {
	case string:
		if secret || strings.Contains(v, "PRIVATE KEY-----") {
			return "<" + wordsOf(name, "-") + ">"
		}
	case []any:
		for i, item := range v {
			v[i] = withoutSecrets(name, item, secret)
		}
	case map[string]any:
		for member, item := range v {
			if secret {
				v[member] = withoutSecrets(name, item, true)
			} else {
				v[member] = withoutSecrets(member, item, secretName.MatchString(member))
			}
		}
	}
	return value
}
