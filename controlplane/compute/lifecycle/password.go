package lifecycle

import (
	"encoding/base64"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maxPasswordData is the longest encrypted password, in bytes, that is accepted from a host.
const maxPasswordData = 4096

// reportPassword stores the encrypted administrator password that a Windows guest printed on its serial console, and
// returns the instance. A report without a password changes nothing, because the console log of a later boot or another
// host does not contain it.
func reportPassword(tx *store.Tx, i *model.Instance, data string) (*model.Instance, error) {
	if i.Platform != model.PlatformWindows || data == "" || data == i.Password.Data || len(data) > maxPasswordData {
		return i, nil
	}
	if _, err := base64.StdEncoding.DecodeString(data); err != nil {
		return i, nil
	}
	next := *i
	next.Password = model.Password{Data: data, At: tx.Now()}
	return &next, store.Instances.Put(tx, &next)
}
