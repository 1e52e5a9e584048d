package lifetime

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/harness"
)

// Rule is one of the promises that hold after each step.
type Rule string

// The rules.
const (
	KeepsData  Rule = "each disk has what was last flushed, or the earlier state that the owner asked for or was told about"
	Usable     Rule = "everything that is listed as available or complete can be used"
	NamesFirst Rule = "no command destroys a last copy without naming it first"
	Settles    Rule = "everything settles or shows a reason, and retries back off"

	KeepsPromises Rule = "after a loss, what `mica status` has promised happens"
)

// Violation is a broken rule.
type Violation struct {
	Rule Rule
	Step string
	What string
}

// Error implements error.
func (v *Violation) Error() string {
	return fmt.Sprintf("after `%s`: %s (rule: %s)", v.Step, v.What, v.Rule)
}

// Owner plays steps in a world, and checks the rules.
type Owner struct {
	w     World
	api   *client.Client
	ctx   context.Context
	hosts []string
	logf  func(format string, args ...any)
	expected

	// Patience is how long anything may take to settle. At first it is longer than Mica's longest deadline.
	Patience time.Duration
	// Played has the steps that were not skipped.
	Played Script

	// absent has the hosts that are off for several steps, and automatic says that failover is automatic.
	absent    []*absence
	automatic bool

	// office owns the second cloud. It is nil until a step has needed it.
	office *Owner

	answers   answers
	step      Step
	stepBegan time.Time
	writes    int
	// disturbed says that a fault struck during this step, so that its operation may fail and guests may restart.
	disturbed bool
	// heal ends the step's fault. It may be called more than once.
	heal func()
}

// NewOwner returns the owner of an empty cloud with some hosts.
func NewOwner(ctx context.Context, w World, hosts int, logf func(format string, args ...any)) *Owner {
	o := &Owner{w: w, ctx: ctx, logf: logf, Patience: 40 * time.Minute, heal: func() {}}
	o.api = &client.Client{Send: w.Send, Tries: 1} // the world decides which requests are repeated
	o.expected = expected{instances: map[string]*instance{}, detached: map[string]*disk{}, snapshots: map[string]*snapshot{}}
	o.keptDisks = map[string]bool{}
	for n := range hosts {
		o.hosts = append(o.hosts, fmt.Sprint("h", n+1))
	}
	return o
}

// Play plays a script, and then uses everything that is left. The error is a *Violation.
func (o *Owner) Play(script Script) error {
	for _, step := range script {
		if err := o.Do(step); err != nil {
			return err
		}
	}
	return o.Audit()
}

// PlayWhole is Play, and also fails if a step does not apply.
func (o *Owner) PlayWhole(script Script) error {
	err := o.Play(script)
	if err == nil && !strings.HasPrefix(o.Played.String(), script.String()) {
		err = errors.New("a step was skipped")
	}
	return err
}

// errSkip ends a step that does not apply, for example because its instance does not exist.
var errSkip = errors.New("skipped")

// Do plays one step, and checks the rules.
func (o *Owner) Do(step Step) (err error) {
	o.step, o.disturbed = step, false
	o.Played = append(o.Played, step)
	defer o.catch(&err)
	op := operations[step.Op]
	skipUnless(len(o.absent) == 0 || (op.whileAway > 0 && op.whileAway <= len(o.hosts)))
	skipUnless(step.Fault != cordon || len(o.hosts) > 1)
	o.logf("%s", step)

	time.Sleep(time.Second) // the model tells steps apart by their time
	o.stepBegan = time.Now()
	finish := op.do(o, step.Args)
	o.begin(step)
	finish()
	o.settle()
	o.check()
	return nil
}

// catch turns the panics of fail and skipUnless into a step's result.
func (o *Owner) catch(err *error) {
	caught := recover()
	o.heal()
	if v, ok := caught.(*Violation); ok {
		*err = v
	} else if caught == errSkip {
		o.Played = o.Played[:len(o.Played)-1]
	} else if caught != nil {
		panic(caught)
	}
}

func (o *Owner) fail(rule Rule, format string, args ...any) {
	panic(&Violation{rule, o.step.String(), fmt.Sprintf(format, args...)})
}

func skipUnless(applies bool) {
	if !applies {
		panic(errSkip)
	}
}

