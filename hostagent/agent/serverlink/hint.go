package serverlink

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// hintFile contains an address that the operator has supplied for a server that moved while this host was disconnected.
const hintFile = "server-hint"

// Hint saves an extra server address for a host to try, until that address appears in the list of servers that the host
// receives from the cluster. dir is the folder with the host's certificate. Hint may be called while the host's agent
// runs. The server at that address must still prove its identity.
func Hint(dir, address string) error {
	return atomicfile.Write(filepath.Join(dir, hintFile), []byte(address), 0o600)
}

// Hinted returns the address that was passed to Hint. It returns "" if there is none, or if dropHint has removed it.
func Hinted(dir string) string {
	address, _ := os.ReadFile(filepath.Join(dir, hintFile)) // the file usually does not exist
	return string(address)
}

// dropHint removes the hint file if the saved list of servers contains its address. The caller holds u.mu.
func (u *Link) dropHint() {
	if slices.Contains(u.cluster.Addresses, Hinted(u.dir)) {
		_ = os.Remove(filepath.Join(u.dir, hintFile)) // a leftover hint does no harm
	}
}
