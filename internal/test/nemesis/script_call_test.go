package nemesis

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// asked has the options of a script's API call.
type asked struct {
	via   string // a server; empty is any that answers
	fails string // the expected error code
}

func (s *script) asks(a *words) asked {
	via := a.text("via", "")
	if via != "" {
		via = s.name(via)
	}
	return asked{via, a.text("fails", "")}
}

// ask repeats a call until it gets a response, and checks that the response is the expected one.
func (s *script) ask(q asked, call func(ctx context.Context, server string) answer) (answer, error) {
	out := s.k.persist(time.Minute, func(ctx context.Context, server string) answer {
		if q.via != "" {
			server = q.via
		}
		return call(ctx, server)
	})
	if out.code != q.fails || out.unknown {
		return out, fmt.Errorf("answered %q %s, want %q", out.code, out.message, q.fails)
	}
	return out, nil
}

// launch implements `run web 3 type=t3.micro via=s2 fails=CODE`. The name is also the client token.
func (s *script) launch(a words) error {
	token, q := a.word(0), s.asks(&a)
	in := opIn{token: token, action: "RunInstances", n: a.number(1)}
	if a.err != nil || in.n > most {
		return fmt.Errorf("at most %d instances: %w", most, a.err)
	}
	began := time.Now()
	_, err := s.ask(q, func(ctx context.Context, server string) answer {
		out, reservation, all := s.k.run(ctx, server, token, in.n, a.text("type", "t3.micro"))
		switch {
		case out.unknown:
			s.w.h.add(0, began, in, opOut{unknown: true})
		case out.ok():
			s.told(token, in, began, reservation, all)
		}
		return out
	})
	return err
}

// told records the response to a launch.
func (s *script) told(token string, in opIn, began time.Time, reservation string, all []*gen.Instance) {
	out := opOut{reservation: reservation, ids: ids(all)}
	for _, i := range all {
		out.states = append(out.states, *i.State.Name)
	}
	s.w.h.add(0, began, in, out)
	s.w.learn(token, reservation, out.ids)
}

func ids(all []*gen.Instance) (out []string) {
	for _, i := range all {
		out = append(out, *i.InstanceId)
	}
	return out
}

// again repeats a launch with the same token through every running server. Each server must return the first response.
func (s *script) again(a words) error {
	token := a.word(0)
	m := s.w.of(token)
	for _, o := range s.c.servers {
		if o.node() == nil {
			continue
		}
		_, err := s.ask(asked{via: o.name}, func(ctx context.Context, server string) answer {
			out, reservation, all := s.k.run(ctx, server, token, len(m.ids), a.text("type", "t3.micro"))
			if out.ok() && (reservation != m.reservation || len(inOrder(m.ids, all)) != len(m.ids)) {
				s.c.fail("%s: %s asked again gave %s with %v; first it was %s with %v", server, token, reservation, all, m.reservation, m.ids)
			}
			return out
		})
		if err != nil {
			return err
		}
	}
	return a.err
}

// race implements `race 16 web 2`, in which 16 clients launch at once with one token. All must get the same response.
func (s *script) race(a words) error {
	clients, token, n := a.number(0), a.word(1), a.number(2)
	if a.err != nil {
		return a.err
	}
	var wg sync.WaitGroup
	var mu sync.Mutex
	answers := map[string]int{}
	in := opIn{token: token, action: "RunInstances", n: n}
	for c := range clients {
		wg.Go(func() {
			k := s.c.client(fmt.Sprint("racer", c))
			defer k.http.CloseIdleConnections()
			turn := c
			out := k.persist(time.Minute, func(ctx context.Context, _ string) answer {
				turn++
				began := time.Now()
				out, reservation, all := k.run(ctx, s.c.servers[turn%len(s.c.servers)].name, token, n, a.text("type", "t3.micro"))
				switch {
				case out.unknown:
					s.w.h.add(c, began, in, opOut{unknown: true})
				case out.ok():
					s.told(token, in, began, reservation, all)
					mu.Lock()
					defer mu.Unlock()
					answers[fmt.Sprint(reservation, ids(all))]++
				}
				return out
			})
			if !out.ok() {
				s.c.fail("client %d of %s: %q %s", c, token, out.code, out.message)
			}
		})
	}
	wg.Wait()
	if len(answers) != 1 {
		return fmt.Errorf("the answers differ: %v", answers)
	}
	return nil
}

