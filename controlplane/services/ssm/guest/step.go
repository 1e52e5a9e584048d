// Package guest has the scripts that Systems Manager runs in guests, and the parsers for their answers. A guest can
// answer anything, so each parser limits what it returns.
package guest

import (
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

var (
	//go:embed step.sh
	stepScript string
	//go:embed runner.sh
	runnerScript string
	// InventoryScript prints what ParseInventory reads.
	//go:embed inventory.sh
	InventoryScript string
	//go:embed patch.sh
	patchScript string
)

// Mode says what a call does to a step.
type Mode string

// Only Start can start a step. After any other mode, a step that has not started never will.
const (
	Start  Mode = "start"
	Check  Mode = "check"
	Cancel Mode = "cancel"
)

// The states of a step in a guest.
const (
	Running   = "running"
	Exited    = "exited"
	Cancelled = "cancelled"
	TimedOut  = "timeout"
	Absent    = "absent" // it was never started
	Lost      = "lost"   // it ended without a result, for example in a reboot
)

// ErrMalformed means that a guest's answer does not have the form that the script prints.
var ErrMalformed = errors.New("the guest's answer is malformed or too large")

// Answer is a guest's account of a step.
type Answer struct {
	State                  string
	Code                   int
	Stdout, Stderr, Report string // only in a final state
}

// assign returns shell commands that set variables, from pairs of a name and a value.
func assign(pairs ...any) string {
	var b strings.Builder
	for pair := range slices.Chunk(pairs, 2) {
		fmt.Fprintf(&b, "%s=%s\n", pair[0], guestexec.Quote(fmt.Sprint(pair[1])))
	}
	return b.String()
}

// StepScript returns the script for one call. id identifies the step in the guest, and must be a file name. limit is
// how many bytes of each output stream to return.
func StepScript(id string, mode Mode, step document.Step, limit int) string {
	head := assign("id", id, "mode", mode, "limit", limit, "report_limit", maxReport)
	if mode != Start {
		return head + stepScript
	}
	switch step.Action {
	case document.ActionInventory:
		step.Script = "{\n" + InventoryScript + `} >"$MICA_REPORT"; echo "Found $(grep -vc ^@ "$MICA_REPORT") packages."`
	case document.ActionPatch:
		step.Script = assign("operation", step.Operation, "reboot", step.RebootOption) + patchScript
	}
	runner := step.Exports + assign("timeout", int(step.Timeout.Seconds()), "directory", step.Directory) + runnerScript
	return head + assign("script", step.Script, "runner", runner) + stepScript
}

// ParseAnswer reads the output of StepScript.
func ParseAnswer(output []byte, limit int) (a Answer, err error) {
	if string(output) == Running+"\n" {
		return Answer{State: Running}, nil
	}
	parts := strings.SplitN(string(output), ".", 4)
	_, err = fmt.Sscanf(parts[0], "%10s %3d\n", &a.State, &a.Code)
	if err != nil || len(parts) != 4 || !slices.Contains([]string{Exited, Cancelled, TimedOut, Absent, Lost}, a.State) {
		return Answer{}, ErrMalformed
	}
	limits := []int{limit, limit, maxReport}
	for i, field := range []*string{&a.Stdout, &a.Stderr, &a.Report} {
		data, err := base64.StdEncoding.DecodeString(parts[i+1])
		if err != nil || len(data) > limits[i] {
			return Answer{}, ErrMalformed
		}
		*field = string(data)
	}
	return a, nil
}

// Clip returns at most limit bytes of output as valid UTF-8.
func Clip(output string, limit int) string {
	return strings.ToValidUTF8(output[:min(len(output), limit)], "?")
}

// RebootScript restarts the guest. Its step ends when the guest is up again, because of the file that step.sh looks for.
const RebootScript = `: >"${MICA_REPORT%/*}/reboot" || exit
setsid sh -c 'until [ -s "$0/result" ]; do sleep 1; done; sync; reboot' "${MICA_REPORT%/*}" >/dev/null 2>&1 &`
