// Command bench measures Mica against baselines in the same run, and prints a JSON line for each. It compares ratios,
// because absolute times depend on the machine.
package main

import (
	"cmp"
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
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/test/harness"
)

// result is one comparison, as printed.
type result struct {
	Name     string    `json:"name"`
	Ours     float64   `json:"ours"`
	Unit     string    `json:"unit,omitempty"` // only without a baseline
	Baseline float64   `json:"baseline,omitempty"`
	Ratio    float64   `json:"ratio,omitempty"`
	Range    []float64 `json:"range,omitempty"` // the lowest and the highest ratio of a round
	Bar      float64   `json:"bar,omitempty"`
	Better   string    `json:"better"`       // lower or higher
	OK       *bool     `json:"ok,omitempty"` // nil without a target
	// Accel is how guests run on this machine, "kvm" or "tcg". Only the benches that -quick leaves out have it.
	Accel accel.Mode `json:"accel,omitempty"`
}

// bench is one comparison: ours and baseline in the same unit.
type bench struct {
	name    string  // "MEASUREMENT / BASELINE", or "MEASUREMENT (UNIT)" without a baseline
	bar     float64 // the target of the ratio, or else of the value; 0 is none
	better  string
	guests  bool // boots guests, or is long for another reason
	measure func(ctx context.Context, quick bool) (ours, baseline float64, err error)
}

// value adapts a measurement that has no baseline.
func value(measure func(context.Context, bool) (float64, error)) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (float64, float64, error) {
		ours, err := measure(ctx, quick)
		return ours, 0, err
	}
}

// unit returns the unit of a benchmark without a baseline, and is otherwise empty.
func (b bench) unit() string {
	if strings.Contains(b.name, " / ") {
		return ""
	}
	_, unit, _ := strings.Cut(b.name, " (")
	return strings.TrimSuffix(unit, ")")
}

func main() {
	only := flag.String("only", "", "run the benches whose name matches `regexp`")
	quick := flag.Bool("quick", false, "short runs, without guests: for trying the program, not for figures")
	flag.IntVar(&filled, "filled", filled, "`instances` in the full VPC of \"launches\"")
	flag.Int64Var(&backupMiB, "backup-mib", backupMiB, "`MiB` of files in the volume of \"backup\"")
	flag.IntVar(&backupRounds, "backup-rounds", backupRounds, "`rounds` of \"backup\"")
	commit := flag.String("against", "", "run this `commit`'s benchmarks and ours alternately, and name what became slower")
	rounds := flag.Int("rounds", 3, "`runs` of each version for -against, if a benchmark looks worse")
	bucket := flag.String("serve-bucket", "", "internal: serve the bucket of \"backup\" from this `folder`")
	job := flag.String("memory-job", "", "internal: run this `job`, and print the peak memory")
	publishing := flag.Bool("publish", false, "measure the figures of a page in one run, and rewrite its tables")
	page := flag.String("page", "", "the `page` for -publish: manual (the default), or developers")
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

	chosen, err := choose(*only, *quick)
	switch {
	case err != nil:
	case *job != "":
		err = runMemoryJob(ctx, *job)
	case *publishing && flag.NFlag() > pick(*page == "", 1, 2):
		err = errors.New("-publish takes only -page, because a page describes one whole run with the default workloads")
	case !*publishing && *page != "":
		err = errors.New("-page needs -publish")
	case *publishing:
		err = publish(ctx, cmp.Or(*page, "manual"))
	case *commit != "":
		err = against(ctx, *commit, chosen, *rounds, workloadFlags())
	default:
		err = run(ctx, chosen, *quick, os.Stdout.Write)
	}
	harness.RemoveShared()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// workloadFlags returns the flags of this run that both sides of a comparison need.
func workloadFlags() (flags []string) {
	flag.Visit(func(f *flag.Flag) {
		if !slices.Contains([]string{"only", "against", "rounds"}, f.Name) {
			flags = append(flags, "-"+f.Name+"="+f.Value.String())
		}
	})
	return flags
}

// choose returns the benchmarks whose names match a pattern.
func choose(only string, quick bool) ([]bench, error) {
	match, err := regexp.Compile(only)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(benches), func(b bench) bool { return !match.MatchString(b.name) || (quick && b.guests) }), nil
}

// run fails only if a benchmark could not be measured.
func run(ctx context.Context, chosen []bench, quick bool, write func([]byte) (int, error)) error {
	var failed []error
	for _, b := range chosen {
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
		if r.OK != nil && !*r.OK {
			fmt.Fprintf(os.Stderr, "  missed: %.3g, the bar is %.3g, %s is better\n", cmp.Or(r.Ratio, r.Ours), r.Bar, r.Better)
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
	r, judged := result{Name: b.name, Ours: ours, Unit: b.unit(), Bar: b.bar, Better: b.better}, ours
	if r.Unit == "" {
		r.Baseline, r.Ratio, judged = baseline, ours/baseline, ours/baseline
		r.Range = rangeOf(r.Ratio)
	}
	if b.bar != 0 {
		r.OK = new(pick(b.better == "higher", judged >= b.bar, judged <= b.bar))
	}
	return r
}

// middle returns the median. For an even count, that is the mean of the two middle values.
func middle[T time.Duration | float64](values []T) float64 {
	values = slices.Sorted(slices.Values(values))
	return float64(values[(len(values)-1)/2]+values[len(values)/2]) / 2
}

// median returns the median in seconds.
func median(d []time.Duration) float64 { return middle(d) / float64(time.Second) }

// timed returns how long fn took.
func timed(fn func() error) (time.Duration, error) {
	began := time.Now()
	err := fn()
	return time.Since(began), err
}

// turns calls a and b alternately, swapping their order in each round, and returns the median of each. Other load on
// the machine therefore affects both equally.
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
	// A wide spread means that the machine was busy and the ratio is unreliable.
	fmt.Fprintf(os.Stderr, "  ours     %s\n  baseline %s\n", spread(as), spread(bs))
	noteRounds(as, bs)
	return median(as), median(bs), nil
}

// spread formats the rounds' durations in order, or their range if there are many.
func spread(d []time.Duration) string {
	if len(d) <= 12 {
		return fmt.Sprint(d)
	}
	return fmt.Sprintf("%d rounds, %v to %v", len(d), slices.Min(d), slices.Max(d))
}
