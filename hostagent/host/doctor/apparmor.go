package doctor

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/micacloud/mica/hostagent/network/clientvpn"
)

// sharedPolicy are the patterns of the files whose rules apply to every guest.
var sharedPolicy = []string{guestPolicy, policyDirectory + "/*", localPolicy}

// sharedSockets matches a rule that allows the sockets of all guests. Comments and deny rules do not match.
var sharedSockets = regexp.MustCompile(`(?m)^[ \t]*(allow[ \t]+)?"?/\S*tunnelmigrate\.dest\.\*`)

// appArmor checks the rules that apply to every guest.
func (h *host) appArmor(_ context.Context, cfg Config) Check {
	c := Check{Name: "AppArmor", Status: Pass, Detail: "not enabled"}
	if h.read("/sys/module/apparmor/parameters/enabled") != "Y" || !h.exists(guestPolicy) {
		return c
	}

	c.Detail = "enabled; libvirt's shared policy has Mica's rules, and no rule for guests' sockets"
	h.reportSharedSockets(&c)
	h.reportMissingRules(&c, cfg)
	return c
}

// reportSharedSockets warns of a rule that older releases of doctor advised. libvirt allows each guest its own sockets in the
// guest's profile. The same rule in the shared policy opens every guest's sockets to all other guests.
func (h *host) reportSharedSockets(c *Check) {
	var files []string
	for _, pattern := range sharedPolicy {
		paths, _ := filepath.Glob(h.path(pattern))
		for _, path := range paths {
			if sharedSockets.MatchString(h.read(strings.TrimPrefix(path, h.root))) {
				files = append(files, path)
			}
		}
	}
	if len(files) == 0 {
		return
	}

	c.Status = Warn
	c.Detail = "a rule for tunnelmigrate.dest in " + strings.Join(files, " and ") + " lets every guest's QEMU open the memory and " +
		"disk sockets of all other guests. An older mica doctor advised this rule by mistake; migration works without it"
	for _, file := range files {
		c.suggest(deleteSharedRule(file), "running guests keep the rule until they are stopped and started")
	}
}

// openVPNRules is the file in which Ubuntu's profile for OpenVPN takes a site's own rules.
const openVPNRules = "/etc/apparmor.d/local/openvpn"

var openVPNEnforced = regexp.MustCompile(`(?m)^openvpn \(enforce\)$`)

// openVPN checks that AppArmor lets OpenVPN serve a Client VPN. Ubuntu 25.04 and later confine it to its usual directories.
func (h *host) openVPN(_ context.Context, cfg Config) Check {
	c := Check{Name: "OpenVPN", Status: Pass}
	dir := clientvpn.Dir(cfg.RunDir, "")
	switch {
	case !h.exists("/usr/sbin/openvpn"):
		c.Detail = "not installed; only a Client VPN needs it"
	case !openVPNEnforced.MatchString(h.read("/sys/kernel/security/apparmor/profiles")):
		c.Detail = "installed, and not confined by AppArmor"
	case strings.Contains(h.read(openVPNRules), dir+"/**"):
		c.Detail = "its AppArmor profile allows " + dir
	default:
		c.Status, c.Detail = Warn, "AppArmor's profile for OpenVPN does not allow "+dir+", so Client VPN endpoints cannot run on this host"
		c.suggest(allowOpenVPN(dir))
	}
	return c
}
