package guest

import (
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

const (
	maxReport      = 448 << 10 // a report of this size may have been cut off
	maxReportLines = 6000
	maxField       = 200
)

// PlatformScript prints what ParsePlatform reads.
const PlatformScript = `if [ -r /etc/os-release ]; then . /etc/os-release; fi
read -r host </proc/sys/kernel/hostname
printf '%s\n' "${NAME:-Linux}" "$VERSION_ID" "$host"`

// ParsePlatform returns the distribution's name and version, and the guest's host name.
func ParsePlatform(output []byte) (name, version, host string) {
	lines := strings.SplitN(string(output)+"\n\n", "\n", 4)
	return guestexec.Printable(lines[0], maxField), guestexec.Printable(lines[1], maxField), guestexec.Printable(lines[2], maxField)
}

// rows splits a report into sorted, distinct lines of at least three fields.
func rows(report string, most int) (all [][5]string, err error) {
	for line := range strings.Lines(report) {
		fields := strings.SplitN(strings.TrimSuffix(line, "\n"), " ", most+1)
		bad := func(f string) bool { return f == "" || f != guestexec.Printable(f, maxField) }
		if len(fields) < 3 || len(fields) > most || len(all) > maxReportLines || slices.ContainsFunc(fields, bad) {
			return nil, ErrMalformed
		}
		all = append(all, [5]string(append(fields, "", "")))
	}
	slices.SortFunc(all, func(a, b [5]string) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(all), nil
}

// ParseInventory reads the report of an inventory step. The packages are sorted by their fields.
func ParseInventory(report string) (out model.Inventory, err error) {
	all, err := rows(report, 5)
	if err != nil || len(report) >= maxReport {
		return out, ErrMalformed
	}
	for _, r := range all {
		if r[0] == "@" {
			out.System, out.Kernel, out.KernelVersion = r[1], r[2], r[3]
		} else {
			out.Packages = append(out.Packages, model.Package{Name: r[0], Version: r[1], Architecture: r[2], Source: r[3], SourceVersion: r[4]})
		}
	}
	return out, nil
}

// ParsePatches reads the report of a patch step. The patches are sorted by their fields.
func ParsePatches(report string) (packages int, patches []model.Patch, err error) {
	first, rest, _ := strings.Cut(report, "\n")
	count, countErr := strconv.ParseUint(first, 10, 20)
	all, err := rows(rest, 3)
	if err != nil || countErr != nil || len(report) >= maxReport {
		return 0, nil, ErrMalformed
	}
	for _, r := range all {
		if !slices.Contains([]string{"MISSING", "FAILED", "INSTALLED", "INSTALLED_PENDING_REBOOT"}, r[0]) {
			return 0, nil, ErrMalformed
		}
		patches = append(patches, model.Patch{State: r[0], Name: r[1], Version: r[2]})
	}
	return int(count), patches, nil
}
