package accounts

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/store"
)

// defaultNetworkKinds are the lines of the inventory that a new account has because of its default VPCs.
var defaultNetworkKinds = []string{"VPCs", "Subnets", "Route tables", "Network ACLs", "Internet gateways", "Security groups"}

// SignOfUse says why an account may be in use. It is empty if the root user has no password, and the account has only its default
// VPCs and the credentials that were created with it.
func SignOfUse(r store.Reader, account string) string {
	if store.Logins.Get(r, store.Key(account, rootUser)) != nil {
		return "its root user has a password"
	}

	for vpc := range store.VPCsByAccount.All(r, account) {
		if !vpc.Default {
			return "it has VPCs"
		}
	}
	for _, owned := range ResetInventory(r, account).Resources {
		if !slices.Contains(defaultNetworkKinds, owned.Kind) {
			return "it has " + owned.Kind
		}
	}

	// A reset keeps the devices of the root user and of the first administrator, so its inventory omits them.
	for range inIAM(store.MFADevices, "").find(r, account) {
		return "it has MFA devices"
	}
	return ""
}
