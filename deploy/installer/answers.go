// Package installer installs Debian 13 and Mica from the installer image onto a machine's disks. The scripts in this
// directory build that image. See DESIGN.md.
package installer

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/base/userdoc"
	"github.com/micacloud/mica/internal/upkeep/aptrepo"
)

// Answers says how to install a machine. It comes from an answer file, from the screen, or from both.
type Answers struct {
	Hostname string     `json:"hostname"`
	Disks    []Selector `json:"disks"`
	// Erase confirms that the disks are erased. Disks with an installation of Mica also need EraseMica.
	Erase     bool `json:"erase"`
	EraseMica bool `json:"erase-mica"`
	// KeepData replaces only the system. WithoutKeys permits that even if the old system cannot be read.
	KeepData    bool `json:"keep-data"`
	WithoutKeys bool `json:"without-keys"`

	Network *Network `json:"network"`

	SSHKeys          []string `json:"ssh-keys"`
	RootPasswordHash string   `json:"root-password-hash"`

	KernelArguments string `json:"kernel-arguments"`
	AllowEmulation  bool   `json:"allow-emulation"`
	// MinVersion refuses an image that is older than the cloud which the machine is to join.
	MinVersion string `json:"min-version"`
	// Role is what the machine becomes in the cloud that it joins.
	Role string `json:"role"`
	// Mica has settings of mica.yaml.
	Mica *userdoc.Node `json:"mica"`
}

// The values of Answers.Role.
const (
	RoleHost    = "host"
	RoleServer  = "server"
	RoleWitness = "witness"
)

// File is an answer file. The zero value stands for a machine without one.
type File struct {
	Answers
	// Digest identifies the file's text, so that a disk can record which file has installed it.
	Digest string
	// Settings are the lines for mica.yaml. They lack Join and Token, which the first run passes to `mica init`.
	Settings string
	Join     []string
	Token    string

	root *userdoc.Node
}

// MaxFileSize limits an answer file.
const MaxFileSize = 256 << 10

// SettingsCheck returns an error for settings of mica.yaml that Mica would refuse. Unless whole is set, the text is a single
// setting, which may depend on others.
type SettingsCheck func(text string, whole bool) error

// Parse reads an answer file, and checks all that does not depend on the machine. An error names the line.
func Parse(text []byte, checkSettings SettingsCheck) (*File, error) {
	if len(text) > MaxFileSize {
		return nil, fmt.Errorf("it is larger than %d KiB", MaxFileSize>>10)
	}
	root, err := userdoc.Dialect{Local: true}.Read(userdoc.Text(text))
	if err != nil {
		return nil, err
	}

	f := &File{root: root, Digest: fmt.Sprintf("%.10x", sha256.Sum256(text))}
	if disks := userdoc.Get(root, "disks"); !userdoc.IsNull(disks) && (disks.Kind != userdoc.Sequence || slices.ContainsFunc(disks.Content, isScalar)) {
		return nil, f.errorAt(errors.New("name disks as in [{serial: S4EW123}], because names such as /dev/sda change between boots"), "disks")
	}
	if err := userdoc.Decode(root, &f.Answers); err != nil {
		return nil, err
	}
	for _, check := range []func() error{f.checkSystem, f.checkDisks, f.checkLogin, f.checkNetwork} {
		if err := check(); err != nil {
			return nil, err
		}
	}
	return f, f.readSettings(checkSettings)
}

func isScalar(n *userdoc.Node) bool { return n.Kind == userdoc.Scalar }

// errorAt returns an error about the value at a path of keys and indexes, or about its closest parent that the file has.
func (f *File) errorAt(err error, path ...any) error {
	if f.root == nil || err == nil {
		return err
	}

	node, line := f.root, f.root
	for _, step := range path {
		var next *userdoc.Node
		if n, isIndex := step.(int); isIndex && node.Kind == userdoc.Sequence && n < len(node.Content) {
			next, line = node.Content[n], node.Content[n]
		} else if node.Kind == userdoc.Mapping {
			for entry := range slices.Chunk(node.Content, 2) {
				if entry[0].Value == step {
					next, line = entry[1], entry[0]
				}
			}
		}
		if next == nil {
			break
		}
		node = next
	}
	return userdoc.ErrorAt(line, "%v", err)
}

var (
	hostnamePattern = regexp.MustCompile(`(?i)^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$`)
	// The arguments become part of a shell script and of GRUB's configuration.
	argumentsPattern = regexp.MustCompile(`^[\w .,:=/+@-]*$`)
	hashPattern      = regexp.MustCompile(`^\$(y|6|5|2[aby])\$[./\w$=]{20,}$`)
)

// CheckHostname returns an error unless Linux and DNS accept a name.
func CheckHostname(name string) error {
	if !hostnamePattern.MatchString(name) || len(name) > 64 || strings.EqualFold(name, "localhost") {
		return errors.New("a host name has up to 64 letters, digits, hyphens and dots, such as h1 or h1.example.org")
	}
	return nil
}

func (f *File) checkSystem() error {
	switch {
	case f.Hostname != "" && CheckHostname(f.Hostname) != nil:
		return f.errorAt(CheckHostname(f.Hostname), "hostname")
	case !argumentsPattern.MatchString(f.KernelArguments):
		return f.errorAt(errors.New("kernel arguments can have only letters, digits, spaces and . , : = / + @ - _"), "kernel-arguments")
	case f.MinVersion != "" && (!aptrepo.IsVersion(f.MinVersion) || f.MinVersion == aptrepo.Latest):
		return f.errorAt(errors.New("expected a version such as 1.2.0"), "min-version")
	case !slices.Contains([]string{"", RoleHost, RoleServer, RoleWitness}, f.Role):
		return f.errorAt(errors.New("the role must be host, server or witness"), "role")
	}
	return nil
}

