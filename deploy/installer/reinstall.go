package installer

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/userdoc"
	"github.com/micacloud/mica/internal/upkeep/aptrepo"
)

// savedFiles is an archive on the data partition with files of the old system. It lets an interrupted reinstall be repeated.
const savedFiles = "before-reinstall.tar"

// oldFilesDir is where the new system gets all of the archive, so that the owner can take further settings from it.
const oldFilesDir = "/root/before-reinstall"

// archived are the old system's files that go into the archive. The key files are beside the data directory.
var archived = []string{"etc", "root/.ssh", "root/.aws", "var/lib/mica.*", "var/lib/dpkg/status"}

// restored are the files of the archive that the new system uses.
var restored = []string{
	"etc/mica", "var/lib/mica.*", "etc/systemd/system/mica*", "etc/systemd/system/multi-user.target.wants/mica*",
	"etc/hostname", "etc/hosts", "etc/machine-id", "etc/ssh/ssh_host_*", networkDir[1:], "root/.ssh", "root/.aws",
}

// OldSystem is what a reinstall keeps besides the data.
type OldSystem struct {
	DataUUID string
	// Saved is false if the old system could not be read.
	Saved bool
	// Files are the paths to restore, without the first slash.
	Files []string
	// OtherMounts are the lines of fstab that the owner has added, such as those of pools.
	OtherMounts string
}

// ErrNoKeys means that the old system, which has the key files and the settings, cannot be read.
var ErrNoKeys = errors.New("the old system cannot be read, so its key files and settings cannot be kept")

// OpenOld assembles the arrays of an installation whose data is to be kept, and saves the old system's files. It erases nothing.
func (r *Runner) OpenOld(ctx context.Context, in *Install) (_ *OldSystem, err error) {
	const oldRoot, oldData, unpacked = "/run/mica-install/old-root", "/run/mica-install/old-data", "/run/mica-install/saved"
	root, data := in.devices()
	defer r.unmount(ctx, oldRoot, oldData)

	if in.mirrored() {
		if err := r.assemble(ctx, dataArray, in.partitions(partData)); err != nil {
			return nil, err
		}
		if err := r.assemble(ctx, rootArray, in.partitions(partRoot)); err != nil {
			return nil, err
		}
	}
	if err := r.Run(ctx, run("mount", "--mkdir", "-t", "ext4", data, oldData)); err != nil {
		return nil, fmt.Errorf("cannot read the data: %w", err)
	}
	id, err := output(ctx, "blkid", "--probe", "--match-tag", "UUID", "--output", "value", data)
	if err != nil {
		return nil, err
	}
	old := &OldSystem{DataUUID: strings.TrimSpace(string(id))}

	// After an interruption, the system partition has an incomplete new system, and the archive has the old one.
	_ = r.Run(ctx, run("mount", "--mkdir", "-t", "ext4", "-o", "ro", root, oldRoot)) // its files are then missing
	archive := filepath.Join(oldData, savedFiles)
	if exists(oldRoot+installedMark) || (!exists(archive) && hasKeyFile(oldRoot)) {
		if err := r.saveOld(ctx, oldRoot, oldData, archive); err != nil {
			return nil, err
		}
	}
	if !exists(archive) {
		if in.WithoutKeys {
			return old, nil
		}
		return nil, ErrNoKeys
	}

	if err := r.Run(ctx, run("rm", "-rf", unpacked), run("mkdir", "-m", "700", unpacked), run("tar", "-x", "-f", archive, "-C", unpacked)); err != nil {
		return nil, err
	}
	return old, old.read(unpacked, in.Version)
}

func hasKeyFile(root string) bool { return len(glob(root, "var/lib/mica.*key")) > 0 }

func (r *Runner) assemble(ctx context.Context, array string, members []string) error {
	return r.Run(ctx, run(append([]string{"mdadm", "--assemble", "--run", "--quiet", array}, members...)...), run("udevadm", "settle"))
}

func (r *Runner) saveOld(ctx context.Context, root, data, archive string) error {
	files, err := filesToSave(root, data)
	if err != nil {
		return err
	}
	return r.Run(ctx, titled("Saving the keys and the settings",
		run("install", "-m", "600", "/dev/null", archive+".new"),
		run(append([]string{"tar", "-c", "-f", archive + ".new", "-C", root, "--"}, files...)...),
		run("sync", archive+".new"),
		run("mv", archive+".new", archive),
		run("sync", data),
	)...)
}

