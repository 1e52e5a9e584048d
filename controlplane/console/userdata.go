package console

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// Finding is a problem that cloud-init would have with user data. It is only advice, and does not block the launch.
type Finding struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

// largestUserData is EC2's limit.
const largestUserData = 16384

func checkUserData(w http.ResponseWriter, r *http.Request) {
	text, err := io.ReadAll(io.LimitReader(r.Body, largestUserData+1))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	answer(w, append([]Finding{}, findingsIn(string(text))...))
}

var (
	shebang = regexp.MustCompile(`^#!\s*(?:\S*/env\s+)?(?:\S*/)?(\S+)`)
	// otherFormats matches the start of the other formats that cloud-init reads. They are not checked here.
	otherFormats = regexp.MustCompile(`(?i)^(#include|#cloud-boothook|#part-handler|#cloud-config-|## *template: *jinja|content-type:|mime-version:)`)
)

func findingsIn(text string) []Finding {
	switch begins := strings.TrimLeft(text, " \t\r\n"); {
	case len(text) > largestUserData:
		return []Finding{{1, "User data is limited to 16,384 bytes."}}
	case begins == "" || otherFormats.MatchString(begins):
		return nil
	case strings.HasPrefix(strings.ToLower(begins), "#cloud-config"):
		return inCloudConfig(text)
	case strings.HasPrefix(text, "#!"):
		return inScript(text)
	case strings.HasPrefix(begins, "#!"):
		return []Finding{{1, "A script runs only if it starts with #!. Remove everything before it."}}
	}
	return []Finding{{1, "cloud-init ignores this user data. Start it with #cloud-config, or with #!/bin/sh for a script."}}
}

func inScript(text string) []Finding {
	m := shebang.FindStringSubmatch(text)
	if m == nil {
		return []Finding{{1, "#! must be followed by an interpreter, such as /bin/sh."}}
	}
	language, known := map[string]syntax.LangVariant{"sh": syntax.LangPOSIX, "dash": syntax.LangPOSIX, "bash": syntax.LangBash}[m[1]]
	if !known {
		return nil
	}
	_, err := syntax.NewParser(syntax.Variant(language)).Parse(strings.NewReader(text), "")
	if e, ok := errors.AsType[syntax.ParseError](err); ok {
		return []Finding{{int(e.Pos.Line()), e.Text}}
	}
	if e, ok := errors.AsType[syntax.LangError](err); ok {
		return []Finding{{int(e.Pos.Line()), fmt.Sprintf("Not every sh supports %s. Start the script with #!/bin/bash.", e.Feature)}}
	}
	return nil
}

// cloudConfigKeys are the common keys of cloud-init's schema. Other keys are accepted, unless they look like a typo of
// a common key.
var cloudConfigKeys = strings.Fields(`apt bootcmd ca_certs chpasswd disable_root disk_setup final_message fqdn fs_setup groups growpart hostname keyboard locale
	manage_etc_hosts mounts ntp package_reboot_if_required package_update package_upgrade packages password phone_home power_state preserve_hostname runcmd snap
	ssh ssh_authorized_keys ssh_import_id ssh_keys ssh_pwauth swap timezone user users write_files yum_repos`)

// cloudConfigLists are the keys whose value is a list.
var cloudConfigLists = []string{"bootcmd", "mounts", "packages", "runcmd", "ssh_authorized_keys", "write_files"}

// cloudConfig is the dialect of PyYAML, with which cloud-init reads.
var cloudConfig = userdoc.Dialect{YAML11Booleans: true, LastKeyWins: true, Aliases: true}

func inCloudConfig(text string) (out []Finding) {
	_, err := cloudConfig.Read(text)
	if mistake, ok := errors.AsType[*userdoc.Error](err); ok {
		return []Finding{{mistake.Line, "Invalid YAML: " + mistake.Cause}}
	}

	root, err := cloudConfig.ReadAsWritten(text)
	if err != nil {
		return []Finding{{1, err.Error()}}
	}
	if root == nil {
		return nil
	}
	if root.Kind != userdoc.Mapping {
		return []Finding{{root.Line, "cloud-config must be a mapping of keys to values, such as packages: [nginx]."}}
	}
	seen := map[string]bool{}
	for pair := range slices.Chunk(root.Content, 2) {
		key, value := pair[0], pair[1]
		switch meant := slipFor(key.Value); {
		case seen[key.Value]:
			out = append(out, Finding{key.Line, key.Value + " appears more than once. Only the last value is used."})
		case meant != "":
			out = append(out, Finding{key.Line, fmt.Sprintf("Unknown cloud-config key %s. Did you mean %s?", key.Value, meant)})
		case slices.Contains(cloudConfigLists, key.Value) && (value.Kind == userdoc.Scalar || value.Kind == userdoc.Mapping):
			out = append(out, Finding{key.Line, key.Value + " must be a list. Start each item with a dash."})
		case key.Value == "runcmd" || key.Value == "bootcmd":
			for _, command := range value.Content {
				if command.Kind == userdoc.Mapping {
					out = append(out, Finding{command.Line, "YAML treats a colon followed by a space as a mapping. Put this command in quotes."})
				}
			}
		}
		seen[key.Value] = true
	}
	return out
}

// slipFor returns the known key from which another differs by case, dashes, underscores, a final s or one typo.
func slipFor(key string) string {
	if slices.Contains(cloudConfigKeys, key) || key == "ca-certs" {
		return ""
	}
	bare := func(s string) string {
		return strings.TrimSuffix(strings.NewReplacer("-", "", "_", "").Replace(strings.ToLower(s)), "s")
	}
	for _, known := range cloudConfigKeys {
		if bare(known) == bare(key) {
			return known
		}
	}
	for _, known := range cloudConfigKeys {
		if len(known) > 4 && oneTypo(bare(known), bare(key)) { // short keys resemble too many other words
			return known
		}
	}
	return ""
}

// oneTypo reports whether two words differ by one added, missing or wrong letter, or by two swapped neighbours.
func oneTypo(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if a == "" || b == "" {
		return len(a)+len(b) == 1
	}
	swapped := len(a) > 1 && len(b) > 1 && a[0] == b[1] && a[1] == b[0] && a[2:] == b[2:]
	return swapped || a[1:] == b[1:] || a[1:] == b || a == b[1:]
}
