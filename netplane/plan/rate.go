package plan

import "fmt"

// Rate limits an instance's bandwidth, separately in each direction. The zero Rate means no limit.
type Rate struct {
	BaselineMbps int // the sustained rate, in megabits per second
	BurstMbps    int // the rate until saved-up credit is spent; no bursting unless above the baseline
}

// creditSeconds is the size of the burst credit, in seconds of traffic at the baseline rate. EC2 does not publish the
// size of its credit, and says only that bursts typically last 5 to 60 minutes. This value aims at the low end of that
// range for instance types whose burst rate is close to their baseline.
const creditSeconds = 60

// Bucket has the parameters of the kernel's token bucket filter, which enforces a Rate. The bucket fills at a steady
// rate, and each packet takes its size out of the bucket or waits in a queue.
type Bucket struct {
	Rate, Peak   uint64 // the fill rate and the top speed, in bytes per second; Peak is 0 without bursting
	Burst, Queue uint64 // the sizes of the bucket and of the packet queue, in bytes
}

// Bucket converts the rate to the parameters of a token bucket.
func (r Rate) Bucket() Bucket {
	const leastBurst, leastQueue = 128 << 10, 256 << 10 // guests send segments of up to 64 KiB, and at least two must fit
	b := Bucket{Rate: uint64(r.BaselineMbps) * 1e6 / 8}
	b.Burst = max(b.Rate/100, leastBurst)
	top := b.Rate
	if r.BurstMbps > r.BaselineMbps {
		b.Peak, top = uint64(r.BurstMbps)*1e6/8, uint64(r.BurstMbps)*1e6/8
		b.Burst = max(b.Rate*creditSeconds, leastBurst)
	}
	b.Queue = max(top/100, leastQueue) // packets wait for about 10 ms at full speed
	return b
}

// String returns the rate in Mbit/s.
func (r Rate) String() string {
	if r.BurstMbps > r.BaselineMbps {
		return fmt.Sprintf("%d to %d Mbit/s", r.BaselineMbps, r.BurstMbps)
	}
	return fmt.Sprintf("%d Mbit/s", r.BaselineMbps)
}

// SendLimiterName returns the name of the device that limits what an instance sends. Packets from all of the instance's
// interfaces pass this device before they enter their subnets. shaper is the instance's ID, or an interface's ID if the
// interface has no instance.
func SendLimiterName(shaper string) string { return "up-" + shaper[max(0, len(shaper)-11):] }

// ReceiveLimiterName returns the name of the device that limits what an instance with several interfaces receives.
// shaper is the instance's ID.
func ReceiveLimiterName(shaper string) string { return "dn-" + shaper[max(0, len(shaper)-11):] }

// markSharedRates sets SharesRate on each guest interface (Port) that shares its instance's bandwidth limit with
// another.
func markSharedRates(ports []Port) {
	of := map[string]int{}
	for _, p := range ports {
		if p.Rate != (Rate{}) {
			of[p.Shaper]++
		}
	}
	for i := range ports {
		ports[i].SharesRate = of[ports[i].Shaper] > 1
	}
}
