package instance

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/crypto/pasted"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// launchFlags are the flags of mica launch, as the user typed them.
type launchFlags struct {
	devices, tags            []string
	cpus, count              int
	memory, disk, open       string
	instanceType, arch       string
	userData, sshKey, subnet string
	lan, role, requirements  string
	watchdog, fast           bool
	lanOnly                  bool
	autoStop                 autoStopFlags
}

// launchSpec is a launch whose flags have been checked.
type launchSpec struct {
	name            string // empty until a name is chosen
	arch            string // empty if the user named none
	instanceType    string // empty if the type follows from the size
	cpus, memoryMiB int
	cpusChosen      bool // by the user, and not by default
	memoryChosen    bool
	role            string
	requirements    string // overrides the image's
	watchdog, fast  bool
	diskGiB         int      // 0 is the image's default
	devices         []string // granted host devices
	ports           []recipe.Ports
	userData        []byte
	subnet          string
	lan             launchLAN
	autoStop        model.Tags
	userTags        []*gen.Tag
	count           int // 0 without --count
}

func (f *launchFlags) parse(cmd *cobra.Command, name string) (s launchSpec, err error) {
	s = launchSpec{name: strings.TrimSpace(name), arch: f.arch, instanceType: f.instanceType, cpus: f.cpus,
		memoryMiB: f.cpus << 10, memoryChosen: f.memory != "", subnet: f.subnet, role: f.role, fast: f.fast, requirements: f.requirements, watchdog: f.watchdog}
	s.cpusChosen = cmd.Flags().Changed("cpus")
	switch badName := cli.CheckName(s.name, ids.Instance); {
	case s.name != "" && badName != nil:
		return s, badName
	case f.instanceType != "" && (cmd.Flags().Changed("cpus") || f.memory != ""):
		return s, errors.New("--type sets the size, so it cannot be combined with --cpus or --memory")
	case f.cpus < 1:
		return s, errors.New("--cpus must be at least 1")
	}
	if f.memory != "" {
		if s.memoryMiB, err = parseMiB(f.memory); err != nil {
			return s, fmt.Errorf("--memory: %w", err)
		}
	}
	if f.disk != "" {
		if s.diskGiB, err = cli.ParseGiB(f.disk); err != nil {
			return s, fmt.Errorf("--disk: %w", err)
		}
	}
	if _, err := requirements.Parse(f.requirements); err != nil {
		return s, fmt.Errorf("--requirements: %w", err)
	}
	if s.lan, err = f.parseLAN(cmd.Flags().Changed); err != nil {
		return s, err
	}
	if s.autoStop, err = f.autoStop.tags(time.Now()); err != nil {
		return s, err
	}
	if s.userTags, err = parseTags(f.tags); err != nil {
		return s, fmt.Errorf("--tag: %w", err)
	}
	if cmd.Flags().Changed("count") && (f.count < 1 || f.count > maxCount) {
		return s, fmt.Errorf("--count must be from 1 to %d", maxCount)
	}
	s.count = f.count
	s.devices = f.devices
	if s.ports, err = parsePorts(f.open); err != nil {
		return s, fmt.Errorf("--open: %w", err)
	}
	if f.userData != "" {
		if s.userData, err = cli.ReadInput(cmd, f.userData, math.MaxInt64); err != nil {
			return s, fmt.Errorf("read the user data: %w", err)
		}
		s.userData = normalizeUserData(s.userData)
	}
	return s, nil
}

// parseMiB reads a size such as 512M or 6G.
func parseMiB(text string) (int, error) {
	mib, err := units.ParseMiB(text)
	return int(mib), err
}

var portPattern = regexp.MustCompile(`^(\d{1,5})(?:\s*-\s*(\d{1,5}))?(?:/(tcp|udp))?$`)

// parsePorts reads a list such as 22,53/udp,8000-8010,icmp, or the word none.
func parsePorts(list string) (ports []recipe.Ports, err error) {
	for item := range strings.SplitSeq(strings.ToLower(list), ",") {
		if item = strings.TrimSpace(item); item == "" || item == "none" {
			continue
		}
		p := recipe.Ports{Protocol: "icmp", From: -1, To: -1}
		if m := portPattern.FindStringSubmatch(item); m != nil {
			p.Protocol = cmp.Or(m[3], "tcp")
			p.From, _ = strconv.ParseInt(m[1], 10, 64) // the pattern allows only numbers
			p.To, _ = strconv.ParseInt(cmp.Or(m[2], m[1]), 10, 64)
		}
		if item != "icmp" && (p.From < 1 || p.To < p.From || p.To > 65535) {
			return nil, fmt.Errorf("%q is not a port or a range from 1 to 65535, such as 80, 53/udp or 8000-8010", item)
		}
		if !slices.Contains(ports, p) {
			ports = append(ports, p)
		}
	}
	return ports, nil
}

func allowsSSH(p recipe.Ports) bool { return p.Protocol == "tcp" && p.From <= 22 && 22 <= p.To }

// normalizeUserData removes the BOM and the CRLF line ends of a script or cloud-config, which would not run with them.
// It converts such a file from UTF-16, which Windows PowerShell writes. Other formats, such as gzip, are not changed.
func normalizeUserData(data []byte) []byte {
	if bytes.HasPrefix(data, []byte("\xff\xfe#\x00")) {
		return []byte(pasted.Text(data))
	}
	if text := bytes.TrimPrefix(data, []byte("\ufeff")); bytes.HasPrefix(text, []byte("#")) {
		if first, _, _ := bytes.Cut(text, []byte("\n")); bytes.HasSuffix(first, []byte("\r")) {
			return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
		}
		return text
	}
	return data
}
