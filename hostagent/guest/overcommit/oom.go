package overcommit

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Without memory and swap, the kernel kills the process with the highest score. The score is the process's share of
// both in thousandths, plus its oom_score_adj.
const (
	// spotScore puts a Spot Instance before every guest that has less than nine tenths of the host.
	spotScore = 1000
	// guestScore puts every guest before small daemons. libvirt is protected this way, because its own score would be
	// inherited by all its guests, including those that are not Mica's.
	guestScore = 100
	// serviceScore is for the programs that many guests depend on. At -1000, a leak in one would kill the whole host.
	serviceScore = -900
)

// storageDaemons are the programs, besides Mica, that serve the guests' data.
var storageDaemons = []string{"ceph-mds", "ceph-mgr", "ceph-mon", "ceph-osd", "ganesha.nfsd", "qemu-storage-daemon", "radosgw"}

func scoreOf(g Guest) int {
	if g.Spot {
		return spotScore
	}
	return guestScore
}

// processes is the path of /proc.
type processes string

func (p processes) path(pid int, name string) string {
	return filepath.Join(string(p), strconv.Itoa(pid), name)
}

func (p processes) setScore(pid, score int) error {
	return os.WriteFile(p.path(pid, "oom_score_adj"), []byte(strconv.Itoa(score)), 0)
}

// program returns the file name of a process's program, or "" for a kernel thread or a process that has ended.
func (p processes) program(pid int) string {
	path, err := os.Readlink(p.path(pid, "exe"))
	if err != nil {
		return ""
	}
	return filepath.Base(strings.TrimSuffix(path, " (deleted)")) // an upgrade has replaced the file
}

// protectServices lowers the scores of Mica's processes and of the storage daemons. It keeps a score that somebody
// has chosen, such as the guardian's.
func (p processes) protectServices(self int) error {
	entries, err := os.ReadDir(string(p))
	if err != nil {
		return err
	}

	mica := p.program(self)
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		if program := p.program(pid); program == "" || (program != mica && !slices.Contains(storageDaemons, program)) {
			continue
		}

		score, _ := os.ReadFile(p.path(pid, "oom_score_adj")) // the process may have ended
		if strings.TrimSpace(string(score)) != "0" {
			continue
		}
		if err := p.setScore(pid, serviceScore); err != nil && pid == self {
			return err
		}
	}
	return nil
}
