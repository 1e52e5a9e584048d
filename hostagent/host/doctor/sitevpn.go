package doctor

import (
	"context"
	"os"
	"strings"

	"github.com/micacloud/mica/hostagent/network/sitevpn"
)

// strongSwanPackages have everything that an IPsec tunnel can need. The last one encrypts packets if the kernel cannot.
var strongSwanPackages = software{
	remedy("install-strongswan"), "charon-systemd libstrongswan-standard-plugins libcharon-extra-plugins", "strongswan strongswan-libipsec",
}

// siteVPN says which programs for site-to-site VPN connections the host lacks. All of them are optional, so only an
// installation that cannot work is a warning.
func (h *host) siteVPN(context.Context, Config) Check {
	c := Check{Name: "Site-to-site VPN", Status: Pass}
	if os.Geteuid() != 0 {
		c.Detail = "not checked, because that needs root"
		return c
	}

	hasCharon := h.exists("/usr/sbin/charon-systemd")
	if hasCharon && h.exists(sitevpn.PluginDir) {
		for _, plugin := range sitevpn.RequiredPlugins() {
			if !h.exists(plugin) {
				c.Status, c.Detail = Warn, "strongSwan lacks "+plugin+", so IPsec tunnels cannot run on this host"
				c.suggest(h.install(strongSwanPackages), "then restart Mica")
				return c
			}
		}
	}

	var needs []string
	if !sitevpn.HasWireGuard() {
		needs = append(needs, "WireGuard needs the package wireguard-go")
	}
	if !hasCharon {
		needs = append(needs, "IPsec needs the packages charon-systemd and libstrongswan-standard-plugins")
	}
	if !h.exists("/usr/sbin/bird") {
		needs = append(needs, "BGP over a tunnel needs the package bird2")
	}

	c.Detail = "WireGuard, IPsec and BGP are available"
	if len(needs) > 0 {
		c.Detail = "optional: " + strings.Join(needs, "; ") + ". Restart Mica after you install a package"
	}
	return c
}
