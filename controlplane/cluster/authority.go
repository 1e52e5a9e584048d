package cluster

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// KeepsAuthority returns an error if a server that belongs to a cluster has lost its CA. The server could start with a
// new CA, but no other server or host would trust it. A server that is marked as the only server (MarkAlone) may create
// a new CA.
func KeepsAuthority(dataDir, logDir, pkiDir string) error {
	if _, err := os.Stat(filepath.Join(dataDir, aloneFile)); err == nil {
		return nil
	}
	ca, err := pki.OpenExisting(pkiDir)
	if err != nil || ca != nil {
		return err
	}
	member, err := pki.OpenMember(pkiDir)
	if err != nil {
		return err
	}
	have, _, err := logIn(logDir)
	if err != nil || (!have && member == nil) {
		return err
	}
	return fmt.Errorf("the cluster's certificate authority (CA) is missing from %s. The server will not create a new CA, because other servers and "+
		"hosts would not trust it. Restore the directory, or copy ca.pem and ca.key into it from another server, and start again. "+
		"If this is the only server and the CA is lost or must be replaced, run mica cluster recover --data-dir %s; "+
		"hosts on other machines must then rejoin with new tokens", pkiDir, dataDir)
}
