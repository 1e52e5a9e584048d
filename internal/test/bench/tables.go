package main

// This file writes a published run into the manual and the README.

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

// tables returns the generated part of each file.
func (p publishedRun) tables() map[string]string {
	guests := pick(p.Accel == accel.KVM, "Guests used KVM.", "Guests were emulated, without KVM.")
	conditions := fmt.Sprintf("These figures are from one run of commit %s, on %s.\n%s", p.Commit, p.Machine, guests)

	readme := conditions + "\n\n| Measurement | Mica | Baseline |\n|---|---|---|\n"
	page := conditions + " The machine had\n" + strings.Join(p.Programs, ", ") + ".\n\n" +
		"| Measurement | Mica | Baseline | Ratio | Target |\n|---|---|---|---|---|\n"
	for _, f := range figures {
		cells := f.cells(p.Results)
		page += "| " + strings.Join(cells, " | ") + " |\n"
		if f.readme {
			readme += "| " + strings.Join(cells[:3], " | ") + " |\n"
		}
	}
	return map[string]string{"README.md": "\n" + readme + "\n", "docs/reference/benchmarks.md": "\n" + page + "\n"}
}

func (p publishedRun) writeTables(root string) error {
	for name, table := range p.tables() {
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

	r, unit := results[at], pick(f.unit == "/s", "", " ")+f.unit
	var baseline, ratio, target string
	if r.Unit == "" {
		baseline, ratio = f.baseline+": "+threeDigits(r.Baseline)+unit, threeDigits(r.Ratio)
	}
	if len(r.Range) == 2 {
		ratio += " (" + threeDigits(r.Range[0]) + " to " + threeDigits(r.Range[1]) + ")"
	}
	if r.OK != nil {
		target = fmt.Sprint(pick(r.Better == "lower", "≤", "≥"), r.Bar, pick(r.Unit == "", "×", unit), pick(*r.OK, "", ", **missed**"))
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
