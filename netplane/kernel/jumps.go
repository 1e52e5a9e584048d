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

// rootTables are the tables of the host that contain our chains.
var rootTables = []string{"filter", "nat"}

// rootChains are the built-in chains of the host that jump to our chains.
var rootChains = []string{"INPUT", "FORWARD", "POSTROUTING"}

// otherJump matches a jump to another Mica's chain, which may precede our jump.
var otherJump = regexp.MustCompile(`^-j [A-Z][A-Z0-9-]*-(FORWARD|INPUT|POSTROUTING)$`)

func isOtherJump(rule string) bool {
	return otherJump.MatchString(rule) && !strings.HasPrefix(rule, "-j DOCKER")
}

// jumpChanges are the differences between the host's jumps to our chains and the planned jumps.
type jumpChanges struct {
	obsolete  []plan.Jump // not in the plan; one entry for each copy
	missing   []plan.Jump
	misplaced []misplacedJump
}

// misplacedJump is a planned jump that follows another program's rule, or exists more than once.
type misplacedJump struct {
	plan.Jump
	copies int
}

func (c jumpChanges) none() bool { return len(c.obsolete)+len(c.missing)+len(c.misplaced) == 0 }

// diffJumps finds the changes after which each of our chains is evaluated before any rule of another program.
func diffJumps(r plan.HostNamespace, read chainsAsRead) jumpChanges {
	var c jumpChanges
	for _, table := range rootTables {
		for _, chain := range rootChains {
			for _, rule := range read.rules(table, chain) {
				to, isJump := strings.CutPrefix(rule, "-j ")
				if j := (plan.Jump{Table: table, Chain: chain, To: to}); isJump && isOurs(r, to) && !slices.Contains(r.Jumps, j) {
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
			} else if !isOtherJump(rule) {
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

// moves returns the input of iptables-restore that moves a table's misplaced jumps to the front, and their names.
// A move must be one transaction: between a separate delete and insert, guests could reach the host.
func (c jumpChanges) moves(table string) (input string, names []string) {
	for _, j := range c.misplaced {
		if j.Table == table {
			input += strings.Repeat(fmt.Sprintf("-D %s -j %s\n", j.Chain, j.To), j.copies) + fmt.Sprintf("-I %s 1 -j %s\n", j.Chain, j.To)
			names = append(names, jumpName(j.Jump))
		}
	}
	return input, names
}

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
