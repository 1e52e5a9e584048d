package serverlink

import (
	"log/slog"
	"os"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// Detach returns the membership of a host that ran beside a server, and now has to reach other servers by itself. It returns nil
// if dir has no certificate.
func Detach(dir string, addresses []string, log *slog.Logger) (*Link, error) {
	if u, err := Open(dir, log); err != nil {
		return nil, err
	} else if u != nil {
		u.Seed(addresses) // the saved list can be from an earlier removal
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

// Attach is the reverse of Detach. The host keeps its certificate.
func Attach(dir string) error {
	return os.RemoveAll((&Link{dir: dir}).file())
}
