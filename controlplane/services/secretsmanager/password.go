package secretsmanager

import (
	"crypto/rand"
	"math/big"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The types of characters in a password.
const (
	upper       = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	lower       = "abcdefghijklmnopqrstuvwxyz"
	digits      = "0123456789"
	punctuation = "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~"
)

func randomPassword(_ *action.Call, in *sm.GetRandomPasswordRequest) (*sm.GetRandomPasswordResponse, error) {
	types, length := characterTypes(in), int(ptr.Or(in.PasswordLength, 32))
	alphabet := strings.Join(types, "")
	if !ptr.Or(in.RequireEachIncludedType, true) {
		types = nil
	}
	switch {
	case alphabet == "":
		return nil, invalid("The request excludes all characters.")
	case length < len(types):
		return nil, invalid("A password with each included type of character needs a length of at least %d.", len(types))
	}
	password := randomText(alphabet, length-len(types))
	for _, characters := range types {
		password = slices.Insert(password, randomBelow(len(password)+1), randomText(characters, 1)...)
	}
	return &sm.GetRandomPasswordResponse{RandomPassword: new(string(password))}, nil
}

// characterTypes returns the allowed characters of each type that has any.
func characterTypes(in *sm.GetRandomPasswordRequest) (types []string) {
	for characters, excluded := range map[string]bool{
		upper: ptr.Val(in.ExcludeUppercase), lower: ptr.Val(in.ExcludeLowercase), digits: ptr.Val(in.ExcludeNumbers),
		punctuation: ptr.Val(in.ExcludePunctuation), " ": !ptr.Val(in.IncludeSpace),
	} {
		left := slices.DeleteFunc([]rune(characters), func(r rune) bool { return strings.ContainsRune(ptr.Val(in.ExcludeCharacters), r) })
		if !excluded && len(left) > 0 {
			types = append(types, string(left))
		}
	}
	return types
}

func randomText(alphabet string, length int) []byte {
	text := make([]byte, length)
	for i := range text {
		text[i] = alphabet[randomBelow(len(alphabet))]
	}
	return text
}

func randomBelow(limit int) int {
	n, _ := rand.Int(rand.Reader, big.NewInt(int64(limit))) // rand.Reader never fails
	return int(n.Int64())
}
