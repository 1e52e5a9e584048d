package libvirt

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.UsageMeter = (*Driver)(nil)

// measure runs a libvirt call that reads a guest's statistics. Unlike with callQEMU, a slow call does not block the
// guest's other calls. Each guest has at most one measurement at a time, so that a hung QEMU cannot use up libvirtd's
// worker threads.
func (d *Driver) measure(ctx context.Context, instance string, call func(*golibvirt.Libvirt, golibvirt.Domain) error) error {
	if err := d.pool.checkCallAllowed(instance, false); err != nil {
		return err
	}

	s, err := d.pooledSession(ctx)
	if err != nil {
		return err
	}
	if !d.measurements.begin(instance) {
		d.pool.put(s)
		return fmt.Errorf("%w: earlier measurements have not finished", hypervisor.ErrUnavailable)
	}

	done := make(chan error, 1)
	go func() {
		err := s.callWithTimeout(context.Background(), longCallTimeout, func(l *golibvirt.Libvirt) error {
			dom, err := l.DomainLookupByName(DomainName(d.opt.Prefix, instance))
			if err != nil {
				return err
			}
			return call(l, dom)
		})
		d.pool.put(s)
		d.measurements.end(instance)
		done <- mapNoDomain(err)
	}()

	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// measurementSet tracks the guests that have a measurement in progress.
type measurementSet struct {
	mu        sync.Mutex
	instances []string // the IDs of those guests' instances
}

// maxMeasurements is the maximum number of measurements in progress. Further measurements are refused.
const maxMeasurements = 3

// begin registers a measurement. It returns false if the instance already has one, or if too many are in progress.
func (m *measurementSet) begin(instance string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.instances) == maxMeasurements || slices.Contains(m.instances, instance) {
		return false
	}
	m.instances = append(m.instances, instance)
	return true
}

// end removes the instance's measurement from the set.
func (m *measurementSet) end(instance string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.instances = slices.DeleteFunc(m.instances, func(i string) bool { return i == instance })
}

// CPUTime implements hypervisor.UsageMeter.
func (d *Driver) CPUTime(ctx context.Context, instance string) (time.Duration, error) {
	var used uint64
	err := d.measure(ctx, instance, func(l *golibvirt.Libvirt, dom golibvirt.Domain) (err error) {
		_, _, _, _, used, err = l.DomainGetInfo(dom)
		return err
	})
	if err != nil {
		return 0, err
	}
	return time.Duration(used), nil
}

// Usage implements hypervisor.UsageMeter.
func (d *Driver) Usage(ctx context.Context, instance string) (hypervisor.Usage, error) {
	var out hypervisor.Usage
	err := d.measure(ctx, instance, func(l *golibvirt.Libvirt, dom golibvirt.Domain) (err error) {
		lock := d.pullLock(instance)
		lock.RLock()
		defer lock.RUnlock()
		out, err = readUsage(l, dom)
		return err
	})
	if err != nil {
		return hypervisor.Usage{}, err
	}

	if d.distortsStatistics(instance) {
		out.MemoryKiB, out.UsableKiB = 0, 0
	}
	return out, nil
}

// readUsage reads a guest's counters. The caller holds the guest's pullLock for reading, so that no job starts
// meanwhile that loads a disk's data from a server.
func readUsage(l *golibvirt.Libvirt, dom golibvirt.Domain) (out hypervisor.Usage, err error) {
	text, err := l.DomainGetXMLDesc(dom, 0)
	if err != nil {
		return out, err
	}
	def := libvirtxml.Domain{Devices: &libvirtxml.DomainDeviceList{}}
	if err := def.Unmarshal(text); err != nil {
		return out, err
	}
	def.Devices.Disks = slices.DeleteFunc(def.Devices.Disks, isCDDrive)

	// Asking for all disks' statistics at once can crash QEMU while a disk's data is being loaded (see pull.go).
	loading := slices.ContainsFunc(def.Devices.Disks, isLoading)
	what := golibvirt.DomainStatsBalloon | golibvirt.DomainStatsVCPU
	if !loading {
		what |= golibvirt.DomainStatsBlock
	}

	// With Nowait, libvirt omits the statistics for which it would have to wait for a busy QEMU.
	records, err := l.ConnectGetAllDomainStats([]golibvirt.Domain{dom}, uint32(what), uint32(golibvirt.ConnectGetAllDomainsStatsNowait))
	if err != nil || len(records) == 0 {
		return out, err
	}

	out = parseUsage(records[0].Params, def.Devices.Disks)
	if loading {
		out.Disks = readDiskUsage(l, dom, def.Devices.Disks)
	}
	return out, nil
}

// readDiskUsage reads the counters of each disk with a call that is safe while a disk is loading. It stops at the first
// error.
func readDiskUsage(l *golibvirt.Libvirt, dom golibvirt.Domain, disks []libvirtxml.DomainDisk) map[string]hypervisor.DiskUsage {
	out := map[string]hypervisor.DiskUsage{}
	for _, disk := range disks {
		reads, readBytes, writes, writeBytes, _, err := l.DomainBlockStats(dom, disk.Target.Dev)
		if err != nil {
			break
		}
		out[disk.Serial] = hypervisor.DiskUsage{Reads: uint64(reads), ReadBytes: uint64(readBytes), Writes: uint64(writes), WriteBytes: uint64(writeBytes)}
	}
	return out
}

// parseUsage converts libvirt's statistics of a guest, a list of named values such as "block.0.rd.bytes", into a Usage
// with an entry for each of disks.
func parseUsage(params []golibvirt.TypedParam, disks []libvirtxml.DomainDisk) (out hypervisor.Usage) {
	// numbers has the numeric values by name. blocks maps a disk's name, such as "vda", to the prefix of its values'
	// names, such as "block.0.".
	numbers, blocks := map[string]uint64{}, map[string]string{}
	for _, p := range params {
		switch v := p.Value.I.(type) {
		case uint64:
			numbers[p.Field] = v
			if strings.HasSuffix(p.Field, ".delay") {
				out.Steal += time.Duration(v)
			}
		case string:
			if block, ok := strings.CutSuffix(p.Field, "name"); ok {
				blocks[v] = block
			}
		}
	}

	out.MemoryKiB, out.UsableKiB, out.Disks = numbers["balloon.available"], numbers["balloon.usable"], map[string]hypervisor.DiskUsage{}
	for _, disk := range disks {
		b := blocks[disk.Target.Dev]
		if reads, told := numbers[b+"rd.reqs"]; told {
			out.Disks[disk.Serial] = hypervisor.DiskUsage{Reads: reads, ReadBytes: numbers[b+"rd.bytes"], Writes: numbers[b+"wr.reqs"], WriteBytes: numbers[b+"wr.bytes"]}
		}
	}
	return out
}
