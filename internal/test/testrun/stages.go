package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

// A stage is a part of a run, with the time that it took.
type stage struct {
	name      string
	wall, cpu time.Duration
}

// stages says where the time of a run went.
type stages struct {
	list          []stage
	compile, link stage // the sums over the compiler's and the linker's processes in the current stage
}

// readStages returns the stages that deploy/dev/timed.sh wrote to a file before the runner started.
func readStages(file string) (s stages) {
	text, _ := os.ReadFile(file) // only CI has the file
	for line := range strings.Lines(string(text)) {
		var name string
		var wall, user, system float64
		if _, err := fmt.Sscan(line, &name, &wall, &user, &system); err == nil {
			s.list = append(s.list, stage{name, seconds(wall), seconds(user + system)})
		}
	}
	return s
}

func seconds(n float64) time.Duration { return time.Duration(n * float64(time.Second)) }

// timeStage starts a stage, and returns the function that ends it.
func (r *runner) timeStage(name string) func() {
	began, cpu := time.Now(), machineCPU()
	return func() {
		s := &r.report.stages
		s.list = append(s.list, stage{name, time.Since(began), machineCPU() - cpu},
			stage{"  of that, compiler", s.compile.wall, s.compile.cpu}, stage{"  of that, linker", s.link.wall, s.link.cpu})
		s.compile, s.link = stage{}, stage{}
	}
}

// machineCPU returns the CPU time that the whole machine has used. Guests are children of libvirtd, so the usage of the
// runner's own children would miss them.
func machineCPU() time.Duration {
	const tick = 10 * time.Millisecond
	var user, nice, system, idle, iowait, irq, softirq int64
	text, _ := os.ReadFile("/proc/stat")
	_, _ = fmt.Sscan(strings.TrimPrefix(string(text), "cpu"), &user, &nice, &system, &idle, &iowait, &irq, &softirq)
	return time.Duration(user+nice+system+irq+softirq) * tick
}

// addActions reads the file of a go command's -debug-actiongraph. A command that failed early has none.
func (s *stages) addActions(file string) {
	var actions []struct {
		Mode                     string
		CmdReal, CmdUser, CmdSys time.Duration
	}
	text, _ := os.ReadFile(file)
	_ = json.Unmarshal(text, &actions)

	sums := map[string]*stage{"build": &s.compile, "link": &s.link}
	for _, a := range actions {
		if sum := sums[a.Mode]; sum != nil {
			sum.wall += a.CmdReal
			sum.cpu += a.CmdUser + a.CmdSys
		}
	}
}

func (s *stages) print(w io.Writer) {
	fmt.Fprintf(w, "\n%10s %10s  Stage\n", "Wall", "CPU")
	for _, x := range s.list {
		if x.wall > 0 {
			fmt.Fprintf(w, "%8.1f s %8.1f s  %s\n", x.wall.Seconds(), x.cpu.Seconds(), x.name)
		}
	}
}
