package nemesis

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/anishathalye/porcupine"
)

// porcupine compares the users' observations with a model. Each token is a separate object, with the instances that it
// launched. An instance is in one of EC2's states, and changes state by itself along the transitions that EC2
// documents. A call can change the state too, and reports the previous and the current state. The model keeps the set
// of each instance's possible states: a response narrows it, and an unknown outcome widens it.

// possible is a set of states of one instance.
type possible uint8

const (
	absent possible = 1 << iota
	pending
	running
	stopping
	stopped
	shuttingDown
	terminated
)

var stateBits = map[string]possible{
	"pending": pending, "running": running, "stopping": stopping, "stopped": stopped, "shutting-down": shuttingDown, "terminated": terminated,
}

// moves are the transitions that need no call: a launch succeeds or fails, a guest ends, or a host confirms its end.
var moves = []struct{ from, to possible }{
	{pending, running}, {pending, stopping}, {pending, shuttingDown},
	{running, stopping}, {running, shuttingDown}, {stopping, stopped}, {shuttingDown, terminated},
	{running, pending}, // its host was lost: it is started elsewhere
}

// later returns the states that an instance may have reached meanwhile.
func (p possible) later() possible {
	for before := possible(0); before != p; {
		before = p
		for _, m := range moves {
			if p&m.from != 0 {
				p |= m.to
			}
		}
	}
	return p
}

// most is the maximum number of instances that a token launches.
const most = 3

// object is the set of instances that a token launched.
type object struct {
	reservation string
	ids         string // joined by spaces; empty until a response has named them
	of          [most]possible
}

// opIn is a call. A change concerns one instance, and all other calls concern all instances of a token.
type opIn struct {
	token  string
	action string // RunInstances, DescribeInstances, StartInstances, ...
	n      int    // how many instances the token makes
	which  int    // the instance that a change concerns
}

// opOut is the response to an opIn.
type opOut struct {
	unknown       bool
	code          string // of an error that reveals something about the state
	reservation   string
	ids           []string
	states        []string
	before, after string // of change
}

var cloudModel = porcupine.Model{
	Partition: func(all []porcupine.Operation) [][]porcupine.Operation {
		by := map[string][]porcupine.Operation{}
		var order []string
		for _, o := range all {
			token := o.Input.(opIn).token
			if by[token] == nil {
				order = append(order, token)
			}
			by[token] = append(by[token], o)
		}
		var out [][]porcupine.Operation
		for _, token := range order {
			out = append(out, by[token])
		}
		return out
	},
	Init: func() any { return object{of: [most]possible{absent, absent, absent}} },
	Step: func(state, input, output any) (bool, any) {
		o := state.(object)
		ok := o.step(input.(opIn), output.(opOut))
		return ok, o
	},
	DescribeOperation: func(input, output any) string { return fmt.Sprintf("%+v -> %+v", input, output) },
}

// step applies a call to the object, and reports whether its response is possible.
func (o *object) step(in opIn, out opOut) bool {
	for j := range in.n {
		o.of[j] = o.of[j].later()
	}
	switch {
	case in.action == "RunInstances":
		return o.run(in, out)
	case in.action == "DescribeInstances":
		return o.seen(in, out)
	case out.unknown:
		o.of[in.which] |= changed(in.action, o.of[in.which])
		return true
	case out.code != "":
		return o.keep(in.which, refusing(in.action))
	}
	if !o.keep(in.which, stateBits[out.before]) {
		return false
	}
	o.of[in.which] = stateBits[out.after]
	return changed(in.action, stateBits[out.before])&stateBits[out.after] != 0
}

// keep narrows an instance's possible states, and reports whether any remain.
func (o *object) keep(which int, to possible) bool {
	o.of[which] &= to
	return o.of[which] != 0
}

func (o *object) run(in opIn, out opOut) bool {
	if out.unknown {
		for j := range in.n {
			if o.of[j]&absent != 0 {
				o.of[j] |= pending
			}
		}
		return true
	}
	ids := strings.Join(out.ids, " ")
	if len(out.ids) != in.n || (o.ids != "" && (o.ids != ids || o.reservation != out.reservation)) {
		return false
	}
	o.ids, o.reservation = ids, out.reservation
	for j, s := range out.states {
		may := o.of[j] &^ absent
		if o.of[j]&absent != 0 {
			may |= pending
		}
		if o.of[j] = may & stateBits[s]; o.of[j] == 0 {
			return false
		}
	}
	return true
}

func (o *object) seen(in opIn, out opOut) bool {
	if len(out.states) != in.n {
		return false
	}
	for j, s := range out.states {
		if !o.keep(j, stateBits[s]) {
			return false
		}
	}
	return true
}

// changed returns the states to which a call takes an instance that may be in p.
func changed(action string, p possible) (to possible) {
	switch action {
	case "TerminateInstances":
		if p&^absent != 0 {
			to = shuttingDown | terminated
		}
	case "StopInstances":
		if p&(pending|running|stopping) != 0 {
			to |= stopping | stopped
		}
		to |= p & stopped
	case "StartInstances":
		to |= p & (pending | running)
		if p&stopped != 0 {
			to |= pending
		}
	}
	return to
}

// refusing returns the states in which a call answers IncorrectInstanceState.
func refusing(action string) possible {
	switch action {
	case "StopInstances":
		return pending | shuttingDown | terminated
	case "StartInstances":
		return stopping | shuttingDown | terminated
	}
	return 0
}

// history is users' calls and their answers.
type history struct {
	mu    sync.Mutex
	began time.Time
	ops   []porcupine.Operation
	count map[string]int // the number of responses of each kind
}

func newHistory() *history { return &history{began: time.Now(), count: map[string]int{}} }

// add notes a call that began at the given time and was answered now.
func (h *history) add(client int, began time.Time, in opIn, out opOut) {
	h.mu.Lock()
	defer h.mu.Unlock()
	ret := int64(time.Since(h.began))
	if out.unknown {
		ret = 1 << 62 // it may take effect at any time after it began
	}
	h.ops = append(h.ops, porcupine.Operation{ClientId: client, Input: in, Call: int64(began.Sub(h.began)), Output: out, Return: ret})
}

// tally counts the outcome of a call.
func (h *history) tally(a answer) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case a.unknown:
		h.count["unknown"]++
	case a.ok():
		h.count["ok"]++
	default:
		h.count[a.code]++
	}
}

// check searches for an order of all calls that explains all responses, and reports the tokens that have no such order.
func (h *history) check(c *cluster) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, ops := range cloudModel.Partition(h.ops) {
		switch porcupine.CheckOperationsTimeout(cloudModel, ops, time.Minute) {
		case porcupine.Ok:
		case porcupine.Unknown:
			c.fail("porcupine found no answer for %s in a minute", ops[0].Input.(opIn).token)
		default:
			slices.SortFunc(ops, func(a, b porcupine.Operation) int { return int(a.Call - b.Call) })
			var b strings.Builder
			for _, o := range ops {
				fmt.Fprintf(&b, "\n  %12v %12v client %d %s", time.Duration(o.Call), time.Duration(o.Return), o.ClientId, cloudModel.DescribeOperation(o.Input, o.Output))
			}
			c.fail("no order explains what users saw:%s", b.String())
		}
	}
}
