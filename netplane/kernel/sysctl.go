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

const sysctlDir = "/proc/sys/"

// applyHostSysctls writes values that are the host's own, and notes what they were.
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

// applySysctls writes the values that differ, in the calling thread's namespace.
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
		err = k.do("set "+s.Path+" = "+s.Value+in(where), func() error { return os.WriteFile(path, []byte(s.Value), 0) })
		if err != nil {
			return err
		}
	}
	return nil
}

func in(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " in " + namespace
}

// sysctlFile has what the host's sysctls were before us.
func (k *Kernel) sysctlFile() string {
	return filepath.Join(k.cfg.StateDir, "sysctl-"+k.cfg.Prefix+".json")
}

func (k *Kernel) readSysctls() (map[string]string, error) {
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

func (k *Kernel) rememberSysctl(path, value string) error {
	was, err := k.readSysctls()
	if err != nil {
		return err
	}
	if _, known := was[path]; known {
		return nil
	}
	was[path] = value
	return k.writeSysctls(was)
}

// writeState replaces a file of StateDir.
func (k *Kernel) writeState(path string, b []byte) error {
	if err := os.MkdirAll(k.cfg.StateDir, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", b, 0o600); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}

// restoreSysctls gives the host its own values back, unless another Mica is on it:
// that one needs them as they are.
func (k *Kernel) restoreSysctls(ctx context.Context) error {
	was, err := k.readSysctls()
	if err != nil {
		return err
	}
	if len(was) > 0 {
		k.counts.Execs++
		rules, err := ListRules(ctx, "filter", "FORWARD")
		if err != nil {
			return err
		}
		if slices.ContainsFunc(rules, func(rule string) bool { return isOtherJump(strings.TrimPrefix(rule, "-A FORWARD ")) }) {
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
