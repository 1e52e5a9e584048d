package kernel

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"

	"github.com/micacloud/mica/netplane/plan"
)

// Cleanup removes all of Mica's network objects from the host, and restores the host's original sysctl values.
func (k *Kernel) Cleanup(ctx context.Context) error {
	empty, err := plan.Build(plan.Host{Prefix: k.cfg.Prefix})
	if err != nil {
		return err
	}
	if err := errors.Join(k.removeLANs(ctx), k.ApplyEncryption(ctx, plan.Encryption{}), k.Apply(ctx, empty)); err != nil {
		return err
	}

	k.mu.Lock()
	defer k.mu.Unlock()
	return k.restoreSysctls(ctx)
}

// Object is one network object in the kernel, such as a device or a firewall chain, with the shell command that
// displays it.
type Object struct {
	Kind    string // namespace, bridge, tap, set, chain, route, ...
	Name    string
	Command string
	Present bool // the object exists in the kernel
	// Output is the beginning of what the command printed, for links, routing tables and chains.
	Output string `json:",omitempty"`
}

// maxOutput limits Object.Output, so that a reply with many objects stays small.
const maxOutput = 8 << 10

// Observe lists the kernel objects that the last applied plan has for one interface, or for the whole VPC if eniID is
// empty. It checks whether each object exists.
func (k *Kernel) Observe(ctx context.Context, vpcID, eniID string) ([]Object, error) {
	k.mu.Lock()
	k.mergeDeltas()
	d, lans := k.desired, k.lan.applied
	k.mu.Unlock()

	if p, local := lans.Port(plan.TapName(k.cfg.Prefix, eniID)); local {
		return checkObjects(ctx, lans.Objects(p)), nil
	}

	i := slices.IndexFunc(d.Namespaces, func(n plan.Namespace) bool { return n.VPCID == vpcID })
	if i < 0 {
		return nil, fmt.Errorf("%s: %w", vpcID, ErrNotPlanned)
	}
	return checkObjects(ctx, d.Objects(d.Namespaces[i], eniID)), nil
}

// checkObjects finds out whether each planned object exists, by running the command that displays it.
func checkObjects(ctx context.Context, objects []plan.Object) []Object {
	out := make([]Object, 0, len(objects))
	for _, o := range objects {
		cmd := exec.CommandContext(ctx, o.ShowCommand[0], o.ShowCommand[1:]...)
		text, err := cmd.Output()
		seen := Object{Kind: o.Kind, Name: o.Name, Command: o.Command(), Present: err == nil && (!o.NeedsOutput || len(text) > 0)}
		if slices.Contains([]string{"tap", "bridge", "routes", "chain"}, o.Kind) {
			if len(text) > maxOutput {
				text = append(text[:maxOutput], "\n(truncated)\n"...)
			}
			seen.Output = string(text)
		}
		out = append(out, seen)
	}
	return out
}
