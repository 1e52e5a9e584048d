package daemon

import (
	"context"
	"io/fs"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/units"
)

// serverMemory returns how many bytes the server and its child processes may use, or 0 if that is unknown.
func serverMemory(c *settings.Server) int64 {
	if mib, err := units.ParseMiB(c.ServerMemory); err == nil {
		return mib << 20
	}
	return memoryLimit(os.DirFS("/"))
}

// memoryLimit returns the least of the machine's memory and the limits of this process's cgroups.
func memoryLimit(root fs.FS) (limit int64) {
	lower := func(text string, unit int64) {
		if n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64); err == nil && n > 0 && (limit == 0 || n*unit < limit) {
			limit = n * unit
		}
	}
	read := func(name string) string {
		text, _ := fs.ReadFile(root, name) // a missing file sets no limit
		return string(text)
	}

	_, total, _ := strings.Cut(read("proc/meminfo"), "MemTotal:")
	kib, _, _ := strings.Cut(total, "kB")
	lower(kib, 1<<10)

	for line := range strings.Lines(read("proc/self/cgroup")) {
		_, line, _ = strings.Cut(strings.TrimSpace(line), ":")
		controller, group, _ := strings.Cut(line, ":")
		files := map[string][]string{"": {"memory.max", "memory.high"}, "memory": {"memory.limit_in_bytes"}}[controller]
		for group = path.Clean("/" + group); ; group = path.Dir(group) {
			for _, file := range files {
				lower(read(path.Join("sys/fs/cgroup", controller, group, file)), 1)
			}
			if group == "/" {
				break
			}
		}
	}
	return limit
}

// heapShare is the part of the server's memory that Go's collector aims to stay within. The rest is for the program's code,
// and for the child processes that store objects, metrics and log events.
const heapShare = 0.65

// tuneCollector keeps the heap within the server's memory until ctx ends. GOGC and GOMEMLIMIT take precedence.
func tuneCollector(ctx context.Context, memory int64) {
	if memory > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(heapShare * float64(memory)))
	}
	if os.Getenv("GOGC") != "" {
		return
	}

	go func() {
		// The ballast counts for the collector and is never written to, so it takes no memory. Without it, the collector
		// would go through a small cloud's few megabytes after every fifty launches.
		ballast := make([]byte, 32<<20)
		defer runtime.KeepAlive(ballast)

		heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
		tick := time.NewTicker(250 * time.Millisecond)
		defer tick.Stop()
		for lastLive, lastPercent := int64(-1), 0; ; {
			metrics.Read(heap)
			live, scanned := int64(heap[0].Value.Uint64()), int64(heap[1].Value.Uint64())

			// scanned grows with the garbage, so use it only just after a collection, which changes live.
			if percent := garbagePercent(live, scanned, memory); live != lastLive && percent != lastPercent {
				lastPercent = percent
				debug.SetGCPercent(percent)
			}
			lastLive = live
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
		}
	}()
}

// garbagePercent returns GOGC for a heap. A small cloud allocates much more than it keeps, so collecting rarely saves
// processor time for a few megabytes. In a large heap, a collection costs in proportion to the scanned bytes, which leave
// out the stored rows. The garbage may grow with those, up to an eighth of the server's memory.
func garbagePercent(live, scanned, memory int64) int {
	const small = 160 << 20
	if live <= small {
		return int(min(100*small/max(live, 1), 200)) / 25 * 25
	}
	garbage := max(small, min(4*min(scanned, live), memory/8))
	return int(max(100*garbage/live, 75)) / 25 * 25
}
