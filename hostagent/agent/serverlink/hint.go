package serverlink

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// hintFile has the address of a server that has moved without this host's knowledge.
const hintFile = "server-hint"

// Hint makes the host whose membership is in dir try another address too, until a server has listed that address. It may be
// called while the host's agent runs. The server there must still prove its identity.
func Hint(dir, address string) error {
	return atomicfile.Write(filepath.Join(dir, hintFile), []byte(address), 0o600)
}

// Hinted returns the address from Hint, or "" once a server has listed it.
func Hinted(dir string) string {
	address, _ := os.ReadFile(filepath.Join(dir, hintFile)) // usually there is none
	return string(address)
}

// dropHint removes a hint that the saved list has made unnecessary. The caller holds u.mu.
func (u *Link) dropHint() {
	if slices.Contains(u.cluster.Addresses, Hinted(u.dir)) {
		_ = os.Remove(filepath.Join(u.dir, hintFile)) // it does no harm
	}
}
