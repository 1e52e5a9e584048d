// Package aptrepo gets Mica's packages from the apt repository that the package mica-archive-keyring has added. apt verifies
// the signature and the checksums.
package aptrepo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"pault.ag/go/debian/version"

	"github.com/micacloud/mica/internal/upkeep"
)

const sourcesFile = "/etc/apt/sources.list.d/mica.sources"

// Latest stands for the highest version in the repository.
const Latest = "latest"

var versionPattern = regexp.MustCompile(`^v?\d[\w.+~]*$`)

// IsVersion reports whether an argument names a version and not a file.
func IsVersion(text string) bool {
	return text == Latest || (versionPattern.MatchString(text) && !strings.HasSuffix(text, ".deb"))
}

// Compare compares two versions as dpkg does. An invalid version is lower than all others.
func Compare(a, b string) int {
	x, _ := version.Parse(a)
	y, _ := version.Parse(b)
	return version.Compare(x, y)
}

// Index is a verified list of the repository's packages. It is separate from the machine's own lists, which have only one
// architecture, and which another apt may have locked.
type Index struct {
	dir      string
	packages []upkeep.Package
}

// Open downloads the list. The caller must call Close.
func Open(ctx context.Context) (_ *Index, err error) {
	if _, err := os.Stat(inRoot(sourcesFile)); err != nil {
		return nil, fmt.Errorf("this machine has no repository of Mica (%s is missing); install the repository's package "+
			"mica-archive-keyring, or give --to a package's file", sourcesFile)
	}

	x := new(Index)
	if x.dir, err = os.MkdirTemp("", "mica-apt-"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			x.Close()
		}
	}()

	if err := x.configure(); err != nil {
		return nil, err
	}
	if _, err := x.apt(ctx, "apt-get", "update", "--error-on=any"); err != nil {
		return nil, fmt.Errorf("cannot read the repository: %w", err)
	}

	text, err := x.apt(ctx, "apt-cache", "show", "--all-versions", "?exact-name(mica)")
	x.packages = parsePackages(text)
	if len(x.packages) == 0 {
		return nil, errors.Join(errors.New("the repository has no package of Mica"), err)
	}
	return x, nil
}

// aptSettings overrides the machine's settings for its own sources: its hooks are not about this index, and apt refuses a
// default release that no source has. The other settings, such as a proxy, still apply.
const aptSettings = `
#clear APT::Update;
#clear APT::Default-Release;
#clear APT::Architectures;
APT::Architectures "amd64,arm64";
Acquire::Languages "none";
Dir::Etc::SourceParts "/dev/null";
Dir::Etc::Preferences "/dev/null";
Dir::Etc::PreferencesParts "/dev/null";
Dir::State::Status "/dev/null";
`

// configure prepares the directory for apt.
func (x *Index) configure() error {
	if err := os.MkdirAll(x.downloads(), 0o755); err != nil {
		return err
	}

	// apt downloads as the user _apt, which must reach the directory under any umask.
	for _, dir := range []string{x.dir, filepath.Join(x.dir, "lists")} {
		if err := os.Chmod(dir, 0o755); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(x.dir, "apt.conf"), []byte(aptSettings), 0o600)
}

// downloads returns the directory that apt gives to the user _apt. In any other directory, apt would download as root.
func (x *Index) downloads() string { return filepath.Join(x.dir, "lists/partial") }

// Close deletes the list and the downloads.
func (x *Index) Close() { _ = os.RemoveAll(x.dir) } // it is a temporary directory

func parsePackages(text string) (all []upkeep.Package) {
	for stanza := range strings.SplitSeq(text, "\n\n") {
		fields := map[string]string{}
		for line := range strings.SplitSeq(stanza, "\n") {
			name, value, _ := strings.Cut(line, ": ")
			fields[name] = value
		}
		if fields["SHA256"] != "" {
			all = append(all, upkeep.Package{Digest: fields["SHA256"], Version: fields["Version"], Arch: fields["Architecture"]})
		}
	}
	return all
}

// Find returns a version's package for each architecture.
func (x *Index) Find(wanted string) (found []upkeep.Package, err error) {
	var versions []string
	for _, p := range x.packages {
		versions = append(versions, p.Version)
	}
	slices.SortFunc(versions, func(a, b string) int { return Compare(b, a) })
	versions = slices.Compact(versions)

	if wanted = strings.TrimPrefix(wanted, "v"); wanted == Latest {
		wanted = versions[0]
	}
	for _, p := range x.packages {
		if p.Version == wanted {
			found = append(found, p)
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("the repository has no version %s; its newest are: %s", wanted, strings.Join(versions[:min(len(versions), 8)], ", "))
	}
	return found, nil
}

// Download returns the path of a package, which is valid until Close.
func (x *Index) Download(ctx context.Context, p upkeep.Package) (string, error) {
	if _, err := x.apt(ctx, "apt-get", "download", fmt.Sprintf("mica:%s=%s", p.Arch, p.Version)); err != nil {
		return "", fmt.Errorf("cannot download Mica %s for %s: %w", p.Version, p.Arch, err)
	}

	path := filepath.Join(x.downloads(), fmt.Sprintf("mica_%s_%s.deb", strings.ReplaceAll(p.Version, ":", "%3a"), p.Arch))
	got, err := upkeep.Inspect(ctx, path)
	if err == nil && got != p {
		err = fmt.Errorf("the repository's file for Mica %s on %s is not the package that its index lists", p.Version, p.Arch)
	}
	return path, err
}

// apt runs one of apt's programs on this index.
func (x *Index) apt(ctx context.Context, program string, args ...string) (string, error) {
	args = append(args,
		"-c", filepath.Join(x.dir, "apt.conf"),
		"-o", "Dir::Etc::SourceList="+inRoot(sourcesFile),
		"-o", "Dir::State::Lists="+filepath.Join(x.dir, "lists"),
		"-o", "Dir::Cache="+x.dir)

	var out, said bytes.Buffer
	c := exec.CommandContext(ctx, program, args...)
	c.Dir, c.Stdout, c.Stderr = x.downloads(), &out, &said
	if err := c.Run(); err != nil {
		return "", fmt.Errorf("%s: %w: %.600s", program, err, strings.Join(strings.Fields(said.String()), " "))
	}
	return out.String(), nil
}
