package selftest

import (
	"bytes"
	"context"
	_ "embed" // for guestScript
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
)

// guestScript is the user data of every guest. The server reaches it through the serial console, which works without the
// network that is being tested.
//
//go:embed guest.sh
var guestScript []byte

const (
	// listenLimit is how long one attempt reads a console. A cancellation takes effect after that.
	listenLimit = 10 * time.Second
	// maxOutput is how much of a console's end is searched.
	maxOutput = 256 << 10
)

// listen types a line on a guest's console, unless it is empty, and reads until the output matches a pattern. The output begins
// with the console's log. If listenLimit passes first, match is nil.
func (s scene) listen(ctx context.Context, who role, line string, pattern *regexp.Regexp) (match []string, output []byte, err error) {
	i, err := s.runningGuest(who)
	if err != nil {
		return nil, nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, listenLimit)
	defer cancel()
	console, err := s.Config.Hosts.OpenConsole(ctx, lifecycle.Boot(s.state, i).Host, i.ID)
	if err != nil {
		return nil, nil, notYet("the guest's serial console cannot be opened (" + err.Error() + ")")
	}
	defer console.Close()
	defer context.AfterFunc(ctx, func() { _ = console.Close() })()

	if line != "" {
		if _, err := io.WriteString(console, line+"\n"); err != nil {
			return nil, nil, notYet("the guest's serial console accepts no input (" + err.Error() + ")")
		}
	}

	buffer := make([]byte, 32<<10)
	for {
		n, err := console.Read(buffer)
		output = append(output, buffer[:n]...)
		output = output[max(0, len(output)-maxOutput):]
		if match := pattern.FindStringSubmatch(string(output)); match != nil || err != nil {
			return match, output, nil
		}
	}
}

// inGuest returns an action that runs a command of guest.sh. argument and judge can be nil. judge finds the output in the answer.
func inGuest(who role, title, command string, argument func(scene) string, judge func(*attempt) error) action {
	ask := func(ctx context.Context, s scene) (answer, error) {
		line := fmt.Sprintf("self-test %s %s", s.tag(), command)
		if argument != nil {
			line += " " + argument(s)
		}
		pattern := regexp.MustCompile(`MICA-TEST ` + regexp.QuoteMeta(s.tag()) + ` (ok|fail) (.*) \.\r?\n`)

		match, _, err := s.listen(ctx, who, line, pattern)
		switch {
		case err != nil:
			return answer{}, err
		case match == nil:
			return answer{}, notYet("the guest has not answered")
		case match[1] == "fail":
			return answer{}, errors.New(strings.TrimSpace(match[2]))
		}
		return answer{text: strings.TrimSpace(match[2])}, nil
	}
	return action{title: title, ask: ask, do: judge}
}

// noted returns the argument that an earlier action has noted.
func noted(name string) func(scene) string {
	return func(s scene) string { return s.At.Notes[name] }
}

// awaitKernel waits until the guest's kernel has started init. Nothing is typed before, because a key stops a boot loader.
func awaitKernel(who role) action {
	return awaitOutput(who, "booting the guest", `MICA-TINY: init`)
}

// awaitUserData waits until the guest has installed guest.sh, and init has started the shell.
func awaitUserData(who role) action {
	const ran, ready = `MICA-TEST user-data ok`, `MICA-TINY: ready`
	await := awaitOutput(who, "waiting for the user data to run", `(?s)`+ran+`.*`+ready+`|`+ready+`.*`+ran)

	// The console's log stays on the host, so a guest that has migrated no longer shows those lines.
	ask := func(ctx context.Context, s scene) (answer, error) {
		if slices.Contains(s.Section.Ready, s.Section.Guests[who]) {
			return answer{}, nil
		}
		return await.ask(ctx, s)
	}
	do := func(a *attempt) error {
		if id := a.Section.Guests[who]; !slices.Contains(a.Section.Ready, id) {
			a.Section.Ready = append(a.Section.Ready, id)
		}
		return nil
	}
	return action{title: await.title, ask: ask, do: do}
}

func awaitOutput(who role, title, pattern string) action {
	ask := func(ctx context.Context, s scene) (answer, error) {
		match, output, err := s.listen(ctx, who, "", regexp.MustCompile(pattern))
		if err == nil && match == nil {
			err = notYet(describeBoot(output))
		}
		return answer{}, err
	}
	return action{title: title, ask: ask}
}

// describeBoot says how far a guest has come, from the lines that its init prints.
func describeBoot(output []byte) string {
	has := func(text string) bool { return bytes.Contains(output, []byte(text)) }
	switch {
	case len(bytes.TrimSpace(output)) == 0:
		return "the guest has printed nothing"
	case !has("MICA-TINY: init"):
		last := strings.Fields(string(output[max(0, len(output)-200):]))
		return fmt.Sprintf("the guest has not booted, and its console ends with %q", strings.Join(last, " "))
	case !has("MICA-TINY: dhcp ip="):
		return "the guest has no address from DHCP"
	case !has("MICA-TINY: metadata instance-id="):
		return "the guest has not reached the metadata service"
	}
	return "the guest has not run its user data"
}
