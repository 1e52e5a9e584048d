package protocol

import (
	"slices"
	"strings"
)

// secretWords make a member sensitive in every service. AWS's models do not mark all secrets.
var secretWords = strings.Fields(`userdata password secret privatekey plaintext sessiontoken identitytoken samlassertion
	authenticationcode serialnumbercode securitytoken ciphertextblob rawmessage headerparameters querystringparameters`)

// notSecret are the exceptions: an auditor must see which secret was read.
var notSecret = []string{"SecretId", "SecretIdList"}

// IsSensitive reports whether the values of a member must stay out of errors, logs and the audit trail. members are the
// sensitive members of the request's action.
func IsSensitive(name string, members []string) bool {
	if slices.Contains(members, name) {
		return true
	}
	if len(name) < len("secret") || slices.Contains(notSecret, name) {
		return false
	}
	name = strings.ToLower(name)
	return slices.ContainsFunc(secretWords, func(word string) bool { return strings.Contains(name, word) })
}
