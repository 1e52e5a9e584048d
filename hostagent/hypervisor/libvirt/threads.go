package libvirt

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/guest/cpuset"
)

// pinHelperThreads restricts all threads of a guest's QEMU, except its vCPU threads, to cpus.
//
// libvirt sets the affinity (the allowed CPUs) of only the main thread, and restricts the other threads through the
// cpuset controller of cgroups. That is not enough: a host may lack the controller, and since Linux 6.2, adding CPUs to
// a cpuset does not add them to the affinity that a thread has inherited.
func pinHelperThreads(domain string, cpus cpuset.Set) error {
	pid, err := os.ReadFile("/run/libvirt/qemu/" + domain + ".pid")
	if err != nil {
		return err
	}

	// The PID file may be stale, and its PID may belong to another process by now.
	proc := "/proc/" + strings.TrimSpace(string(pid))
	if command, _ := os.ReadFile(proc + "/cmdline"); !strings.Contains(string(command), "guest="+domain+",") {
		return fmt.Errorf("%s is not the guest's process", proc)
	}

	var mask unix.CPUSet
	for _, cpu := range cpus {
		mask.Set(cpu)
	}

	threads, err := os.ReadDir(proc + "/task")
	for _, thread := range threads {
		name, gone := os.ReadFile(proc + "/task/" + thread.Name() + "/comm")
		id, invalid := strconv.Atoi(thread.Name())
		if gone != nil || invalid != nil || strings.HasPrefix(string(name), "CPU ") { // such as "CPU 0/KVM"
			continue
		}
		if failed := unix.SchedSetaffinity(id, &mask); !errors.Is(failed, unix.ESRCH) {
			err = errors.Join(err, failed)
		}
	}
	return err
}
