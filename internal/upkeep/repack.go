package upkeep

import (
	"context"
	"crypto/md5" //nolint:gosec // dpkg's checksum of configuration files
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// installed returns the place of a package's file. dpkg reads the same variable.
func installed(path string) string { return filepath.Join(os.Getenv("DPKG_ROOT"), path) }

// repack builds a package from Mica's installed files in an empty directory tree, because apt keeps no copy of a local package.
//
// A configuration file that the owner has changed is taken from the directory pristine. If the package had the owner's text, as
// dpkg-repack's packages do, dpkg would afterwards take that text for unchanged, and replace it at the next upgrade.
func repack(ctx context.Context, tree, pristine, to string) error {
	sums, err := configurationSums(ctx)
	if err != nil {
		return err
	}
	list, err := output(ctx, "dpkg-query", "--listfiles", packageName)
	if err != nil {
		return err
	}

	var conffiles string
	for path := range strings.SplitSeq(list, "\n") {
		if !strings.HasPrefix(path, "/") { // a note about a diversion
			continue
		}
		from := installed(path)
		if text, _ := os.ReadFile(from); sums[path] != "" && fmt.Sprintf("%x", md5.Sum(text)) != sums[path] {
			from = filepath.Join(pristine, path)
		}

		// Small systems do not install documentation. dpkg leaves a configuration file that a package no longer has.
		if err := copyEntry(from, filepath.Join(tree, path)); errors.Is(err, fs.ErrNotExist) {
			continue
		} else if err != nil {
			return err
		}
		if sums[path] != "" {
			conffiles += path + "\n"
		}
	}

	if err := writeControl(ctx, filepath.Join(tree, "DEBIAN"), conffiles); err != nil {
		return err
	}
	_, err = output(ctx, "dpkg-deb", "--root-owner-group", "-Znone", "--build", tree, to) // uncompressed, for a quick rollback
	return err
}

// configurationSums returns the checksum that each configuration file had in the package, by path.
func configurationSums(ctx context.Context) (map[string]string, error) {
	text, err := installedField(ctx, "Conffiles")
	sums := map[string]string{}
	for line := range strings.Lines(text) {
		if fields := strings.Fields(line); len(fields) >= 2 {
			sums[fields[0]] = fields[1]
		}
	}
	return sums, err
}

func installedField(ctx context.Context, name string) (string, error) {
	return output(ctx, "dpkg-query", "--show", "--showformat=${"+name+"}", packageName)
}

// copyEntry copies a file or creates a directory. It follows links, because /lib is a link on most systems.
func copyEntry(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	if info.IsDir() {
		return os.MkdirAll(to, 0o755)
	}
	content, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return errors.Join(os.WriteFile(to, content, 0o600), os.Chmod(to, info.Mode().Perm()))
}

func writeControl(ctx context.Context, dir, conffiles string) error {
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o755)); err != nil {
		return err
	}
	paths, err := output(ctx, "dpkg-query", "--control-path", packageName)
	if err != nil {
		return err
	}
	for line := range strings.Lines(paths) {
		path := strings.TrimSpace(line)
		if err := copyEntry(path, filepath.Join(dir, strings.TrimPrefix(filepath.Ext(path), "."))); err != nil {
			return err
		}
	}

	status, err := output(ctx, "dpkg-query", "--status", packageName)
	if err != nil {
		return err
	}
	var control, field string
	for line := range strings.Lines(status) {
		if !strings.HasPrefix(line, " ") {
			field, _, _ = strings.Cut(line, ":")
		}
		if field != "Status" && field != "Conffiles" && field != "Config-Version" {
			control += line
		}
	}
	return errors.Join(os.WriteFile(filepath.Join(dir, "control"), []byte(control), 0o644),
		os.WriteFile(filepath.Join(dir, "conffiles"), []byte(conffiles), 0o644))
}
