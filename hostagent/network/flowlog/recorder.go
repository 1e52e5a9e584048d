// Package flowlog aggregates the traffic of network interfaces into records in the format of EC2's flow logs, and
// writes them to files on the host.
//
// Accepted traffic is measured by polling the counters of the kernel's connection tracking: their increase is the
// traffic since the last poll. Rejected traffic is reported packet by packet. As on EC2, a record covers one interface,
// source, destination and protocol during one interval.
package flowlog

import (
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// maxRecords limits the records of one interface in one interval, so that a guest that scans the network cannot exhaust
// memory. Further records are dropped, and a line with the status SKIPDATA says so.
const maxRecords = 10000

// Log describes one flow log: which interfaces and traffic it covers, and how its records are written.
type Log struct {
	ID       string
	Folder   string        // where its files go, relative to the host's directory for flow logs
	Traffic  string        // ACCEPT, REJECT or ALL
	Format   string        // in EC2's syntax; empty means DefaultFormat
	Interval time.Duration // how long traffic is aggregated
	Header   bool          // files begin with the names of the fields
	Token    string        // accompanies uploads of the records to an S3 bucket; empty if there is no bucket

	Interfaces []Interface // the logged interfaces on this host
}

// File holds the lines to append to one interface's file of a flow log.
type File struct {
	// Log and Interface are IDs. Folder and Token are the flow log's. Header is the first line of a new file, or empty.
	Log, Folder, Interface, Header, Token string
	Lines                                 []string
}

// Recorder aggregates the flows of one VPC. It is not safe for concurrent use.
type Recorder struct {
	logs     []Log
	byAddr   map[netip.Addr][]loggedInterface   // the logged interfaces that have each address
	byPrefix map[netip.Prefix][]loggedInterface // the logged interfaces that have each IPv6 prefix
	windows  map[windowKey]*window              // the records that are still being collected
	last     map[flowKey]counts                 // each connection's counters at the last call of Observe
	first    bool                               // Observe has not been called yet; its first counters include older traffic, so they are not logged
}

// loggedInterface is an interface in one of the logs.
type loggedInterface struct {
	log int // index into Recorder.logs
	nic *Interface
}

// windowKey identifies a window by a flow log's ID and a network interface's ID.
type windowKey struct{ log, nic string }

// window holds the records of one interface and log during the current interval.
type window struct {
	began   time.Time
	records map[recordKey]*recordTotals
	skipped bool // some traffic is missing from the records
}

// flowKey identifies a connection between the endpoints a and b in the kernel's connection tracking table.
type flowKey struct {
	id       uint32 // the kernel's ID for the connection
	protocol uint8
	a, b     netip.AddrPort
}

// counts are a connection's packet and byte counters: ab from endpoint a to b, and ba for the reverse direction.
type counts struct{ ab, ba conntrack.Count }

// NewRecorder returns a Recorder that logs nothing yet.
func NewRecorder() *Recorder {
	return &Recorder{windows: map[windowKey]*window{}, last: map[flowKey]counts{}, first: true}
}

// Set replaces the flow logs. Interfaces that are still logged keep the records collected so far. Set returns the final
// records of the interfaces that are no longer logged.
func (r *Recorder) Set(logs []Log, now time.Time) (last []File) {
	before := r.logs
	r.logs, r.byAddr, r.byPrefix = logs, map[netip.Addr][]loggedInterface{}, map[netip.Prefix][]loggedInterface{}
	keep := map[windowKey]bool{}

	for l := range logs {
		for n := range logs[l].Interfaces {
			nic := &logs[l].Interfaces[n]
			k := windowKey{logs[l].ID, nic.ID}
			keep[k] = true
			if r.windows[k] == nil {
				r.windows[k] = &window{began: now, records: map[recordKey]*recordTotals{}}
			}
			for _, a := range nic.Addresses {
				r.byAddr[a] = append(r.byAddr[a], loggedInterface{l, nic})
			}
			for _, p := range nic.Prefixes {
				r.byPrefix[p] = append(r.byPrefix[p], loggedInterface{l, nic})
			}
		}
	}

	for _, log := range before {
		for _, nic := range log.Interfaces {
			k := windowKey{log.ID, nic.ID}
			if w := r.windows[k]; w != nil && !keep[k] {
				if len(w.records) > 0 {
					last = append(last, w.file(&log, &nic, now))
				}
				delete(r.windows, k)
			}
		}
	}
	return last
}

// Observe records the traffic since the last call, given all connections that the kernel tracks now.
func (r *Recorder) Observe(flows []conntrack.Flow, now time.Time) {
	seen := map[flowKey]counts{}
	for _, f := range flows {
		k := flowKey{f.ID, f.Protocol, f.A, f.B}
		seen[k] = counts{f.AB, f.BA}
		if !r.first {
			r.addGrowth(f, r.last[k], now)
		}
	}
	r.last, r.first = seen, false
}

// Ended records the final counters of a connection that has closed.
func (r *Recorder) Ended(f conntrack.Flow, now time.Time) {
	k := flowKey{f.ID, f.Protocol, f.A, f.B}
	if !r.first {
		r.addGrowth(f, r.last[k], now)
	}
	delete(r.last, k)
}

// addGrowth records a connection's traffic in both directions since the counters had the values in before.
func (r *Recorder) addGrowth(f conntrack.Flow, before counts, now time.Time) {
	r.add(recordKey{Src: f.A, Dst: f.B, Protocol: f.Protocol, Action: Accept}, counterDelta(f.AB, before.ab), 0, now)
	r.add(recordKey{Src: f.B, Dst: f.A, Protocol: f.Protocol, Action: Accept}, counterDelta(f.BA, before.ba), 0, now)
}

// counterDelta returns the increase of a counter. A counter that is smaller than before has restarted from zero.
func counterDelta(now, before conntrack.Count) conntrack.Count {
	if now.Packets < before.Packets || now.Bytes < before.Bytes {
		return now
	}
	return conntrack.Count{Packets: now.Packets - before.Packets, Bytes: now.Bytes - before.Bytes}
}

// Rejected records a packet that the firewall dropped.
func (r *Recorder) Rejected(p conntrack.Reject, now time.Time) {
	r.add(recordKey{Src: p.Src, Dst: p.Dst, Protocol: p.Protocol, Action: Reject}, conntrack.Count{Packets: 1, Bytes: uint64(p.Bytes)}, p.TCPFlags, now)
}

// Lost notes that events from the kernel were lost, so that every interface's current interval is marked as incomplete.
func (r *Recorder) Lost() {
	for _, w := range r.windows {
		w.skipped = true
	}
}

// add records traffic as egress of the source's interface and as ingress of the destination's interface.
func (r *Recorder) add(k recordKey, c conntrack.Count, flags uint8, now time.Time) {
	if c.Packets == 0 || k.isForServices() {
		return
	}

	for _, egress := range []bool{true, false} {
		k.Egress = egress
		end := k.Dst.Addr()
		if egress {
			end = k.Src.Addr()
		}
		owners := r.byAddr[end]
		if owners == nil && end.Is6() {
			owners = r.byPrefix[netip.PrefixFrom(end, plan.DelegatedBits).Masked()]
		}

		for _, a := range owners {
			if l := &r.logs[a.log]; (l.Traffic == "ALL" || l.Traffic == k.Action) && !k.isForResolver(a.nic) {
				r.windows[windowKey{l.ID, a.nic.ID}].add(k, c, flags, now)
			}
		}
	}
}

// add adds the traffic c and the TCP flags to the record k. It creates the record unless the window is full.
func (w *window) add(k recordKey, c conntrack.Count, flags uint8, now time.Time) {
	s := w.records[k]
	if s == nil {
		if len(w.records) >= maxRecords {
			w.skipped = true
			return
		}
		s = &recordTotals{Start: now}
		w.records[k] = s
	}
	s.Packets, s.Bytes, s.End, s.Flags = s.Packets+c.Packets, s.Bytes+c.Bytes, now, s.Flags|flags
}

// Flush returns the lines of the windows whose interval has ended, and starts their next interval. If all is true, it
// does so for every window, as is needed at shutdown.
func (r *Recorder) Flush(now time.Time, all bool) []File {
	var out []File
	for l := range r.logs {
		log := &r.logs[l]
		for n := range log.Interfaces {
			nic := &log.Interfaces[n]
			w := r.windows[windowKey{log.ID, nic.ID}]
			if !all && now.Sub(w.began) < log.Interval {
				continue
			}
			out = append(out, w.file(log, nic, now))
			*w = window{began: now, records: map[recordKey]*recordTotals{}}
		}
	}
	return out
}

// file returns the window's lines, together with what is needed to write them to the interface's file.
func (w *window) file(log *Log, nic *Interface, now time.Time) File {
	names := fieldNames(log.Format)
	f := File{Log: log.ID, Folder: log.Folder, Token: log.Token, Interface: nic.ID, Lines: w.lines(names, nic, now)}
	if log.Header {
		f.Header = strings.Join(names, " ")
	}
	return f
}

// lines renders the window's records. It adds a SKIPDATA line if traffic is missing, or a NODATA line if there was no
// traffic.
func (w *window) lines(names []string, nic *Interface, now time.Time) []string {
	var out []string
	for k, s := range w.records {
		out = append(out, formatRecord(names, nic, k, *s, statusOK))
	}
	slices.Sort(out)

	whole := recordTotals{Start: w.began, End: now}
	switch {
	case w.skipped:
		out = append(out, formatRecord(names, nic, recordKey{}, whole, skipData))
	case len(out) == 0:
		out = append(out, formatRecord(names, nic, recordKey{}, whole, noData))
	}
	return out
}
