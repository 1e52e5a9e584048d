// Command bench measures Mica against baselines in the same run and prints a JSON line
// for each: what is compared is a ratio, since absolute times are the machine's.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"runtime/debug"
	"slices"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

// result is one comparison, as printed.
type result struct {
	Name     string  `json:"name"`
	Ours     float64 `json:"ours"`
	Baseline float64 `json:"baseline"`
	Ratio    float64 `json:"ratio"`
	Bar      float64 `json:"bar"`
	Better   string  `json:"better"` // lower or higher
	OK       bool    `json:"ok"`
	// Accel is how guests run on this machine, "kvm" or "tcg". Only the benches that -quick leaves out have it.
	Accel accel.Mode `json:"accel,omitempty"`
}

// bench is one comparison: ours and baseline in the same unit.
type bench struct {
	name    string
	bar     float64
	better  string
	guests  bool // boots guests, or is long for another reason
	measure func(ctx context.Context, quick bool) (ours, baseline float64, err error)
}

var benches = []bench{
	{"DescribeInstances page of 1000 / encoding/xml (s)", 0.2, "lower", false, describePage},
	{"API mutation p50 with SigV4 and fsync / raw raft Apply p50 (s)", 3, "lower", false, mutationLatency},
	{"256 clients' mutations a second / raw raft Apply's", 0.25, "higher", false, mutationRate},
	{"256 clients' mutations a second, 3 servers / raw raft Apply's on 3", 0.25, "higher", false, clusterRate},
	{"256 clients' mutations a second, group commit / one by one", 2, "higher", false, groupCommit},
	{"256 clients' mutations a second, fsync of 5 ms, group commit / one by one", 20, "higher", false, groupCommitSlow},
	{"256 clients' mutations a second by signed HTTP / raw raft Apply's", 0.2, "higher", false, requestRate},
	{"root volume of a 100 GB image / of a 1 GB image (s)", 1.2, "lower", false, rootVolume},
	{"IMDS GETs a second in the namespace / net/http hello", 0.5, "higher", false, metadataRate},
	{"heartbeats of 10,000 agents, both ends / one core", 0.1, "lower", false, heartbeats},
	{"kill -9 of the leader to the first write, p99 (s) / 1 s", 3, "lower", false, failover},
	{"placements a second, 5,000 hosts / 10,000", 1, "higher", false, placementRate(5000, 10_000)},
	{"placements a second, 100,000 hosts / 5,000", 1, "higher", false, placementRate(100_000, 5000)},
	{"placements a second, 100,000 hosts / 1,000 hosts", 0.5, "higher", false, placementScale},
	{"placements with a GPU, all of 10,000 hosts have GPUs / no devices", 0.8, "higher", false, devicePlacements(1, true)},
	{"placements with a GPU, 100 of 10,000 hosts have GPUs / no devices", 0.8, "higher", false, devicePlacements(100, true)},
	{"placements without a GPU, all of 10,000 hosts have GPUs / no devices", 0.8, "higher", false, devicePlacements(1, false)},
	{"hosts in use with packing / the least that could be", 1.10, "lower", false, packing},
	{"DescribeInstances page of 1000 of 1,000,000 / of 10,000 (s)", 1.2, "lower", false, describeScale},
	{"ledger: transactions of a launch among 300 instances / without the ledger (s)", 1.05, "lower", false, ledgerCost(300, false)},
	{"ledger: transactions of a launch among 3,000 instances / without the ledger (s)", 1.05, "lower", false, ledgerCost(3000, false)},
	{"ledger: transactions of a termination / without the ledger (s)", 0, "lower", false, ledgerCost(3000, true)},
	{"launches by 1 client, VPC of 20,000 instances / empty (a second)", 0.9, "higher", false, launches(func(f launchRates) [2]float64 { return f.one })},
	{"launches by 32 clients, VPC of 20,000 instances / empty (a second)", 0.9, "higher", false, launches(func(f launchRates) [2]float64 { return f.many })},
	{"RunInstances and DescribeInstances a second, 50 policies of 20 statements / the account's root", 0.9, "higher", false, rights},
	{"launches a second by boto3, simulated hosts / a server that answers at once", 0.7, "higher", true, botoAlone("launch", 1)},
	{"pages of 1,000 instances a second by boto3, simulated hosts / a server that answers at once", 0.9, "higher", true, botoAlone("describe", botoPage)},
	{"answers with 1,000 of 2,000 instances a second to boto3, simulated hosts / moto", 10, "higher", true, botoMoto},
	{"mica ls of 100 instances / aws ec2 describe-instances (s)", 0.2, "lower", true, listInstances},
	{"console: the first rows of 10,000 instances / of 50 (s)", 2, "lower", true, firstRows},
	{"a month's cost report, first, 1,000 accounts / 100 accounts (s)", 12, "lower", false, firstReportScale},
	{"a month's cost report, repeated, 1,000 accounts / 100 accounts (s)", 12, "lower", false, reportScale},
	{"fairness: p99 of launches beside a greedy account / on an idle server (s)", 3, "lower", true, fairness(func(f *fairnessRun) [2]float64 { return f.launch })},
	{"fairness: p99 of describes beside a greedy account / on an idle server (s)", 3, "lower", true, fairness(func(f *fairnessRun) [2]float64 { return f.describe })},
	{"fairness: peak resident memory beside a greedy account / the server's limit (B)", 1, "lower", true, fairness(func(f *fairnessRun) [2]float64 { return f.memory })},
	{"secrets: resident memory added by 150 MiB / their size (B)", 3, "lower", true, secretsMemory(150)},
	{"secrets: resident memory added by 1,500 MiB / their size (B)", 3, "lower", true, secretsMemory(1500)},
	{"memory an instance (B) / 1 KiB", 1.5, "lower", false, instanceMemory},
	{"restoring a snapshot of 1,000,000 instances / reading the file (s)", 10, "lower", false, restore},
	{"membership change among 1,000 interfaces / full iptables-restore (s)", 0.02, "lower", false, membershipChange},
	{"membership change among 1,000 interfaces, connections ended / full iptables-restore (s)", 0.05, "lower", false, membershipEnded},
	{"rule change among 1,000 interfaces / full iptables-restore (s)", 1.0 / 15, "lower", false, ruleChange},
	{"new connection p50, rule of a 20,000-member group / of none (s)", 1.25, "lower", false, newConnection},
	{"a host of 1,000 interfaces knows of a moved address (s) / 1 s", 1, "lower", false, movedAddress},
	{"DNS answers a second, zone of 10,000 records / of 10", 0.9, "higher", false, zoneRates((*benchZone).ask)},
	{"DNS record changes a second, zone of 10,000 records / of 10", 0.33, "higher", false, zoneRates((*benchZone).change)},
	{"IPv6 throughput between two guests / IPv4 (GiB/s)", 0.9, "higher", false, ipv6Throughput},
	{"IPv6 new connections between two guests / IPv4 (a second)", 0.9, "higher", false, ipv6Connections},
	{"IPv6 membership change in a dual-stack VPC of 20,000 / in an IPv4 VPC (s)", 2, "lower", false, dualStackMembership},
	{"VXLAN between hosts / plain veth (GiB/s)", 0, "higher", false, tunnelRate}, // told, not judged
	{"volume of a snapshot of 100 GB until a guest reads it / of 1 GB (s)", 1.2, "lower", true, fromSnapshot},
	{"storage: a guest's 4 KiB random I/O / raw QEMU's (runs a second)", 0.95, "higher", true, guestIO("random")},
	{"storage: a guest's 1 MiB sequential I/O / raw QEMU's (runs a second)", 0.95, "higher", true, guestIO("sequential")},
	{fmt.Sprint(quadVCPUs, " vCPUs: guest-to-guest TCP / tuned QEMU's (MiB/s)"), 0.95, "higher", true, quadTCP},
	{fmt.Sprint(quadVCPUs, " vCPUs: parallel 4 KiB random I/O / tuned QEMU's (IOPS)"), 0.95, "higher", true, quadDisk},
	{"storage: 20 snapshots with 1% changed, stored / changes compressed (B)", 1.3, "lower", true, snapshotSize},
	{"storage: a snapshot with 1% changed / reading the changed blocks (s)", 2, "lower", true, snapshotTime},
	{"storage: heap during snapshots of 1 TiB / of 100 GiB (B)", 1.5, "lower", true, snapshotMemory},
	{"replication: sent in a round with 1% changed / the changes (B)", 1.3, "lower", true, replication(func(r *replicationRun) [2]float64 { return r.sent })},
	{"replication: sent for scattered 4 KiB writes / the changes (B)", 0, "lower", true, replication(func(r *replicationRun) [2]float64 { return r.scattered })},
	{"replication: a round of 20 GiB / of 2 GiB with the same changes (s)", 1.5, "lower", true, replication(func(r *replicationRun) [2]float64 { return r.round })},
	{"replication: a guest's write rate / unreplicated (MiB/s)", 0.9, "higher", true, replication(func(r *replicationRun) [2]float64 { return r.writes })},
	{"replication: failover until both guests run / StartInstances (s)", 2, "lower", true, replication(func(r *replicationRun) [2]float64 { return r.failover })},
	{"backup: first, with read-back / restic (MiB/s)", 2, "higher", true, backupSpeed(toFolder, byRestic, stepFirst)},
	{"backup: 1% changed, with read-back / restic (MiB/s)", 2, "higher", true, backupSpeed(toFolder, byRestic, stepIncremental)},
	{"backup: restore, with check / restic (MiB/s)", 2, "higher", true, backupSpeed(toFolder, byRestic, stepCheck, stepFetch)},
	{"backup: restore, without check / restic (MiB/s)", 2, "higher", true, backupSpeed(toFolder, byRestic, stepFetch)},
	{"backup: first, bucket at 50 ms / folder (MiB/s)", 0.8, "higher", true, backupSpeed(toBucket, toFolder, stepFirst)},
	{"backup: 1% changed, bucket at 50 ms / folder (MiB/s)", 0.8, "higher", true, backupSpeed(toBucket, toFolder, stepIncremental)},
	{"backup: restore, with check, bucket at 50 ms / folder (MiB/s)", 0.8, "higher", true, backupSpeed(toBucket, toFolder, stepCheck, stepFetch)},
	{"backup: restore, without check, bucket at 50 ms / folder (MiB/s)", 0.8, "higher", true, backupSpeed(toBucket, toFolder, stepFetch)},
	{"backup: peak heap with a folder, ten times the size / once (B)", 1.5, "lower", true, backupMemory(toFolder)},
	{"backup: peak heap with a bucket, ten times the size / once (B)", 1.5, "lower", true, backupMemory(toBucket)},
	{"buckets: GET of 256 MiB / the bare engine (MiB/s)", 0.8, "higher", true, largeObjects("GET")},
	{"buckets: PUT of 256 MiB / the bare engine (MiB/s)", 0.8, "higher", true, largeObjects("PUT")},
	{"buckets: objects of 4 KiB written and read / the bare engine (a second)", 0.5, "higher", true, smallObjects(1000)},
	{"buckets: GET of 256 MiB / SeaweedFS, both in memory (MiB/s)", 1, "higher", true, againstSeaweed(large, "GET")},
	{"buckets: PUT of 256 MiB / SeaweedFS, both in memory (MiB/s)", 1, "higher", true, againstSeaweed(large, "PUT")},
	{"buckets: GET of 4 KiB / SeaweedFS, both in memory (a second)", 1, "higher", true, againstSeaweed(small, "GET")},
	{"buckets: PUT of 4 KiB / SeaweedFS, both in memory (a second)", 1, "higher", true, againstSeaweed(small, "PUT")},
	{"buckets: GET of 256 MiB, encrypted / plain (MiB/s)", 0.7, "higher", true, encryptedTransfers(large, "GET")},
	{"buckets: PUT of 256 MiB, encrypted / plain (MiB/s)", 0.7, "higher", true, encryptedTransfers(large, "PUT")},
	{"buckets: GET of 4 KiB, encrypted / plain (a second)", 0.7, "higher", true, encryptedTransfers(small, "GET")},
	{"buckets: PUT of 4 KiB, encrypted / plain (a second)", 0.7, "higher", true, encryptedTransfers(small, "PUT")},
	{"buckets: a page among a million keys / among 10,000 (s)", 1.5, "lower", true, listingTime},
	{"buckets: the engine's memory with a million keys / 200 MiB", 1, "lower", true, engineHeap},
	{"buckets: EC2 read p50 during uploads / idle (s)", 2, "lower", true, latencyDuringUploads(readCall)},
	{"buckets: EC2 write p50 during uploads / idle (s)", 2, "lower", true, latencyDuringUploads(writeCall)},
	{"storage: import / qemu-img convert + sha256sum (s)", 1.2, "lower", true, importTime},
	{"mica import: time / qemu-img convert and sync (s)", 1.3, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.durable })},
	{"mica import: time at ten times the size / qemu-img convert and sync (s)", 1.3, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.large })},
	{"mica import: time over HTTPS, both ends on this machine / qemu-img convert and sync (s)", 0, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.remote })},
	{"mica import: time / qemu-img convert into the page cache (s)", 0, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.cached })},
	{"mica import: CPU time of all processes / qemu-img convert's (s)", 0, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.cpu })},
	{"mica import: the command's memory, ten times the size / once (B)", 1.5, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.client })},
	{"mica import: the server's memory, ten times the size / once (B)", 1.5, "lower", true, machineImport(func(r *importRun) [2]float64 { return r.server })},
	{"elastic: requests a second through an ALB / its configuration in HAProxy by hand", 0.95, "higher", true, throughBalancer("alb", "hand", func(s served) float64 { return s.rate })},
	{"elastic: p99 through an ALB / its configuration in HAProxy by hand (s)", 1.05, "lower", true, throughBalancer("alb", "hand", func(s served) float64 { return s.p99 })},
	{"elastic: requests a second through an NLB / no balancer", 0, "higher", true, throughBalancer("nlb", "direct", func(s served) float64 { return s.rate })}, // told, not judged
	{"elastic: the metrics of an idle guest / one core", 0.002, "lower", true, idleMetrics},
	{"elastic: samples a second taken in / by the engine alone", 0, "higher", false, samplesTakenIn},
	{"elastic: bytes on disk of a guest's samples of a day / 1 kB", 0, "lower", false, samplesOfADay},
	{"elastic: evaluating 10,000 alarms (s) / 1 s", 1, "lower", true, alarmRound},
	{"fast launch to SSH banner / cold boot (s)", 1.0 / 20, "lower", true, fastLaunch},
	{"RunInstances to domain running / virsh define + start (s)", 1.10, "lower", true, domainRunning},
	{"live migration pause of an idle 256 MiB guest (s) / 500 ms", 1, "lower", true, migrationPause},
	{"RunInstances to SSH banner / raw QEMU to SSH banner (s)", 1.05, "lower", true, sshBanner},
}

