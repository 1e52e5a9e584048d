package provider

import (
	"regexp"
	"strings"
	"time"
)

// MaxSignalWait is the longest time that a resource can wait for signals.
const MaxSignalWait = 12 * time.Hour

var isoDuration = regexp.MustCompile(`^PT(\d+H)?(\d+M)?(\d+S)?$`)

// Duration reads a time such as PT15M. The empty text stands for otherwise.
func (r *Resource) Duration(text string, otherwise time.Duration) time.Duration {
	if text == "" {
		return otherwise
	}
	d, err := time.ParseDuration(strings.ToLower(strings.TrimPrefix(text, "PT")))
	if err != nil || !isoDuration.MatchString(text) || d > MaxSignalWait {
		r.Fail("The time %.40q is not valid. Write it like PT15M or PT1H30M, up to 12 hours.", text)
	}
	return d
}

// Elapsed returns the time since the current step first called it. The first call finishes a step, so the changes before it
// must be in steps too.
func (r *Resource) Elapsed() time.Duration {
	r.Step("clock", func() { r.Notes["clock"] = r.As.Now().Format(time.RFC3339Nano) })
	began, _ := time.Parse(time.RFC3339Nano, r.Notes["clock"]) // it is missing only if the attempt has stopped
	return r.As.Now().Sub(began)
}

// AwaitCreationPolicy waits for the signals that the resource's CreationPolicy requires.
func (r *Resource) AwaitCreationPolicy() {
	policy := r.Definition.CreationPolicy
	if !policy.Has("ResourceSignal") {
		return
	}
	count, percent := policy.Int("ResourceSignal.Count", 1), policy.Int("AutoScalingCreationPolicy.MinSuccessfulInstancesPercent", 100)
	timeout := r.Duration(policy.Text("ResourceSignal.Timeout"), 5*time.Minute)
	r.Step("signals", func() { r.AwaitSignals(count, (count*percent+50)/100, timeout) })
}

// AwaitSignals waits for count signals, of which some must report success. A signal that does not arrive counts as a failure.
func (r *Resource) AwaitSignals(count, successes int, timeout time.Duration) {
	good, bad := 0, 0
	for _, s := range r.Row.Signals {
		if s.Success {
			good++
		} else {
			bad++
			if bad > count-successes {
				r.Fail("%s", strings.TrimSpace("Received FAILURE signal with UniqueId "+s.ID+". "+s.Reason))
			}
		}
	}

	switch {
	case good+bad >= count:
	case r.Elapsed() < timeout:
		r.Wait("%d of %d signals have arrived", good+bad, count)
	case good < successes:
		r.Fail("Failed to receive %d resource signal(s) within the specified duration of %v.", count-good-bad, timeout)
	}
}
