package cephnode

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/ceph"
)

// process identifies a process of this machine. The kernel reuses an ID, but not with the same start time.
type process struct {
	PID   string
	Start string // in clock ticks since the boot
}

// findProcesses returns the processes that meet a condition, which gets the directory of each in /proc.
func findProcesses(matches func(dir string) bool) (found []process) {
	dirs, _ := filepath.Glob("/proc/[0-9]*")

	for _, dir := range dirs {
		if !matches(dir) {
			continue
		}
		if start := startTime(dir); start != "" {
			found = append(found, process{PID: filepath.Base(dir), Start: start})
		}
	}

	return found
}

// startTime returns "" for a process that has ended.
func startTime(dir string) string {
	stat, _ := os.ReadFile(dir + "/stat")

	// The second field is the program's name in parentheses, and can contain spaces. See proc_pid_stat(5).
	const stateField, startField = 3, 22
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) <= startField-stateField || fields[0] == "Z" {
		return ""
	}

	return fields[startField-stateField]
}

// volumeClients returns the guests and file servers that have opened a volume in Ceph. QEMU loads librbd only for that.
func volumeClients() []process {
	return findProcesses(func(dir string) bool {
		if name, _ := os.ReadFile(dir + "/comm"); !bytes.HasPrefix(name, []byte("qemu")) {
			return false
		}

		mappings, _ := os.ReadFile(dir + "/maps")
		return bytes.Contains(mappings, []byte("/librbd.so"))
	})
}

// mountUsers returns the other processes that have a file open in CephFS, such as a guest with UEFI variables.
func mountUsers() []process {
	return findProcesses(func(dir string) bool {
		if dir == fmt.Sprint("/proc/", os.Getpid()) {
			return false
		}

		files, _ := filepath.Glob(dir + "/fd/*")
		return slices.ContainsFunc(files, func(file string) bool {
			path, _ := os.Readlink(file)
			return strings.HasPrefix(path, ceph.Mount+"/")
		})
	})
}

var guestName = regexp.MustCompile(`guest=\w[\w-]*-(i-[0-9a-f]+)`)

// namesOf returns the names of the given processes that still run, for the operator.
func namesOf(processes []process) (names []string) {
	for _, p := range processes {
		dir := "/proc/" + p.PID
		if startTime(dir) != p.Start {
			continue
		}

		command, _ := os.ReadFile(dir + "/cmdline")
		if guest := guestName.FindSubmatch(command); guest != nil {
			names = append(names, string(guest[1]))
			continue
		}

		program, _, _ := strings.Cut(string(command), "\x00")
		names = append(names, fmt.Sprintf("%s (process %s)", filepath.Base(program), p.PID))
	}

	slices.Sort(names)
	return names
}
