package kernellog

import (
	"regexp"
	"strconv"
)

// killLine is what the out-of-memory killer prints for each victim, also if a cgroup's limit was reached. Unlike the
// report before it, this line has no rate limit.
var killLine = regexp.MustCompile(`^(?:Out|Memory cgroup out) of memory[^:]*: Killed process (\d+) `)

// WasKilled reports whether the kernel has recently killed a process for lack of memory. It needs root.
func WasKilled(pid int) (killed bool, err error) {
	err = readBuffer(bufferDevice, func(r record) {
		killed = killed || victimOf(r.text) == pid
	})
	return killed, err
}

// victimOf returns the ID of the process that a message reports as killed, or -1.
func victimOf(message string) int {
	match := killLine.FindStringSubmatch(message)
	if match == nil {
		return -1
	}
	pid, _ := strconv.Atoi(match[1]) // the pattern admits only digits
	return pid
}
