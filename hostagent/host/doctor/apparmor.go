package doctor

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"
)

// sharedPolicy are the patterns of the files whose rules apply to every guest.
var sharedPolicy = []string{
	"/etc/apparmor.d/abstractions/libvirt-qemu",
	"/etc/apparmor.d/abstractions/libvirt-qemu.d/*",
	"/etc/apparmor.d/local/abstractions/libvirt-qemu",
}

// sharedSockets matches a rule that allows the sockets of all guests. Comments and deny rules do not match.
var sharedSockets = regexp.MustCompile(`(?m)^[ \t]*(allow[ \t]+)?"?/\S*tunnelmigrate\.dest\.\*`)

// appArmor warns of a rule that older releases of doctor advised. libvirt allows each guest its own sockets in the guest's
// profile. The same rule in the shared policy opens every guest's sockets to all other guests.
func (h *host) appArmor(context.Context, Config) Check {
	c := Check{Name: "AppArmor", Status: Pass, Detail: "not enabled"}
	if h.read("/sys/module/apparmor/parameters/enabled") != "Y" || !h.exists(sharedPolicy[0]) {
		return c
	}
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
		c.Detail = "enabled; libvirt's shared policy has no rule for guests' sockets"
		return c
	}
	c.Status = Warn
	c.Detail = "a rule for tunnelmigrate.dest in " + strings.Join(files, " and ") + " lets every guest's QEMU open the memory and " +
		"disk sockets of all other guests. An older mica doctor advised this rule by mistake; migration works without it"
	c.Fix = `sed -i '/tunnelmigrate\.dest\.\*/d' ` + strings.Join(files, " ") +
		"   (running guests keep the rule until they are stopped and started)"
	return c
}
