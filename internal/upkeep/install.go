package upkeep

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	packageName = "mica"
	program     = "/usr/bin/mica"
	service     = "mica.service"

	// PreviousPackage is the package to return to, in the job's directory.
	PreviousPackage = "previous.deb"

	// A new release is given up when it has exited this often, or the leader has not found it healthy in this time.
	mostRestarts = 2
	comeUpLimit  = 5 * time.Minute
	// lockLimit is how long to wait for another program that installs packages.
	lockLimit = 10 * time.Minute
)

// RunsInstalledProgram reports whether this process runs the program of Mica's package.
func RunsInstalledProgram() bool {
	own, _ := os.Stat("/proc/self/exe")
	file, _ := os.Stat(installed(program))
	return os.SameFile(own, file)
}

func serviceProperty(ctx context.Context, name string) string {
	value, _ := output(ctx, "systemctl", "show", "--value", "--property="+name, service) // empty means unknown
	return strings.TrimSpace(value)
}

// runningPackage returns the version of the package that this process runs, or why installing a package would not upgrade it.
func runningPackage(ctx context.Context) (string, error) {
	switch status, _ := installedField(ctx, "db:Status-Status"); {
	case status == "" || status == "not-installed" || status == "config-files":
		return "", errors.New("it does not have Mica's Debian package; upgrade it by hand")
	case status != "installed":
		return "", fmt.Errorf("its package is %s; run `dpkg --configure -a` there, or install the package again", status)
	case serviceProperty(ctx, "MainPID") != strconv.Itoa(os.Getpid()):
		return "", errors.New("it does not run Mica as " + service + "; upgrade it by hand")
	case !RunsInstalledProgram():
		return "", errors.New("it runs another program than " + program + "; run `systemctl restart mica` there")
	}
	return installedField(ctx, "Version")
}

// prepare does everything that can be done while the old release runs.
func (d taskDir) prepare(ctx context.Context, file string) error {
	next, tree := d.path("next"), d.path("tree")
	clean := func() error { return errors.Join(os.RemoveAll(next), os.RemoveAll(tree)) }
	if err := clean(); err != nil {
		return err
	}
	defer clean() //nolint:errcheck // the next job deletes them

	if _, err := Inspect(ctx, file); err != nil {
		return err
	}
	if err := d.run("dpkg-deb", "--extract", file, next); err != nil {
		return err
	}
	if err := repack(ctx, tree, next, d.previous()); err != nil {
		return fmt.Errorf("cannot save the installed package: %w", err)
	}

	had, err := installedField(ctx, "Depends")
	if err != nil {
		return err
	}
	needs, err := output(ctx, "dpkg-deb", "--show", "--showformat=${Depends}", file)
	if err != nil || needs == had || needs == "" {
		return err
	}
	return d.run("apt-get", "satisfy", "--yes", "--no-remove", "--no-install-recommends",
		"-o", fmt.Sprintf("DPkg::Lock::Timeout=%.0f", lockLimit.Seconds()), "-o", "Dpkg::Options::=--force-confold", needs)
}

func (d taskDir) previous() string { return filepath.Join(filepath.Dir(string(d)), PreviousPackage) }

// install installs a package, whose script restarts Mica. After an interruption it continues in the same direction.
func (d taskDir) install(ctx context.Context, file string) error {
	if _, err := Inspect(ctx, d.previous()); err != nil {
		return fmt.Errorf("nothing was installed, because there is no package to return to: %w", err)
	}

	var why string
	if d.read(revertFile, &why) != nil {
		err := d.dpkgInstall(ctx, file)
		if errors.Is(err, errLocked) && !d.has(begunFile) {
			return fmt.Errorf("nothing was installed: %w", err)
		} else if err == nil {
			err = d.awaitHealth(ctx)
		}
		if err == nil {
			return d.run("systemctl", "try-restart", "mica-guardian.service")
		} else if ctx.Err() != nil {
			return err
		}
		why = err.Error()
		_ = d.write(revertFile, why) // a full disk must not prevent the rollback
	}

	// The package's script does not start a service that has failed.
	if err := errors.Join(d.dpkgInstall(ctx, d.previous()), d.run("systemctl", "start", service)); err != nil {
		return fmt.Errorf("%s. The rollback to %s failed too: %w", why, d.previous(), err)
	}
	return fmt.Errorf("%s. The previous package was put back and started", why)
}

var errLocked = errors.New("another program keeps dpkg locked")

// dpkgInstall installs a package and keeps the owner's configuration. It waits for programs such as unattended-upgrades.
func (d taskDir) dpkgInstall(ctx context.Context, file string) error {
	for end := time.Now().Add(lockLimit); ; {
		err := d.run("env", "LC_ALL=C", "dpkg", "--install", "--force-confold", file)
		if err == nil || !strings.Contains(err.Error(), "locked by") {
			// The old Mica may have been restarted and confirmed while dpkg waited.
			err = errors.Join(err, os.RemoveAll(d.path(healthyFile)))
			_ = d.write(begunFile, time.Now()) // it only improves a message
			return err
		}
		if time.Now().After(end) || !backoff.Sleep(ctx, 2*time.Second) {
			return errLocked
		}
	}
}

// awaitHealth waits until the new Mica has heard from the leader that it works.
func (d taskDir) awaitHealth(ctx context.Context) error {
	restarts := func() int {
		n, _ := strconv.Atoi(serviceProperty(ctx, "NRestarts"))
		return n
	}
	before, end := restarts(), time.Now().Add(comeUpLimit)

	return backoff.Between(500*time.Millisecond, time.Second).Poll(ctx, func() (bool, error) {
		switch {
		case d.has(healthyFile):
			return true, nil
		case restarts()-before >= mostRestarts || serviceProperty(ctx, "ActiveState") == "failed":
			return false, errors.New("the new release exits when it starts; see `journalctl -u mica`")
		case time.Now().After(end):
			return false, fmt.Errorf("the new release did not become a healthy member within %.0f minutes; see `journalctl -u mica`", comeUpLimit.Minutes())
		}
		return false, nil
	})
}