// must fails if a call fails.
func (o *Owner) must(err error) {
	if err != nil {
		o.fail(Usable, "%v", err)
	}
}

// worked reports whether an operation succeeded. It may fail only if it was disturbed.
func (o *Owner) worked(err error) bool {
	if err != nil && o.disturbed {
		o.logf("failed: %v", err)
		return false
	}
	o.must(err)
	return true
}

// The durations of faults. A long outage exceeds a host's lease.
const (
	shortOutage = 5 * time.Second
	longOutage  = 50 * time.Second
	// longestFault ends a fault that an operation waits out.
	longestFault = 3 * time.Minute
)

// begin arranges a step's fault. A fault without a delay lasts until the operation has ended.
func (o *Owner) begin(s Step) {
	machine := o.machine(s.Machine)
	if s.Fault == "" || machine == "" {
		return
	}
	o.disturbed = s.Fault != cordon
	ctx, cancel := context.WithCancel(o.ctx)
	ended := make(chan struct{})
	o.heal = func() { cancel(); <-ended }

	if s.After == 0 {
		end := o.beginFault(s.Fault, machine)
		go func() {
			defer close(ended)
			defer end()
			backoff.Sleep(ctx, longestFault)
		}()
		return
	}
	go func() {
		defer close(ended)
		time.Sleep(s.After)
		defer o.beginFault(s.Fault, machine)()
		if s.After.Milliseconds()/100%3 == 0 { // the line decides, so that a script repeats
			time.Sleep(longOutage - shortOutage)
		}
		time.Sleep(shortOutage)
	}()
}

func (o *Owner) beginFault(f Fault, machine string) (end func()) {
	if f != cordon {
		return o.w.Begin(f, machine)
	}
	set := func(verb string) {
		if err := o.w.Admin(o.ctx, "POST /v1/hosts/"+machine+"/"+verb, nil, nil); err != nil {
			o.logf("%s: %v", verb, err)
		}
	}
	set("cordon")
	return func() { set("uncordon") }
}

// machine returns the machine that a word names, or "".
func (o *Owner) machine(word string) string {
	name, ok := strings.CutPrefix(word, "@")
	if !ok && (word == Server || slices.Contains(o.hosts, word)) {
		return word
	}
	if _, has := o.w.(OtherSite); has && (word == Link || word == Office) {
		return word
	}
	if ok && name == "files" && o.files != nil && !o.files.away {
		return o.filesPlace().HostName
	}
	if i := o.instances[name]; ok && i != nil && !i.away {
		return o.hostOf(i)
	}
	return ""
}

func (o *Owner) ec2(action string, params ...string) error {
	_, err := harness.Call(o.ctx, o.api, action, params...)
	return err
}

// newVolume creates a volume in the hosts' zone. Like ec2, it sends no client token, which the server would store.
func (o *Owner) newVolume(params ...string) string {
	out, err := harness.Call(o.ctx, o.api, "CreateVolume", append(params, "AvailabilityZone", o.hostList()[0].Zone)...)
	o.must(err)
	return harness.Member(out, "volumeId")
}

// client is what `mica snapshot`, `mica rollback` and `mica clone` use.
func (o *Owner) client() instancesnapshot.Client {
	return instancesnapshot.Client{API: o.api}
}

// await calls done until it reports that nothing is left to wait for.
func (o *Owner) await(done func() (waitingFor string)) {
	began := time.Now()
	for pause := 200 * time.Millisecond; ; pause = min(pause*3/2, 10*time.Second) {
		what := done()
		if what == "" {
			return
		}
		if time.Since(began) > o.Patience {
			o.fail(Settles, "%s after %v", what, o.Patience)
		}
		time.Sleep(pause)
	}
}

// patiently limits the time of a call that waits for Mica.
func (o *Owner) patiently(call func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(o.ctx, o.Patience)
	defer cancel()
	err := call(ctx)
	if err != nil && ctx.Err() != nil {
		o.fail(Settles, "the command did not end within %v", o.Patience)
	}
	return err
}

// despiteFullDisk fails if an operation had to wait until the step's full disk was freed.
func (o *Owner) despiteFullDisk(what string, operation func()) {
	began := time.Now()
	operation()
	if o.step.Fault == Full && time.Since(began) > longestFault*2/3 {
		o.fail(Settles, "%s does not work on a full disk", what)
	}
}
