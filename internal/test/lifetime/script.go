package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Step is a line of a script: an operation with its arguments, and perhaps a fault that disturbs it.
//
//	migrate a ! power @a 700ms
type Step struct {
	Op   string
	Args []string

	Fault   Fault
	Machine string        // h1, server, or @a for the host of instance a
	After   time.Duration // from the start of the operation; zero means before it
}

// Script is a sequence of steps.
type Script []Step

// cordon is not a failure, but like one it makes an operation avoid a host.
const cordon Fault = "cordon"

var faults = []Fault{Power, Kill, Cut, Full, NoRepository, cordon}

// String returns the step's line.
func (s Step) String() string {
	words := append([]string{s.Op}, s.Args...)
	if s.Fault != "" {
		words = append(words, "!", string(s.Fault), s.Machine)
	}
	if s.After > 0 {
		words = append(words, s.After.String())
	}
	return strings.Join(words, " ")
}

// String returns the text that Parse reads.
func (s Script) String() string {
	var b strings.Builder
	for _, step := range s {
		fmt.Fprintln(&b, step)
	}
	return b.String()
}

// NeedsACluster reports whether a script works only with several servers.
func (s Script) NeedsACluster() bool {
	return slices.ContainsFunc(s, func(step Step) bool { return step.Op == "remove-server" })
}

// NeedsSimulation reports whether a script works only in a world with BucketStores or SecondDisks, or in simulated time.
func (s Script) NeedsSimulation() bool {
	return slices.ContainsFunc(s, func(step Step) bool {
		return slices.Contains(simulatedOnly, step.Op)
	})
}

var simulatedOnly = []string{
	"move-bucket", "put-versions", "add-pool", "fill-peer", "interrupt-replica", "pause-server", "recover-cluster", "launch-stack",
	"copy-to-site", "visit-site", "restore-from-site",
}

// Parse reads a script. Everything after a # is a comment.
func Parse(text string) (script Script, err error) {
	for n, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		if strings.TrimSpace(line) == "" {
			continue
		}
		step, err := parseStep(line)
		if err != nil {
			return nil, fmt.Errorf("line %d, %q: %w", n+1, strings.TrimSpace(line), err)
		}
		script = append(script, step)
	}
	return script, nil
}

func parseStep(line string) (s Step, err error) {
	before, after, disturbed := strings.Cut(line, "!")
	words := strings.Fields(before)
	if len(words) == 0 || operations[words[0]].do == nil {
		return s, fmt.Errorf("unknown operation")
	}
	s.Op, s.Args = words[0], words[1:]
	if want := strings.Fields(operations[s.Op].args); len(s.Args) < len(want) {
		return s, fmt.Errorf("%s needs the arguments %v", s.Op, want)
	}
	if !disturbed {
		return s, nil
	}

	words = strings.Fields(after)
	if len(words) < 2 || len(words) > 3 || !slices.Contains(faults, Fault(words[0])) {
		return s, fmt.Errorf("expected ! FAULT MACHINE [DELAY], with one of the faults %v", faults)
	}
	s.Fault, s.Machine = Fault(words[0]), words[1]
	if len(words) == 3 {
		s.After, err = time.ParseDuration(words[2])
	}
	return s, err
}

// Shrink returns a shorter script for which fails is still true. It removes runs of steps, then faults and options.
// Steps whose subject no longer exists are skipped when they run, so every part of a script is a script.
func Shrink(script Script, fails func(Script) bool) Script {
	for size := (len(script) + 1) / 2; size > 0; size /= 2 {
		for end := len(script); end > 0; end -= size {
			end = min(end, len(script))
			if shorter := slices.Delete(slices.Clone(script), max(end-size, 0), end); fails(shorter) {
				script = shorter
			}
		}
	}

	for n := range script {
		try := func(change func(*Step)) {
			simpler := slices.Clone(script)
			change(&simpler[n])
			if simpler[n].String() != script[n].String() && fails(simpler) {
				script = simpler
			}
		}
		try(func(s *Step) { s.Fault, s.Machine, s.After = "", "", 0 })
		for option := len(script[n].Args) - 1; option >= len(strings.Fields(operations[script[n].Op].args)); option-- {
			try(func(s *Step) { s.Args = slices.Delete(slices.Clone(s.Args), option, option+1) })
		}
	}
	return script
}