// filesToSave returns the files for the archive. It fails if the system partition has data of Mica that a reinstall would erase.
func filesToSave(root, data string) ([]string, error) {
	if len(glob(root, "var/lib/ceph/*/ceph-*")) > 0 {
		return nil, errors.New("this machine is a member of Ceph, which the installer cannot keep; remove it from Ceph first")
	}

	paths := namedPaths(root)
	for _, link := range glob(data, "pools/*") {
		if place, err := os.Readlink(filepath.Join(data, link)); err == nil {
			paths = append(paths, strings.TrimPrefix(place, "/"))
		}
	}

	files := glob(root, archived...)
	for _, path := range paths {
		// Another file system's mount point is empty here.
		entries, _ := os.ReadDir(filepath.Join(root, path))
		switch info, err := os.Stat(filepath.Join(root, path)); {
		case err != nil || strings.HasPrefix(path, "etc/"):
		case len(entries) > 0 || info.Size() > 64*mib:
			return nil, fmt.Errorf("the system partition has data of Mica in /%s, which a reinstall would erase; move it to another disk first", path)
		default:
			files = append(files, path)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(files))), nil
}

// namedPaths returns the paths in a system's mica.yaml, such as that of a certificate, without their first slash.
func namedPaths(root string) (paths []string) {
	text, _ := os.ReadFile(root + "/etc/mica/mica.yaml") // a file that Mica could not read either names nothing
	settings, err := userdoc.Dialect{Local: true, Aliases: true}.Read(userdoc.Text(text))
	if err != nil || settings == nil {
		return nil
	}

	for _, n := range settings.Content {
		if n.Kind != userdoc.Scalar {
			continue
		}
		path := filepath.Clean(strings.TrimPrefix(strings.TrimPrefix(n.Value, "@"), "file://"))
		isOwn := path == dataDir || strings.HasPrefix(path, dataDir+"/") || strings.HasPrefix(path, "/run/")
		isProgram := strings.HasPrefix(path, "/usr/") && !strings.HasPrefix(path, "/usr/local/")
		if filepath.IsAbs(path) && path != "/" && !isOwn && !isProgram {
			paths = append(paths, path[1:])
		}
	}
	return paths
}

// read fills in what an unpacked archive has. It refuses an image that is older than the old system's Mica.
func (old *OldSystem) read(dir, version string) error {
	status, _ := os.ReadFile(dir + "/var/lib/dpkg/status")
	for stanza := range strings.SplitSeq(string(status), "\n\n") {
		_, had, _ := strings.Cut(stanza, "\nVersion: ")
		had, _, _ = strings.Cut(had, "\n")
		if strings.HasPrefix(stanza, "Package: mica\n") && aptrepo.Compare(version, had) < 0 {
			return fmt.Errorf("this image has Mica %s, which may not read the data of Mica %s; write a newer image to the stick", version, had)
		}
	}

	old.Saved, old.Files = true, glob(dir, restored...)
	for _, path := range namedPaths(dir) {
		if exists(filepath.Join(dir, path)) && !strings.HasPrefix(path, "etc/mica/") && !slices.Contains(old.Files, path) {
			old.Files = append(old.Files, path)
		}
	}

	mounts, _ := os.ReadFile(dir + "/etc/fstab")
	for line := range strings.Lines(string(mounts)) {
		f := strings.Fields(line)
		if len(f) >= 3 && !strings.HasPrefix(f[0], "#") && f[0] != "/swapfile" && !slices.Contains([]string{"/", dataDir, "/boot/efi"}, f[1]) {
			old.OtherMounts += withNoFail(f) + "\n"
		}
	}
	return nil
}

// withNoFail returns a line of fstab that cannot stop the boot. The new system may lack the package that the mount needs.
func withNoFail(fields []string) string {
	if len(fields) == 3 {
		fields = append(fields, "defaults")
	}
	if !slices.Contains(strings.Split(fields[3], ","), "nofail") {
		fields[3] += ",nofail"
	}
	return strings.Join(fields, " ")
}

func (in *Install) restoreOld() []Step {
	if in.Old == nil || !in.Old.Saved {
		return nil
	}

	steps := titled("Restoring the keys and the settings",
		run("install", "-d", "-m", "700", target+oldFilesDir),
		run("tar", "-x", "-f", target+dataDir+"/"+savedFiles, "-C", target+oldFilesDir),
	)
	for _, path := range in.Old.Files {
		// A file that the settings name is often a link into a directory that is not restored, as with a certificate.
		links := "--dereference"
		if matchesAny(path, restored) {
			links = "--no-dereference"
		}
		steps = append(steps,
			run("mkdir", "-p", filepath.Dir(target+"/"+path)),
			run("cp", "--archive", links, "--no-target-directory", target+oldFilesDir+"/"+path, target+"/"+path))
	}
	return steps
}

func matchesAny(path string, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := filepath.Match(pattern, path) // the patterns are valid
		return matches
	})
}

// glob returns the paths below a directory that match some patterns, relative to it.
func glob(dir string, patterns ...string) (paths []string) {
	for _, pattern := range patterns {
		found, _ := filepath.Glob(filepath.Join(dir, pattern)) // the patterns are valid
		for _, path := range found {
			paths = append(paths, strings.TrimPrefix(path, dir+"/"))
		}
	}
	return paths
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