func main() {
	only := flag.String("only", "", "run the benches whose name matches `regexp`")
	quick := flag.Bool("quick", false, "short runs, without guests: for trying the program, not for figures")
	flag.IntVar(&filled, "filled", filled, "`instances` in the full VPC of \"launches\"")
	flag.Int64Var(&backupMiB, "backup-mib", backupMiB, "`MiB` of files in the volume of \"backup\"")
	flag.IntVar(&backupRounds, "backup-rounds", backupRounds, "`rounds` of \"backup\"")
	bucket := flag.String("serve-bucket", "", "internal: serve the bucket of \"backup\" from this `folder`")
	flag.Parse()
	if *bucket != "" {
		fmt.Fprintln(os.Stderr, "bench:", serveBucket(*bucket))
		os.Exit(1)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(200) // as mica up has it
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *only, *quick, os.Stdout.Write); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// run does the benches and fails only when one could not be measured.
func run(ctx context.Context, only string, quick bool, write func([]byte) (int, error)) error {
	match, err := regexp.Compile(only)
	if err != nil {
		return err
	}
	var failed []error
	for _, b := range benches {
		if !match.MatchString(b.name) || quick && b.guests {
			continue
		}
		fmt.Fprintf(os.Stderr, "%s ...\n", b.name)
		ours, baseline, err := b.measure(ctx, quick)
		if errors.Is(err, errLeftOut) {
			fmt.Fprintf(os.Stderr, "  %v\n", err)
			continue
		}
		if err != nil {
			failed = append(failed, fmt.Errorf("%s: %w", b.name, err))
			continue
		}
		r := b.judge(ours, baseline)
		if b.guests {
			if r.Accel, err = acceleration(); err != nil {
				return err
			}
		}
		if !r.OK {
			fmt.Fprintf(os.Stderr, "  missed: %.3g, the bar is %.3g, %s is better\n", r.Ratio, r.Bar, r.Better)
		}
		line, err := json.Marshal(r)
		if err != nil {
			return err
		}
		if _, err := write(append(line, '\n')); err != nil {
			return err
		}
	}
	return errors.Join(failed...)
}

func (b bench) judge(ours, baseline float64) result {
	r := result{Name: b.name, Ours: ours, Baseline: baseline, Ratio: ours / baseline, Bar: b.bar, Better: b.better}
	r.OK = r.Ratio <= b.bar || b.bar == 0 // without a bar it is printed, not judged
	if b.better == "higher" {
		r.OK = r.Ratio >= b.bar
	}
	return r
}

// median of seconds; of an even number, the mean of the middle two: the larger one of
// two rounds would be the one that the machine disturbed.
func median(d []time.Duration) float64 {
	d = slices.Sorted(slices.Values(d))
	return (d[(len(d)-1)/2] + d[len(d)/2]).Seconds() / 2
}

// timed returns how long fn took.
func timed(fn func() error) (time.Duration, error) {
	began := time.Now()
	err := fn()
	return time.Since(began), err
}

// turns calls a and b by turns, the first in turn alternating, and returns each one's
// median: what else the machine does meets both alike.
func turns(rounds int, a, b func() (time.Duration, error)) (float64, float64, error) {
	var as, bs []time.Duration
	one := func(fn func() (time.Duration, error), to *[]time.Duration) error {
		d, err := fn()
		*to = append(*to, d)
		return err
	}
	for i := range rounds {
		first, second := func() error { return one(a, &as) }, func() error { return one(b, &bs) }
		if i%2 == 1 {
			first, second = second, first
		}
		for _, fn := range []func() error{first, second} {
			if err := fn(); err != nil {
				return 0, 0, err
			}
		}
	}
	// Rounds far apart say that the machine was busy, and the ratio worth little.
	fmt.Fprintf(os.Stderr, "  ours     %s\n  baseline %s\n", spread(as), spread(bs))
	return median(as), median(bs), nil
}

// spread is for people: the rounds in the order they were made, or of many their range.
func spread(d []time.Duration) string {
	if len(d) <= 12 {
		return fmt.Sprint(d)
	}
	return fmt.Sprintf("%d rounds, %v to %v", len(d), slices.Min(d), slices.Max(d))
}
