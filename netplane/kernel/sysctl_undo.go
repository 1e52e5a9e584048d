package kernel

import (
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path"
	"slices"

	"github.com/micacloud/mica/netplane/plan"
)

// hostSysctls describes the host's kernel parameters (sysctls) that this or an older release of Mica changes. The key
// is the last element of the sysctl's path.
var hostSysctls = map[string]struct {
	value string // the value that Mica writes
	// lasting means that the value stays until Kernel.Cleanup, even if no guest needs it. Another program may have come
	// to rely on forwarding after Mica enabled it. Mica cannot detect that, so stopping the last guest must not disable
	// forwarding. accept_ra must stay 2 while forwarding is on, or the host would ignore IPv6 router advertisements.
	lasting bool
}{
	"ip_forward":  {"1", true},
	"forwarding":  {"1", true},
	"accept_ra":   {"2", true},
	"proxy_arp":   {"1", false}, // only older releases set it
	"proxy_ndp":   {"1", false},
	"proxy_delay": {"0", false},
}

// undoUnplannedSysctls restores the original values of the host's sysctls that are no longer in the plan.
func (k *Kernel) undoUnplannedSysctls(r plan.HostNamespace) error {
	original, err := k.readOriginalSysctls()
	if err != nil {
		return err
	}

	planned := slices.Concat(r.Sysctls, proxySysctls6(r.IPv6.ProxyLink))
	for _, name := range slices.Sorted(maps.Keys(original)) {
		if hostSysctls[path.Base(name)].lasting || slices.ContainsFunc(planned, func(s plan.Sysctl) bool { return s.Path == name }) {
			continue
		}
		if err := k.undoSysctl(name, original[name]); err != nil {
			return err
		}

		delete(original, name)
		if err := k.writeOriginalSysctls(original); err != nil {
			return err
		}
	}
	return nil
}

// undoSysctl restores a sysctl's original value, unless the administrator has set a different value since Mica changed
// it.
func (k *Kernel) undoSysctl(name, original string) error {
	if setting, known := hostSysctls[path.Base(name)]; known && readSysctl(name) != setting.value {
		return nil
	}

	err := k.runStep("restore "+name+" = "+original, func() error { return os.WriteFile(sysctlDir+name, []byte(original), 0) })
	if errors.Is(err, os.ErrNotExist) { // the sysctl belonged to a network device that has been deleted
		return nil
	}
	return err
}

// writeOriginalSysctls saves to disk the values that the host's sysctls had before Mica changed them, by path.
func (k *Kernel) writeOriginalSysctls(original map[string]string) error {
	text, err := json.Marshal(original)
	if err != nil {
		return err
	}
	return k.writeStateFile(k.sysctlFile(), text)
}
