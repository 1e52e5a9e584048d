package kernel

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/coreos/go-iptables/iptables"

	"github.com/micacloud/mica/netplane/plan"
)

// hostTables are the host's iptables tables that contain Mica's chains.
var hostTables = []string{"filter", "nat"}

// hostChains are the host's built-in iptables chains that get a jump: a rule that sends packets through one of Mica's
// chains.
var hostChains = []string{"INPUT", "FORWARD", "POSTROUTING"}

// otherMicaJump matches a jump to a chain of any Mica installation, such as a second one on this host. Such a jump need
// not be moved behind this installation's jump.
var otherMicaJump = regexp.MustCompile(`^-j [A-Z][A-Z0-9-]*-(FORWARD|INPUT|POSTROUTING)$`)

// isOtherMicaJump reports whether a rule matches otherMicaJump. It excludes Docker's chains, whose names have the same
// form.
func isOtherMicaJump(rule string) bool {
	return otherMicaJump.MatchString(rule) && !strings.HasPrefix(rule, "-j DOCKER")
}

// jumpChanges are the differences between the actual and the planned jumps. A jump is a rule in one of the host's
// built-in chains that sends packets through one of Mica's chains.
type jumpChanges struct {
	obsolete  []plan.Jump     // not in the plan; one entry for each copy
	missing   []plan.Jump     // in the plan, but not in the kernel
	misplaced []misplacedJump // in the kernel, but to be moved to the front of their chains
}

// misplacedJump is a planned jump that follows another program's rule, or exists more than once.
type misplacedJump struct {
	plan.Jump
	copies int // how many times the jump is in its chain
}

func (c jumpChanges) isEmpty() bool { return len(c.obsolete)+len(c.missing)+len(c.misplaced) == 0 }

// diffJumps compares the planned jumps in r with the host's rules in read. It returns the changes that put each of
// Mica's jumps before all rules of other programs, so that no rule of Docker or firewalld can accept or drop a guest's
// packet first.
func diffJumps(r plan.HostNamespace, read savedTables) jumpChanges {
	var c jumpChanges
	for _, table := range hostTables {
		for _, chain := range hostChains {
			for _, rule := range read.rules(table, chain) {
				to, isJump := strings.CutPrefix(rule, "-j ")
				if j := (plan.Jump{Table: table, Chain: chain, To: to}); isJump && isMicaChain(r, to) && !slices.Contains(r.Jumps, j) {
					c.obsolete = append(c.obsolete, j)
				}
			}
		}
	}

	for _, j := range r.Jumps {
		copies, behindForeign, sawForeign := 0, false, false
		for _, rule := range read.rules(j.Table, j.Chain) {
			if rule == "-j "+j.To {
				copies, behindForeign = copies+1, sawForeign
			} else if !isOtherMicaJump(rule) {
				sawForeign = true
			}
		}

		switch {
		case copies == 0:
			c.missing = append(c.missing, j)
		case copies > 1 || behindForeign:
			c.misplaced = append(c.misplaced, misplacedJump{j, copies})
		}
	}
	return c
}

// moveCommands returns the input for iptables-restore that moves a table's misplaced jumps to the front, and the names
// of those jumps. A move must be one transaction: between a separate delete and insert, guests could reach the host.
func (c jumpChanges) moveCommands(table string) (input string, names []string) {
	for _, j := range c.misplaced {
		if j.Table == table {
			input += strings.Repeat(fmt.Sprintf("-D %s -j %s\n", j.Chain, j.To), j.copies) + fmt.Sprintf("-I %s 1 -j %s\n", j.Chain, j.To)
			names = append(names, jumpName(j.Jump))
		}
	}
	return input, names
}

// jumpName describes a jump for logs and errors.
func jumpName(j plan.Jump) string { return j.Table + "/" + j.Chain + " -j " + j.To }

// insertJumps adds each jump as the first rule of its chain.
func (k *Kernel) insertJumps(ctx context.Context, jumps []plan.Jump) error {
	for _, j := range jumps {
		err := k.changeRule(ctx, "insert rule "+jumpName(j), func(ipt *iptables.IPTables) error {
			return ipt.Insert(j.Table, j.Chain, 1, "-j", j.To)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteJumps deletes one copy of each jump. A jump that another program has already deleted is not an error.
func (k *Kernel) deleteJumps(ctx context.Context, jumps []plan.Jump) error {
	for _, j := range jumps {
		err := k.changeRule(ctx, "delete rule "+jumpName(j), func(ipt *iptables.IPTables) error {
			err := ipt.Delete(j.Table, j.Chain, "-j", j.To)
			if e, ok := errors.AsType[*iptables.Error](err); ok && e.IsNotExist() {
				return nil
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