// changing returns a command that changes the state of all instances of a launch, such as `stop web via=s1 fails=CODE`.
func changing(action string) command {
	return func(s *script, a words) error {
		token, q := a.word(0), s.asks(&a)
		m := s.w.of(token)
		if m == nil {
			return fmt.Errorf("nothing was run as %q", token)
		}
		began := time.Now()
		_, err := s.ask(q, func(ctx context.Context, server string) answer {
			out, all := s.k.change(ctx, server, action, m.ids...)
			for n := range m.ids {
				in := opIn{token: token, action: action, n: len(m.ids), which: n}
				switch {
				case out.unknown:
					s.w.h.add(0, began, in, opOut{unknown: true})
				case out.ok():
					s.w.h.add(0, began, in, opOut{before: *all[n].PreviousState.Name, after: *all[n].CurrentState.Name})
				}
			}
			return out
		})
		return err
	}
}

// expect implements commands such as `expect web running within 10s`, `expect host h1 down`, `expect no h1 guests` and
// `expect leader not s1`.
func (s *script) expect(a words) error {
	limit := a.within()
	var why string
	ok := func() bool { why = "no such expectation"; return false }
	switch {
	case a.word(0) == "host":
		h, up := s.host(a.word(1)), a.word(2) == "up"
		ok = func() bool {
			row := store.Hosts.Get(s.c.leader().node().Stale(), h.id)
			why = fmt.Sprintf("up is %v", row.Up)
			return row.Up == up
		}
	case a.word(0) == "leader" && a.word(1) == "not":
		ok = func() bool {
			l := s.c.leading()
			why = "nobody else leads"
			return l != nil && l.name != a.word(2)
		}
	case a.word(0) == "no":
		h := s.host(a.word(1))
		ok = func() bool { why = fmt.Sprint(h.guests()); return len(h.guests()) == 0 }
	case a.word(1) == "on":
		ids, h := s.w.of(a.word(0)).ids, s.host(a.word(2))
		ok = func() bool {
			n := 0
			for _, g := range h.guests() {
				if slices.Contains(ids, g.Instance) && g.State == hypervisor.Running {
					n++
				}
			}
			why = fmt.Sprintf("%d of %d are", n, len(ids))
			return n == len(ids)
		}
	case a.word(1) == "guarded", a.word(1) == "released":
		ok = func() bool { why = s.whyNotGuarded(a.word(0), a.word(1) == "guarded"); return why == "" }
	case a.word(1) == "unharmed":
		ok = func() bool { why = s.whyNotUnharmed(a.word(0)); return why == "" }
	case a.word(1) == "assigned":
		ids := s.w.of(a.word(0)).ids
		ok = func() bool {
			n := 0
			for _, h := range s.c.hosts {
				for _, id := range ids {
					if h.boot(id, 1) != nil {
						n++
					}
				}
			}
			why = fmt.Sprintf("hosts received %d of %d", n, len(ids))
			return n == len(ids)
		}
	case s.w.of(a.word(0)) != nil:
		ok = func() bool {
			states := s.states(a.word(0), a.text("via", ""))
			why = fmt.Sprint(states, s.reasons(a.word(0)))
			return len(states) > 0 && !slices.ContainsFunc(states, func(got string) bool { return got != a.word(1) })
		}
	}
	if a.err != nil {
		return a.err
	}
	for end := time.Now().Add(limit); !ok(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			return fmt.Errorf("not within %v: %s", limit, why)
		}
	}
	return nil
}

// reasons returns the state reasons of a launch's instances, for error messages.
func (s *script) reasons(token string) (out []string) {
	if l := s.c.leading(); l != nil {
		for _, id := range s.w.of(token).ids {
			if i := store.Instances.Get(l.node().Stale(), id); i != nil {
				out = append(out, model.StateReasonOf(i).Message)
			}
		}
	}
	return out
}

// states returns the states of a launch's instances, from a linearizable read.
func (s *script) states(token, via string) []string {
	m := s.w.of(token)
	began := time.Now()
	var states []string
	_, _ = s.ask(asked{via: s.name(via)}, func(ctx context.Context, server string) answer {
		out, all := s.k.describe(ctx, server, m.ids...)
		states = inOrder(m.ids, all)
		if out.ok() {
			s.w.h.add(0, began, opIn{token: token, action: "DescribeInstances", n: len(m.ids)}, opOut{states: states})
		}
		return out
	})
	return states
}
