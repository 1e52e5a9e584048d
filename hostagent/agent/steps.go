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

// stepCloudInit is the step at which the guest's console showed that cloud-init has finished.
const stepCloudInit = "cloud-init-finished"

// steps records the events of a boot's timeline that the guest itself triggers: a DHCP lease, a metadata token, a read
// of its user data, and the end of cloud-init.
type steps struct {
	agent *Agent
	mu    sync.Mutex
	seen  map[string][]*agentpb.Step // by instance and epoch
	logs  map[string]time.Time       // when consoles were last written to, by instance
}

func stepKey(instance string, epoch int64) string { return fmt.Sprintf("%s/%d", instance, epoch) }

// mark adds a step, unless the boot has it.
func (s *steps) mark(instance string, epoch int64, name string, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	key := stepKey(instance, epoch)
	for _, st := range s.seen[key] {
		if st.Name == name {
			return
		}
	}
	s.seen[key] = append(s.seen[key], &agentpb.Step{Name: name, AtUnixNano: at.UnixNano()})
	s.agent.boots.Hint(instance)
}

func (s *steps) of(instance string, epoch int64) []*agentpb.Step {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.seen[stepKey(instance, epoch)]
}

// forget drops the steps of an instance that no longer has any resources on this host.
func (s *steps) forget(instance string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.logs, instance)
	maps.DeleteFunc(s.seen, func(key string, _ []*agentpb.Step) bool { return strings.HasPrefix(key, instance+"/") })
}

// more reports whether a console's log was written to since the last time that this was called.
func (s *steps) more(instance string) bool {
	changed := s.agent.lastSaid(instance)
	if changed.IsZero() {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.logs[instance].Equal(changed) {
		return false
	}
	s.logs[instance] = changed
	return true
}

func (s *steps) has(instance string, epoch int64, name string) bool {
	for _, st := range s.of(instance, epoch) {
		if st.Name == name {
			return true
		}
	}
	return false
}

// finished is cloud-init's last line: "Cloud-init v. 22.4.2 finished at Sat, 21 Nov 2026
// 01:22:21 +0000. Datasource DataSourceEc2Local.  Up 120.21 seconds".
var finished = regexp.MustCompile(`Cloud-init v\. \S+ finished at (\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4})\.`)

// console checks a running guest's console for cloud-init's last line, and for a firmware message that it found nothing
// to boot. The checks become less frequent as the guest runs longer, because many guests never print either.
func (a *Agent) console(ctx context.Context, instance string) (time.Duration, error) {
	b := a.set.Boot(instance)
	if b == nil || a.reports.phase(instance, b.Epoch) != boot.PhaseRunning {
		return 0, nil
	}
	if !a.steps.has(instance, b.Epoch, stepCloudInit) {
		a.lookForCloudInit(b)
	}
	prompt := a.answerCDPrompt(ctx, b)
	if a.lookAtFirmware(b) {
		return 2 * time.Second, nil
	}
	if prompt {
		return time.Second, nil
	}
	return min(max(time.Second, a.clock.now().Sub(time.Unix(0, b.AcceptedUnixNano))/8), 10*time.Minute), nil
}

// lookForCloudInit records the step if the console has cloud-init's last line from this boot. The log also contains
// earlier boots.
func (a *Agent) lookForCloudInit(b *agentpb.Boot) {
	if !a.steps.more(b.InstanceId) {
		return
	}
	out, last, err := a.consoleOutput(b.InstanceId)
	if err != nil || last.UnixNano() < b.AcceptedUnixNano {
		return
	}
	all := finished.FindAllSubmatch(out, -1)
	if len(all) == 0 {
		return
	}
	at, err := time.Parse("Mon, 02 Jan 2006 15:04:05 -0700", string(all[len(all)-1][1]))
	if err == nil && at.UnixNano() >= b.AcceptedUnixNano {
		a.steps.mark(b.InstanceId, b.Epoch, stepCloudInit, at)
	}
}