func (f *File) checkDisks() error {
	for n, s := range f.Disks {
		if (s.Serial == "") == (s.WWN == "") {
			return f.errorAt(errors.New("name a disk by either serial or wwn"), "disks", n)
		}
	}

	switch {
	case len(f.Disks) > 2:
		return f.errorAt(errors.New("name one disk, or two for a mirror; add other disks later, as pools"), "disks", 2)
	case f.KeepData && (f.Erase || f.EraseMica):
		return f.errorAt(errors.New("keep-data and erase exclude each other"), "keep-data")
	case f.EraseMica && !f.Erase:
		return f.errorAt(errors.New("erase-mica also needs erase: true"), "erase-mica")
	case f.WithoutKeys && !f.KeepData:
		return f.errorAt(errors.New("without-keys also needs keep-data: true"), "without-keys")
	case f.Erase && len(f.Disks) == 0:
		return f.errorAt(errors.New("erase applies only to the disks that the file names, and it names none"), "erase")
	case f.KeepData && len(f.Disks) == 0:
		return f.errorAt(errors.New("keep-data applies only to the disks that the file names, and it names none"), "keep-data")
	case f.KeepData && f.Mica != nil:
		return f.errorAt(errors.New("a reinstall with keep-data keeps Mica's settings, so remove this section"), "mica")
	}
	return nil
}

// CheckSSHKey returns an error unless a text is one line of an authorized_keys file.
func CheckSSHKey(line string) error {
	if _, _, _, _, err := ssh.ParseAuthorizedKey([]byte(line)); err != nil || strings.ContainsAny(strings.TrimSpace(line), "\r\n") {
		return errors.New("expected one public SSH key, such as the line in ~/.ssh/id_ed25519.pub")
	}
	return nil
}

func (f *File) checkLogin() error {
	for n, key := range f.SSHKeys {
		if err := CheckSSHKey(key); err != nil {
			return f.errorAt(err, "ssh-keys", n)
		}
	}
	if f.RootPasswordHash != "" && !hashPattern.MatchString(f.RootPasswordHash) {
		return f.errorAt(errors.New("expected a hash, as `openssl passwd -6` prints it, and not the password"), "root-password-hash")
	}
	return nil
}

// HasLogin reports whether somebody could log in to the machine.
func (a *Answers) HasLogin() bool { return len(a.SSHKeys) > 0 || a.RootPasswordHash != "" }

// readSettings checks the section mica, and divides it into Settings, Join and Token.
func (f *File) readSettings(check SettingsCheck) error {
	if f.Mica == nil {
		return f.checkJoin()
	}
	if f.Mica.Kind != userdoc.Mapping {
		return f.errorAt(errors.New("mica must be a mapping of settings to values"), "mica")
	}

	all := ""
	for entry := range slices.Chunk(f.Mica.Content, 2) {
		name, value := entry[0].Value, entry[1]
		text, err := userdoc.YAML(&userdoc.Node{Kind: userdoc.Mapping, Content: entry})
		if err == nil {
			err = check(text, false)
		}
		if err != nil {
			return f.errorAt(err, "mica", name)
		}

		all += text
		switch name {
		case "data-dir", "run-dir":
			return f.errorAt(fmt.Errorf("the installer chooses %s; put data on other disks with pools", name), "mica", name)
		case "token":
			f.Token = strings.TrimSpace(userdoc.String(value))
		case "join":
			f.Join = listOf(value)
		default:
			f.Settings += text
		}
	}

	if err := f.checkJoin(); err != nil {
		return err
	}
	err := check(all, true)
	if err == nil {
		return nil
	}

	// Mica's messages name the settings that they are about.
	message := strings.Replace(err.Error(), "join token", "token", 1)
	culprit, first := "", len(message)
	for entry := range slices.Chunk(f.Mica.Content, 2) {
		if at := strings.Index(message, entry[0].Value); at >= 0 && at < first {
			culprit, first = entry[0].Value, at
		}
	}
	return f.errorAt(err, "mica", culprit)
}

// listOf returns a setting that is a list, or a text with commas.
func listOf(n *userdoc.Node) (items []string) {
	if n.Kind == userdoc.Scalar {
		return strings.Fields(strings.ReplaceAll(userdoc.String(n), ",", " "))
	}
	for _, item := range n.Content {
		items = append(items, userdoc.String(item))
	}
	return items
}

func (f *File) checkJoin() error {
	switch {
	case len(f.Join) > 0 && f.Token == "":
		return f.errorAt(errors.New("join also needs token"), "mica", "join")
	case len(f.Join) == 0 && f.Token != "":
		return f.errorAt(errors.New("token also needs join"), "mica", "token")
	case strings.HasPrefix(f.Token, "@"):
		return f.errorAt(errors.New("write the token itself, because the new machine does not have that file"), "mica", "token")
	case len(f.Join) == 0 && f.Role != "":
		return f.errorAt(errors.New("role applies only to a machine that joins a cloud; add join and token below mica"), "role")
	}
	return nil
}

// CheckVersion returns an error if this image's release is older than the file demands.
func (f *File) CheckVersion(own string) error {
	if f.MinVersion != "" && aptrepo.Compare(own, strings.TrimPrefix(f.MinVersion, "v")) < 0 {
		return f.errorAt(fmt.Errorf("this image has Mica %s, which is older than %s; write a newer image to the stick", own, f.MinVersion), "min-version")
	}
	return nil
}
