package serverlink

import (
	"log/slog"
	"os"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// Detach creates the Link (the stored cluster membership) of a host whose machine is no longer a server. Until now the
// host used the server in its own process, and from now on it connects to the servers at the given addresses. Detach
// returns nil if dir has no certificate.
func Detach(dir string, addresses []string, log *slog.Logger) (*Link, error) {
	if u, err := Open(dir, log); err != nil {
		return nil, err
	} else if u != nil {
		u.AddServers(addresses) // the saved addresses may be outdated, from an earlier removal of this machine's server
		return u, nil
	}
	if m, err := pki.OpenMember(dir); m == nil || err != nil {
		return nil, err
	}

	u := &Link{dir: dir, cluster: clusterInfo{Addresses: addresses}}
	if err := u.save(); err != nil {
		return nil, err
	}
	return Open(dir, log)
}

// Attach undoes Detach, for a host whose machine becomes a server again. It deletes the list of servers that is saved
// in dir, and keeps the host's certificate.
func Attach(dir string) error {
	return os.RemoveAll((&Link{dir: dir}).file())
}
