package agent

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// stepCloudInit is the name of the event that is recorded when a guest's console shows that cloud-init, the program
// that configures a guest at startup, has finished.
const stepCloudInit = "cloud-init-finished"

// guestSteps records the steps (timestamped events) that a guest itself triggers: it gets an address by DHCP, requests
// a token or its user data from the metadata service, or finishes cloud-init. The steps are reported to the servers
// with the status of the boot. A boot is one run of an instance, and the epoch is its number.
type guestSteps struct {
	agent       *Agent
	mu          sync.Mutex
	seen        map[string][]*agentpb.Step // the recorded steps, by stepKey
	logModified map[string]time.Time       // each console log's modification time at the last check, by instance
}

// stepKey returns the key of a boot in guestSteps.seen.
func stepKey(instance string, epoch int64) string { return fmt.Sprintf("%s/%d", instance, epoch) }

// record adds a step to a boot, unless the boot already has a step with that name.
func (s *guestSteps) record(instance string, epoch int64, name string, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()

	key := stepKey(instance, epoch)
	for _, st := range s.seen[key] {
		if st.Name == name {
			return
		}
	}

	s.seen[key] = append(s.seen[key], &agentpb.Step{Name: name, AtUnixNano: at.UnixNano()})
	s.agent.bootLoop.Hint(instance)
}

// list returns the recorded steps of a boot.
func (s *guestSteps) list(instance string, epoch int64) []*agentpb.Step {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.seen[stepKey(instance, epoch)]
}

// forget drops the steps of an instance that no longer has any resources on this host.
func (s *guestSteps) forget(instance string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.logModified, instance)
	maps.DeleteFunc(s.seen, func(key string, _ []*agentpb.Step) bool { return strings.HasPrefix(key, instance+"/") })
}

// consoleChanged reports whether an instance's console log was written to since the previous call.
func (s *guestSteps) consoleChanged(instance string) bool {
	changed := s.agent.lastOutputTime(instance)
	if changed.IsZero() {
		return false
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.logModified[instance].Equal(changed) {
		return false
	}
	s.logModified[instance] = changed
	return true
}

// has reports whether a boot has a step with the given name.
func (s *guestSteps) has(instance string, epoch int64, name string) bool {
	for _, st := range s.list(instance, epoch) {
		if st.Name == name {
			return true
		}
	}
	return false
}

// cloudInitFinished matches cloud-init's last line: "Cloud-init v. 22.4.2 finished at Sat, 21 Nov 2026 01:22:21 +0000.
// Datasource DataSourceEc2Local.  Up 120.21 seconds".
var cloudInitFinished = regexp.MustCompile(`Cloud-init v\. \S+ finished at (\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4})\.`)

// checkConsole checks a running guest's console for three messages: cloud-init's last line, an installation CD's "press
// any key" prompt, which it answers, and the firmware's complaint that there is nothing to boot. It returns the delay
// before the next check. The delay grows as the guest runs longer, because many guests print none of these.
func (a *Agent) checkConsole(ctx context.Context, instance string) (time.Duration, error) {
	b := a.assignments.Boot(instance)
	if b == nil || a.reports.phase(instance, b.Epoch) != boot.PhaseRunning {
		return 0, nil
	}

	if !a.steps.has(instance, b.Epoch, stepCloudInit) {
		a.lookForCloudInit(b)
	}
	prompt := a.answerCDPrompt(ctx, b)

	if a.checkUnbootable(b) {
		return 2 * time.Second, nil
	}
	if prompt {
		return time.Second, nil
	}
	return min(max(time.Second, a.clock.now().Sub(time.Unix(0, b.AcceptedUnixNano))/8), 10*time.Minute), nil
}

// lookForCloudInit records stepCloudInit if the console log has cloud-init's last line. The log also covers earlier
// boots, so the time in that line must not be before this boot began.
func (a *Agent) lookForCloudInit(b *agentpb.Boot) {
	if !a.steps.consoleChanged(b.InstanceId) {
		return
	}

	out, last, err := a.consoleOutput(b.InstanceId)
	if err != nil || last.UnixNano() < b.AcceptedUnixNano {
		return
	}

	all := cloudInitFinished.FindAllSubmatch(out, -1)
	if len(all) == 0 {
		return
	}
	at, err := time.Parse("Mon, 02 Jan 2006 15:04:05 -0700", string(all[len(all)-1][1]))
	if err == nil && at.UnixNano() >= b.AcceptedUnixNano {
		a.steps.record(b.InstanceId, b.Epoch, stepCloudInit, at)
	}
}
