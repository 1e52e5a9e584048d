package kernellog

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var (
	auditTime   = regexp.MustCompile(`audit\((\d+)\.(\d{3}):\d+\):`)
	denialStart = regexp.MustCompile(`apparmor="DENIED"|avc: +denied`)
	auditField  = regexp.MustCompile(`(\w+)=(?:"([^"]*)"|(\S+))`)

	uuid = regexp.MustCompile(`[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

	// ourPrograms matches the beginning of a profile, an SELinux type or a command's name: those of guests, of libvirt, and of
	// the programs that Mica runs.
	ourPrograms = regexp.MustCompile(`^(libvirt|s?virt|qemu|swtpm|mica|haproxy|openvpn|charon|bird|ganesha|ceph|radosgw|smartctl|wg$|wireguard)`)

	// namesDomain matches the profile of a domain, and the directory of its TPM.
	namesDomain = regexp.MustCompile(`(?:libvirt-|/swtpm/)(` + uuid.String() + `)`)
)

// denial recognizes an audit record of AppArmor or SELinux that concerns Mica.
func denial(r record) (Event, bool) {
	start := denialStart.FindStringIndex(r.text)
	if start == nil {
		return Event{}, false
	}

	// auditd appends its translations of numbers after a group separator.
	line, _, _ := strings.Cut(r.text[start[0]:], "\x1d")
	fields := auditFields(line)
	if fields["permissive"] == "1" {
		return Event{}, false // SELinux logged the access, and allowed it
	}

	subject := fields["profile"]
	if context := strings.Split(fields["scontext"], ":"); len(context) > 2 {
		subject = context[2] // user:role:type:level
	}

	// A profile's name may be its program's path, and a child profile follows its parent after two slashes.
	parent, _, _ := strings.Cut(subject, "//")
	if !ourPrograms.MatchString(filepath.Base(parent)) && !ourPrograms.MatchString(fields["comm"]) {
		return Event{}, false
	}

	event := Event{Time: timeOfAudit(r), Kind: Denial, Subject: subject, Line: strings.TrimSpace(line)}
	if m := namesDomain.FindStringSubmatch(line); m != nil {
		event.Domain = m[1]
	}
	return event, true
}

func auditFields(line string) map[string]string {
	fields := map[string]string{}
	for _, m := range auditField.FindAllStringSubmatch(line, -1) {
		fields[m[1]] = m[2] + m[3]
	}
	return fields
}

// timeOfAudit returns the time in an audit record's header, which is the same in every log. The journal removes the header,
// and gives its entry that time.
func timeOfAudit(r record) time.Time {
	m := auditTime.FindStringSubmatch(r.text)
	if m == nil {
		return time.UnixMilli(r.time.UnixMilli())
	}

	milliseconds, _ := strconv.ParseInt(m[1]+m[2], 10, 64) // the pattern admits only digits
	return time.UnixMilli(milliseconds)
}

// guestLabels maps SELinux categories to domain UUIDs. All guests have the same SELinux type, and libvirt separates them by
// a pair of categories that it chooses at each start.
type guestLabels map[string]string

var (
	categories   = regexp.MustCompile(`:s0:(c\d+,c\d+)`)
	auditedLabel = regexp.MustCompile(`uuid=(` + uuid.String() + `) vm-ctx=\S+` + categories.String())
	definedUUID  = regexp.MustCompile(`<uuid>(` + uuid.String() + `)</uuid>`)
	definedLabel = regexp.MustCompile(`<label>[^<]+` + categories.String())
)

// addAudited learns a label from the audit record that libvirt writes when it starts a domain, also if the start fails.
func (g guestLabels) addAudited(text string) {
	if !strings.Contains(text, "vm-ctx=") {
		return
	}
	if m := auditedLabel.FindStringSubmatch(text); m != nil {
		g[m[2]] = m[1]
	}
}

// addRunning learns the labels of the running domains from libvirt's status files.
func (g guestLabels) addRunning(root string) {
	files, _ := filepath.Glob(filepath.Join(root, "run/libvirt/qemu/*.xml")) // the pattern is valid
	for _, file := range files {
		status, _ := os.ReadFile(file) // the domain may have just ended

		id := definedUUID.FindSubmatch(status)
		label := definedLabel.FindSubmatch(status)
		if id != nil && label != nil {
			g[string(label[1])] = string(id[1])
		}
	}
}

// domainOf returns the domain whose process or file an SELinux denial names.
func (g guestLabels) domainOf(line string) string {
	for _, m := range categories.FindAllStringSubmatch(line, -1) {
		if domain, known := g[m[1]]; known {
			return domain
		}
	}
	return ""
}
