package doctor

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// guestRule is an AppArmor rule that Mica's guests need, and that libvirt's policy lacks.
type guestRule struct {
	text    string
	feature string // that needs it
}

// guestRules are the rules of deploy/packaging/debian/apparmor, which gives their reasons.
var guestRules = []guestRule{
	{"/sys/devices/**/queue/{max_segments,zoned} r,", "whole disks"},
	hugePagesRule,
}

var hugePagesRule = guestRule{"owner / w,", "dedicated cores"}

const (
	guestPolicy = "/etc/apparmor.d/abstractions/libvirt-qemu"

	// Depending on its version and distribution, libvirt's policy includes this directory, this file or both.
	policyDirectory = guestPolicy + ".d"
	localPolicy     = "/etc/apparmor.d/local/abstractions/libvirt-qemu"
)

// AppArmor reads "#include" as a directive, and not as a comment.
var (
	includesDirectory = regexp.MustCompile(`(?m)^\s*#?include (if exists )?<abstractions/libvirt-qemu\.d>`)
	includesLocal     = regexp.MustCompile(`(?m)^\s*#?include (if exists )?<local/abstractions/libvirt-qemu>`)
)

// ignoredByAppArmor matches the files that AppArmor skips in an included directory.
var ignoredByAppArmor = regexp.MustCompile(`^\.|~$|\.(dpkg-\w+|orig|rej)$|^README$`)

// missingGuestRules returns the rules that guests lack, and the file to add them to. The package's file is not enough on
// Debian 12, whose libvirt does not include the directory.
func (h *host) missingGuestRules() (missing []guestRule, file string) {
	policy := h.read(guestPolicy)
	rules := policy
	file = guestPolicy

	if includesLocal.MatchString(policy) {
		rules += "\n" + h.read(localPolicy)
		file = localPolicy
	}
	if includesDirectory.MatchString(policy) {
		paths, _ := filepath.Glob(h.path(policyDirectory + "/*")) // the pattern is valid
		for _, path := range paths {
			if name := filepath.Base(path); !ignoredByAppArmor.MatchString(name) {
				rules += "\n" + h.read(policyDirectory+"/"+name)
			}
		}
		// With the name of the package's file, a later installation would stop and ask which version to keep.
		file = policyDirectory + "/mica-doctor"
	}

	var present []string
	for line := range strings.Lines(rules) {
		rule, _, _ := strings.Cut(line, "#")
		present = append(present, strings.Join(strings.Fields(rule), " "))
	}

	for _, rule := range guestRules {
		if !slices.Contains(present, rule.text) {
			missing = append(missing, rule)
		}
	}
	return missing, file
}

// reportMissingRules adds the missing rules to the check AppArmor. The host fails only if it is set up for a guest that cannot start.
func (h *host) reportMissingRules(c *Check, cfg Config) {
	missing, file := h.missingGuestRules()
	if len(missing) == 0 {
		return
	}

	var features, rules []string
	for _, rule := range missing {
		features = append(features, rule.feature)
		rules = append(rules, rule.text)
	}

	detail := "libvirt's policy lacks Mica's rules, so AppArmor denies accesses of guests with " + strings.Join(features, " or ")
	if c.Status == Pass {
		c.Detail = detail
	} else {
		c.Detail += "; " + detail
	}

	c.Status = Warn
	if slices.Contains(missing, hugePagesRule) && dedicatedCPUs(cfg) != "" {
		c.Status = Fail
	}
	h.automate(c, addGuestRules(h.path(file), rules), "guests get the new rules at their next start")
}
