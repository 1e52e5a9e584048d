package e2e

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// Secrets are the values that must not leave a cloud, by their descriptions. PlantSecrets returns them.
type Secrets map[string][]byte

// plant returns a new secret. It is short and has no digits, so that no filter can recognize it by its looks.
func (s Secrets) plant(what string) string {
	letters := strings.Map(func(r rune) rune {
		if r < 'A' {
			return r - '0' + 'A'
		}
		return r
	}, rand.Text())

	secret := strings.ToLower(letters[:16])
	s[what] = []byte(secret)
	return secret
}

// keyText matches a key in a text file. A key's name is shorter.
var keyText = regexp.MustCompile(`[\w+/=-]{40,}`)

// AddKeyFiles adds the private keys in a directory: those in PEM format, and the contents of files that end with ".key".
func (s Secrets) AddKeyFiles(t testing.TB, dir string) {
	t.Helper()

	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return nil // a running Mica replaces its files
		}
		if info, err := entry.Info(); err != nil || info.Size() == 0 || info.Size() > 64<<10 {
			return nil
		}
		data, _ := os.ReadFile(path)

		for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
			if strings.Contains(block.Type, "PRIVATE KEY") {
				s[path] = block.Bytes
				return nil
			}
		}

		if filepath.Ext(path) == ".key" && len(data) > 0 {
			s[path] = data
			for n, key := range keyText.FindAll(data, -1) {
				s[path+strings.Repeat(" next", n)+" key"] = key
			}
		}
		return nil
	}))
}

// Find returns the descriptions of the secrets that a text contains: as they are, in hexadecimal, or in base64.
func (s Secrets) Find(text []byte) (found []string) {
	// PEM and JSON break long values into lines.
	joined := []byte(strings.NewReplacer("\r", "", "\n", "", `\n`, "").Replace(string(text)))

	for _, what := range slices.Sorted(maps.Keys(s)) {
		inText := func(form []byte) bool { return bytes.Contains(text, form) || bytes.Contains(joined, form) }
		if slices.ContainsFunc(encodings(s[what]), inText) {
			found = append(found, what)
		}
	}
	return found
}

// RequireAbsent fails the test for each secret in a text. name says where the text is from.
func (s Secrets) RequireAbsent(t testing.TB, name string, text []byte) {
	t.Helper()
	for _, what := range s.Find(text) {
		t.Errorf("%s contains a secret: %s", name, what)
	}
}

func encodings(secret []byte) [][]byte {
	inHex := hex.EncodeToString(secret)
	forms := [][]byte{secret, []byte(inHex), []byte(strings.ToUpper(inHex))}

	// Base64 encodes groups of three bytes. Inside a longer value, a group can begin at any of the secret's first three bytes.
	for skip := range 3 {
		groups := secret[skip:]
		groups = groups[:len(groups)/3*3]
		forms = append(forms, base64.StdEncoding.AppendEncode(nil, groups), base64.URLEncoding.AppendEncode(nil, groups))
	}
	return forms
}
