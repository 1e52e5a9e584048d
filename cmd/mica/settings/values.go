package settings

import (
	"fmt"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/lazy"
)

// parseNetworks reads IPv4 and IPv6 networks. A single address is a network with only that address.
func parseNetworks(all []string) (out []netip.Prefix, err error) {
	for _, s := range all {
		p, err := netip.ParsePrefix(s)
		if a, single := netip.ParseAddr(s); single == nil {
			p, err = netip.PrefixFrom(a, a.BitLen()), nil
		}
		if err != nil || p.Addr().Is4In6() || p != p.Masked() {
			return nil, fmt.Errorf("%q: must be an address, or a network such as 192.168.50.0/24", s)
		}
		out = append(out, p)
	}
	return out, nil
}

var bucketName = lazy.Regexp(`^([0-9]{12}/)?[a-z0-9][a-z0-9.-]{1,62}$`)

// parseBuckets reads name=place.
func parseBuckets(all []string) (map[string]string, error) {
	out := map[string]string{}
	for _, s := range all {
		name, place, _ := strings.Cut(s, "=")
		if !bucketName.MatchString(name) {
			return nil, fmt.Errorf("image-bucket %q: must be NAME=PLACE or ACCOUNT/NAME=PLACE, where NAME has only lower-case letters, "+
				"digits, dots and hyphens", s)
		}
		if _, err := repository.At(place); err != nil {
			return nil, fmt.Errorf("image-bucket %s: %w", name, err)
		}
		out[name] = place
	}
	return out, nil
}

// parseResolvers reads addresses of DNS servers, and adds port 53 to an address without a port.
func parseResolvers(all []string) (out []string, err error) {
	for _, s := range all {
		at, err := netip.ParseAddrPort(s)
		if a, plain := netip.ParseAddr(s); plain == nil {
			at, err = netip.AddrPortFrom(a, 53), nil
		}
		if err != nil || at.Port() == 0 {
			return nil, fmt.Errorf("guest-resolvers %q: must be an address such as 203.0.113.53 or 203.0.113.53:5353", s)
		}
		out = append(out, at.String())
	}
	return out, nil
}

// parseQuotas reads name=number.
func parseQuotas(all []string) (map[string]int, error) {
	known := map[string]int{}
	for _, q := range services.New(services.Config{}).Quotas() {
		known[q.Name] = q.Default
	}
	out := map[string]int{}
	for _, s := range all {
		name, number, _ := strings.Cut(s, "=")
		n, err := strconv.Atoi(number)
		if _, ok := known[name]; !ok || err != nil || n < 0 {
			return nil, fmt.Errorf("quota %q: must be NAME=NUMBER, where NAME is one of %s", s, strings.Join(slices.Sorted(maps.Keys(known)), ", "))
		}
		out[name] = n
	}
	return out, nil
}

// SecretText returns the secret that a flag specifies. The value is the secret, or @FILE to read it from a file.
func SecretText(flag, value string) (string, error) {
	path, isFile := strings.CutPrefix(value, "@")
	if !isFile {
		return value, nil
	}
	content, err := readText(path)
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}
	text := strings.TrimSpace(content)
	if text == "" {
		return "", fmt.Errorf("--%s: %s is empty", flag, path)
	}
	return text, nil
}

// parseCommands returns the programs that events may be sent to, by their names.
func parseCommands(all []string) (map[string]string, error) {
	out := map[string]string{}
	for _, s := range all {
		name, program, _ := strings.Cut(s, "=")
		info, err := os.Stat(program)
		if name == "" || !filepath.IsAbs(program) || err != nil || info.Mode()&0o111 == 0 || info.IsDir() {
			return nil, fmt.Errorf("event-command %q: must be NAME=PROGRAM, where PROGRAM is the absolute path of an executable file", s)
		}
		out[name] = program
	}
	return out, nil
}
