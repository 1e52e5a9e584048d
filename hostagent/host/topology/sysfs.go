package topology

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/guest/cpuset"
)

const cpuDir, nodeDir = "devices/system/cpu", "devices/system/node"

// Read returns the topology in a sysfs, which is usually "/sys".
func Read(sysfs string) (Host, error) {
	h, err := read(os.DirFS(sysfs))
	if err != nil {
		return Host{}, fmt.Errorf("reading the CPU topology from %s: %w", sysfs, err)
	}
	return h, nil
}

func read(sys fs.FS) (h Host, err error) {
	online, err := readList(sys, cpuDir+"/online")
	if err != nil {
		return h, err
	}
	h.Isolated, _ = readList(sys, cpuDir+"/isolated") // not every kernel has the file
	h.DefaultShares = defaultShares(sys)
	ids, err := readList(sys, nodeDir+"/online")
	if errors.Is(err, fs.ErrNotExist) { // a kernel without CONFIG_NUMA
		n, err := readNode(sys, 0, online, "kernel/mm")
		h.Nodes = []Node{n}
		return h, err
	} else if err != nil {
		return h, err
	}
	for _, id := range ids {
		dir := fmt.Sprintf("%s/node%d", nodeDir, id)
		cpus, err := readList(sys, dir+"/cpulist")
		if err != nil {
			return h, err
		}
		n, err := readNode(sys, id, cpus.Intersect(online), dir)
		if err != nil {
			return h, err
		}
		h.Nodes = append(h.Nodes, n)
	}
	return h, nil
}

// readNode reads the cores of some CPUs, and the pools in dir/hugepages.
func readNode(sys fs.FS, id int, cpus cpuset.Set, dir string) (Node, error) {
	n := Node{ID: id}
	for len(cpus) > 0 {
		siblings, err := readList(sys, fmt.Sprintf("%s/cpu%d/topology/thread_siblings_list", cpuDir, cpus[0]))
		if err != nil {
			return n, err
		}
		core := siblings.Intersect(cpus).Union(cpus[:1])
		n.Cores, cpus = append(n.Cores, core), cpus.Minus(core)
	}
	pools, _ := fs.Glob(sys, dir+"/hugepages/hugepages-*kB") // the pattern is valid
	for _, pool := range pools {
		var size int
		_, err := fmt.Sscanf(path.Base(pool), "hugepages-%dkB", &size)
		all, err1 := readNumber(sys, pool+"/nr_hugepages")
		surplus, err2 := readNumber(sys, pool+"/surplus_hugepages") // the kernel frees these as soon as they are unused
		if err := errors.Join(err, err1, err2); err != nil {
			return n, err
		}
		if all > surplus {
			n.HugePages = append(n.HugePages, HugePages{SizeKiB: size, Count: all - surplus})
		}
	}
	slices.SortFunc(n.HugePages, func(a, b HugePages) int { return cmp.Compare(a.SizeKiB, b.SizeKiB) })
	return n, nil
}

// defaultShares finds the cpu controller. libvirt writes a domain's shares unchanged to cpu.weight or cpu.shares, whose
// scales differ.
func defaultShares(sys fs.FS) int {
	if controllers, _ := fs.ReadFile(sys, "fs/cgroup/cgroup.controllers"); slices.Contains(strings.Fields(string(controllers)), "cpu") {
		return 100
	}
	if _, err := fs.Stat(sys, "fs/cgroup/cpu/cpu.shares"); err == nil {
		return 1024
	}
	return 0
}

func readList(sys fs.FS, name string) (cpuset.Set, error) {
	text, err := fs.ReadFile(sys, name)
	if err != nil {
		return nil, err
	}
	return cpuset.Parse(string(text))
}

func readNumber(sys fs.FS, name string) (int, error) {
	text, err := fs.ReadFile(sys, name)
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(strings.TrimSpace(string(text)))
}
