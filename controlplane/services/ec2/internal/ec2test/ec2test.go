// Package ec2test lets the internal tests of ec2 and vpc call action handlers directly, on a store in memory.
package ec2test

import (
	"context"
	"iter"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The account and the region of a new World.
const (
	Account = "111122223333"
	Region  = "eu-central-1"
)

// Regions returns the regions of the test cloud.
func Regions() []resource.Region {
	return []resource.Region{
		{Name: Region, Endpoint: "localhost:7777", Zones: []resource.Zone{{Name: "eu-central-1a", ID: "euc1-az1"}, {Name: "eu-central-1b", ID: "euc1-az2"}}},
		{Name: "us-east-1", Endpoint: "localhost:7777", Zones: []resource.Zone{{Name: "us-east-1a", ID: "use1-az1"}}},
	}
}

// Tester is the part of testing.TB that rapid.T also has.
type Tester interface {
	Helper()
	Fatal(args ...any)
	Fatalf(format string, args ...any)
	Errorf(format string, args ...any)
}

// World is a store in memory, as one account sees it in one region.
type World struct {
	Tester
	DB              *store.Memory
	Account, Region string
}

// NewWorld returns a World with an empty store.
func NewWorld(t Tester) World {
	return World{Tester: t, DB: store.NewMemory(), Account: Account, Region: Region}
}

// Caller is a World, or a test's own type that embeds a World.
type Caller interface{ world() *World }

func (w *World) world() *World { return w }

// Update runs a transaction that must succeed.
func (w *World) Update(fn func(*store.Tx) error) {
	w.Helper()
	if err := w.DB.Update(context.Background(), store.Meta{}, fn); err != nil {
		w.Fatal(err)
	}
}

// Call returns a call by the world's account in a transaction.
func (w *World) Call(tx *store.Tx) *action.Call {
	return &action.Call{Tx: tx, Context: context.Background(), Account: w.Account, Region: w.Region}
}

// View returns a read-only call.
func (w *World) View() *action.Call { return w.Call(w.DB.Stale().ReadOnly()) }

// DefaultVPC returns the account's default VPC, which must exist.
func (w *World) DefaultVPC() *model.VPC {
	w.Helper()
	for v := range resource.OwnedRows(store.VPCsByAccount)(w.View()) {
		if v.Default {
			return v
		}
	}
	w.Fatal("no default VPC")
	return nil
}

// Subnet returns a subnet of the default VPC in a zone.
func (w *World) Subnet(zone string) *model.Subnet {
	w.Helper()
	for s := range store.SubnetsByVPC.All(w.DB.Stale(), w.DefaultVPC().ID) {
		if s.Zone == zone {
			return s
		}
	}
	w.Fatalf("no subnet in %s", zone)
	return nil
}

// DefaultGroup returns the default security group of the default VPC.
func (w *World) DefaultGroup() *model.SecurityGroup {
	return store.SecurityGroupsByName.First(w.DB.Stale(), store.Key(w.DefaultVPC().ID, "default"))
}

// Look calls an action that must not write.
func Look[In, Out any](c Caller, h func(*action.Call, *In) (*Out, error), in *In) (*Out, error) {
	return h(c.world().View(), in)
}

// Do calls an action that may write.
func Do[In, Out any](c Caller, h func(*action.Call, *In) (*Out, error), in *In) (out *Out, err error) {
	w := c.world()
	err = w.DB.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		out, err = h(w.Call(tx), in)
		return err
	})
	return out, err
}

// Must calls an action through Do or Look, and fails the test if the action fails.
func Must[In, Out any](
	c Caller, run func(Caller, func(*action.Call, *In) (*Out, error), *In) (*Out, error), h func(*action.Call, *In) (*Out, error), in *In,
) *Out {
	c.world().Helper()
	out, err := run(c, h, in)
	if err != nil {
		c.world().Fatalf("%+v: %v", in, err)
	}
	return out
}

// WantCode checks that err is a client error with the given code. An empty code means no error.
func WantCode(t Tester, err error, code, reason string) {
	t.Helper()
	switch {
	case code == "" && err != nil:
		t.Errorf("%s: %v", reason, err)
	case code != "" && err == nil:
		t.Errorf("%s: no error, want %s", reason, code)
	case code != "" && !apierr.Is(err, code):
		t.Errorf("%s: %v, want %s", reason, err, code)
	}
}

// Filter returns a list with one filter.
func Filter(name string, values ...string) []*gen.Filter {
	return []*gen.Filter{{Name: &name, Values: values}}
}

// First returns the first row, or nil.
func First[R any](rows iter.Seq[*R]) *R {
	for r := range rows {
		return r
	}
	return nil
}

// IDs returns the ids of the items of a response.
func IDs[T any](list []*T, id func(*T) *string) []string {
	out := []string{}
	for _, x := range list {
		out = append(out, *id(x))
	}
	return out
}
