package main

// This file writes a published run into the manual, the README and the developers' page.

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

const (
	tableBegins = "<!-- make bench-publish generates this part; do not edit it. -->\n"
	tableEnds   = "<!-- End of the generated part. -->\n"
)

// conditions names the run's commit and machine.
func (p publishedRun) conditions() string {
	guests := pick(p.Accel == accel.KVM, "Guests used KVM.", "Guests were emulated, without KVM.")
	return fmt.Sprintf("These figures are from one run of commit %s, on %s.\n%s", p.Commit, p.Machine, guests)
}

// heading returns the conditions with the programs' versions, and the head of a full table.
func (p publishedRun) heading() string {
	return p.conditions() + " The machine had\n" + strings.Join(p.Programs, ", ") + ".\n\n" +
		"| Measurement | Mica | Baseline | Ratio | Target |\n|---|---|---|---|---|\n"
}

// manualTables returns the generated parts of the manual and the README.
func (p publishedRun) manualTables() map[string]string {
	readme := p.conditions() + "\n\n| Measurement | Mica | Baseline |\n|---|---|---|\n"
	page := p.heading()
	for _, f := range figures {
		cells := f.cells(p.Results)
		page += "| " + strings.Join(cells, " | ") + " |\n"
		if f.readme {
			readme += "| " + strings.Join(cells[:3], " | ") + " |\n"
		}
	}
	return map[string]string{"README.md": "\n" + readme + "\n", "docs/reference/benchmarks.md": "\n" + page + "\n"}
}

// developersTables returns the generated part of the developers' page. Each row has its benchmark's name, which ONLY matches.
func (p publishedRun) developersTables() map[string]string {
	page := p.heading()
	for _, r := range p.Results {
		page += "| " + strings.Join(figure{label: r.Name}.cellsOf(r), " | ") + " |\n"
	}
	for _, name := range p.Missing {
		page += "| " + name + " | Not measured |  |  |  |\n"
	}
	return map[string]string{"docs/development/benchmarks.md": "\n" + page + "\n"}
}

func writeTables(root string, tables map[string]string) error {
	for name, table := range tables {
		path := filepath.Join(root, name)
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		before, rest, _ := strings.Cut(string(text), tableBegins)
		_, after, found := strings.Cut(rest, tableEnds)
		if !found {
			return fmt.Errorf("%s lacks the comments around its generated part", name)
		}
		if err := os.WriteFile(path, []byte(before+tableBegins+table+tableEnds+after), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// cells returns a figure's label, value, baseline, ratio and target.
func (f figure) cells(results []result) []string {
	at := slices.IndexFunc(results, func(r result) bool { return strings.HasPrefix(r.Name, f.prefix) })
	if at < 0 {
		return []string{f.label, "Not measured", f.baseline, "", ""}
	}
	return f.cellsOf(results[at])
}

func (f figure) cellsOf(r result) []string {
	unit := pick(f.unit == "/s" || f.unit == "", "", " ") + f.unit
	var baseline, ratio, target string
	if r.Unit == "" {
		baseline = pick(f.baseline == "", "", f.baseline+": ") + threeDigits(r.Baseline) + unit
		ratio = threeDigits(r.Ratio)
	}
	if len(r.Range) == 2 {
		ratio += " (" + threeDigits(r.Range[0]) + " to " + threeDigits(r.Range[1]) + ")"
	}
	if r.OK != nil {
		bar := strconv.FormatFloat(math.Round(r.Bar*1e6)/1e6, 'f', -1, 64)
		target = pick(r.Better == "lower", "≤", "≥") + bar + pick(r.Unit == "", "×", unit) + pick(*r.OK, "", ", **missed**")
	}
	return []string{f.label, threeDigits(r.Ours) + unit, baseline, ratio, target}
}

// threeDigits rounds to three significant digits, and separates thousands.
func threeDigits(x float64) string {
	x, _ = strconv.ParseFloat(fmt.Sprintf("%.3g", x), 64)
	text := strconv.FormatFloat(x, 'f', max(0, 2-int(math.Floor(math.Log10(cmp.Or(x, 1))))), 64)
	for at := len(text) - 3; x >= 1000 && at > 0; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}
