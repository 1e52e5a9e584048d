package serverlink

import (
	"log/slog"
	"os"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// Detach creates the Link of a host that ran in the same process as a server, and must now reach the other servers at
// the given addresses. It returns nil if dir has no certificate.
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

// Attach undoes Detach by deleting the saved list of servers. The host keeps its certificate.
func Attach(dir string) error {
	return os.RemoveAll((&Link{dir: dir}).file())
}
