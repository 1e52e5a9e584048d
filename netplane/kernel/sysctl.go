package kernel

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
)

const sysctlDir = "/proc/sys/" // each kernel parameter (sysctl) is a file below this directory

// applyHostSysctls sets kernel parameters in the host's namespace. It first records their original values, so that they
// can be restored.
func (k *Kernel) applyHostSysctls(list []plan.Sysctl) error {
	for _, s := range list {
		now, err := os.ReadFile(sysctlDir + s.Path)
		if value := strings.TrimSpace(string(now)); err == nil && value != s.Value {
			if err := k.rememberSysctl(s.Path, value); err != nil {
				return err
			}
		}
	}
	return k.applySysctls(list, "")
}

// applySysctls sets the listed kernel parameters in the calling thread's namespace, unless they already have the right
// value. where is the namespace's name, for messages.
func (k *Kernel) applySysctls(list []plan.Sysctl, where string) error {
	for _, s := range list {
		path := sysctlDir + s.Path
		now, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) && s.Optional {
			continue
		}
		if err != nil {
			return err
		}

		if strings.TrimSpace(string(now)) == s.Value {
			continue
		}
		err = k.runStep("set "+s.Path+" = "+s.Value+in(where), func() error { return os.WriteFile(path, []byte(s.Value), 0) })
		if err != nil {
			return err
		}
	}
	return nil
}

// in returns the suffix " in <namespace>" for messages, or "" for the host's namespace.
func in(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " in " + namespace
}

// sysctlFile returns the path of the file that records the host's original sysctl values.
func (k *Kernel) sysctlFile() string {
	return filepath.Join(k.cfg.StateDir, "sysctl-"+k.cfg.Prefix+".json")
}

// readOriginalSysctls returns the values that the host's sysctls had before Mica changed them, by path.
func (k *Kernel) readOriginalSysctls() (map[string]string, error) {
	was := map[string]string{}
	b, err := os.ReadFile(k.sysctlFile())
	if errors.Is(err, os.ErrNotExist) {
		return was, nil
	}
	if err != nil {
		return nil, err
	}
	return was, json.Unmarshal(b, &was)
}

// rememberSysctl records a sysctl's original value, unless a value is already recorded.
func (k *Kernel) rememberSysctl(path, value string) error {
	was, err := k.readOriginalSysctls()
	if err != nil {
		return err
	}
	if _, known := was[path]; known {
		return nil
	}
	was[path] = value
	return k.writeOriginalSysctls(was)
}

// writeStateFile atomically replaces the file at path with b. It creates the file's directory, cfg.StateDir, if
// necessary.
func (k *Kernel) writeStateFile(path string, b []byte) error {
	if err := os.MkdirAll(k.cfg.StateDir, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", b, 0o600); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}

// restoreSysctls restores the host's original sysctl values. It skips that if another Mica installation has rules on
// this host, because that installation still needs the current values.
func (k *Kernel) restoreSysctls(ctx context.Context) error {
	was, err := k.readOriginalSysctls()
	if err != nil {
		return err
	}

	if len(was) > 0 {
		k.counts.Execs++
		rules, err := ListRules(ctx, "filter", "FORWARD")
		if err != nil {
			return err
		}
		if slices.ContainsFunc(rules, func(rule string) bool { return isOtherMicaJump(strings.TrimPrefix(rule, "-A FORWARD ")) }) {
			was = nil
		}
	}

	for path, value := range was {
		if err := k.undoSysctl(path, value); err != nil {
			return err
		}
	}

	if err := os.Remove(k.sysctlFile()); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}
