package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Options say where and how instances are recovered.
type Options struct {
	Site string `json:"site"`
	// Account and Region get the instances. An empty Region means the original's, or else DefaultRegion.
	Account       string `json:"account"`
	Region        string `json:"region,omitempty"`
	DefaultRegion string `json:"default_region"`
	// Repository names the copy, and Host has it.
	Repository string `json:"repository"`
	Host       string `json:"host"`

	// Drill creates networks without gateways and public addresses, and starts every instance.
	Drill bool `json:"drill,omitempty"`
	// Stopped leaves the instances stopped.
	Stopped bool `json:"stopped,omitempty"`
	// Replace allows overwriting the disks of an original that has returned.
	Replace bool `json:"replace,omitempty"`
	// NewIdentity lets cloud-init see a new EC2 instance.
	NewIdentity bool `json:"new_identity,omitempty"`
}

// Receiver creates the resources of a description within one transaction. A preview runs it in a transaction that is discarded.
type Receiver struct {
	Options
	Context     context.Context
	Tx          *store.Tx
	Env         *kit.Env
	Description *Description
	// Away has the IDs of this cloud's instances that the site says it has recovered. Only those can be overwritten.
	Away map[string]bool
}

// Action is what a recovery does with an instance.
type Action string

// The actions.
const (
	Launch   Action = "launch"   // a new instance
	Replace  Action = "replace"  // the original gets the disks
	Existing Action = "existing" // an earlier recovery has created it
	Refused  Action = "refused"  // Outcome.Error says why
)

// Outcome is the result for one instance.
type Outcome struct {
	Action Action `json:"action"`
	// Instance is its ID here, and Account its account.
	Instance string `json:"instance,omitempty"`
	Account  string `json:"account,omitempty"`
	// Runs says that it is started.
	Runs  bool   `json:"runs,omitempty"`
	Error string `json:"error,omitempty"`
	// Notes say where the result differs from the original, besides what the description omits.
	Notes []string `json:"notes,omitempty"`
	// Kept are the snapshots of the disks that Replace overwrites.
	Kept []string `json:"kept,omitempty"`
}

// Recover launches an instance with its network, or begins to replace the disks of its original. If it fails, it changes
// nothing, so that the other instances can still be recovered. The error is for a transaction that cannot continue.
func (r *Receiver) Recover(i *Instance) (Outcome, error) {
	var out Outcome
	err := r.attempt(func() (err error) {
		if original := r.originalOf(i); original != nil {
			out, err = r.beginReplace(i, original)
			return err
		}
		owner := r.ownerFor(i)
		if id := r.paired(i.ID, owner); id != "" {
			out = Outcome{Action: Existing, Instance: id, Account: owner.Account}
			return nil
		}
		out, err = (&builder{Receiver: r, owner: owner, vpc: r.Description.FindVPC(i.VPC)}).recover(i)
		return err
	})

	if errors.Is(err, errRollBack) {
		return out, err
	}
	if err != nil {
		out = Outcome{Action: Refused, Error: Reason(err)}
	}
	return out, nil
}

var errRollBack = errors.New("a failed step could not be undone")

// attempt runs some work, and undoes it if it fails.
func (r *Receiver) attempt(work func() error) error {
	before := r.Tx.Savepoint()
	err := work()
	if err == nil {
		return nil
	}
	if undo := r.Tx.RollBack(before); undo != nil {
		return fmt.Errorf("%w: %w", errRollBack, undo)
	}
	return err
}

// Reason returns an error's text for the operator. An error of the API can quote the sender's values.
func Reason(err error) string {
	if refusal, ok := err.(*apierr.Error); ok {
		return Printable(refusal.Code + ": " + refusal.Message)
	}
	return Printable(err.Error())
}

// originalOf returns this cloud's instance that a described instance was recovered from, or nil.
func (r *Receiver) originalOf(i *Instance) *model.Instance {
	original := store.Instances.Get(r.Tx, i.Origin)
	if r.Drill || original == nil || original.Effective() == model.WantTerminated || !r.Away[original.ID] {
		return nil
	}
	return original
}

// homeOf returns this cloud's VPC that a described VPC was recovered from, or nil. The sender can name any ID, so the VPC
// counts only if one of its instances is away at that site, and only if the operator allows originals to be changed.
func (r *Receiver) homeOf(v *VPC) *model.VPC {
	for id := range r.Away {
		if i := store.Instances.Get(r.Tx, id); i != nil && v.Origin != "" && i.VPCID == v.Origin && r.Replace && !r.Drill {
			return store.VPCs.Get(r.Tx, v.Origin)
		}
	}
	return nil
}

// ownerFor returns the account and region that get an instance. An instance that was launched at the other site follows its
// neighbours home.
func (r *Receiver) ownerFor(i *Instance) model.Owned {
	if home := r.homeOf(r.Description.FindVPC(i.VPC)); home != nil {
		return home.Owned
	}
	region := r.Region
	if region == "" && len(zonesOf(r.Tx, i.Region)) > 0 {
		region = i.Region
	}
	return model.Owned{Account: r.Account, Region: cmp.Or(region, r.DefaultRegion)}
}

// zonesOf returns the zones of a region that have a host which can load a recovered volume.
func zonesOf(r store.Reader, region string) (zones []string) {
	for h := range store.Hosts.List(r) {
		if h.Region == region && h.Up && !h.Cordoned && slices.Contains(h.Features, model.FeatureSites) {
			zones = append(zones, h.Zone)
		}
	}
	slices.Sort(zones)
	return slices.Compact(zones)
}

// OwnerOf returns the owner of a resource that can be paired. It reports false if the resource no longer exists.
func OwnerOf(r store.Reader, id string) (owner model.Owned, exists bool) {
	switch kind, _, _ := strings.Cut(id, "-"); kind {
	case "i":
		if x := store.Instances.Get(r, id); x != nil && x.Effective() != model.WantTerminated {
			return x.Owned, true
		}
	case "eni":
		if x := store.Interfaces.Get(r, id); x != nil {
			return x.Owned, true
		}
	case "vpc":
		if x := store.VPCs.Get(r, id); x != nil {
			return x.Owned, true
		}
	case "subnet":
		if x := store.Subnets.Get(r, id); x != nil {
			return x.Owned, true
		}
	case "rtb":
		if x := store.RouteTables.Get(r, id); x != nil {
			return x.Owned, true
		}
	case "sg":
		if x := store.SecurityGroups.Get(r, id); x != nil {
			return x.Owned, true
		}
	}
	return owner, false
}

// paired returns the resource that an earlier step or recovery has created in an account for a described resource, or "".
func (r *Receiver) paired(there string, owner model.Owned) string {
	for p := range store.SitePairsByThere.All(r.Tx, store.Key(r.Site, there)) {
		if found, exists := OwnerOf(r.Tx, p.Here); exists && found == owner {
			return p.Here
		}
	}
	return ""
}

func (r *Receiver) pair(here, there string) error {
	return store.SitePairs.Put(r.Tx, &model.SitePair{Site: r.Site, Here: here, There: there, Drill: r.Drill})
}

// form is the parameters of a request.
type form url.Values

// set adds a parameter, unless the value is empty.
func (f form) set(name string, value any) form {
	if text := fmt.Sprint(value); text != "" {
		url.Values(f).Set(name, text)
	}
	return f
}

// with returns a form with some names and values.
func with(pairs ...any) form {
	f := form{}
	for pair := range slices.Chunk(pairs, 2) {
		f.set(pair[0].(string), pair[1])
	}
	return f
}

// list adds the members of a list.
func (f form) list(name string, values []string) form {
	for n, value := range values {
		f.set(name+"."+strconv.Itoa(n+1), value)
	}
	return f
}

// tags adds the members of a list of tags.
func (f form) tags(name string, tags model.Tags) form {
	for n, key := range slices.Sorted(maps.Keys(tags)) {
		f.set(fmt.Sprintf("%s.%d.Key", name, n+1), key)
		url.Values(f).Set(fmt.Sprintf("%s.%d.Value", name, n+1), tags[key])
	}
	return f
}

// tagged adds the numbered specification of tags for a kind of resource.
func (f form) tagged(number int, kind string, tags model.Tags) form {
	name := fmt.Sprintf("TagSpecification.%d", number)
	return f.set(name+".ResourceType", kind).tags(name+".Tag", tags)
}

// maxTags is how many tags EC2 allows on a resource.
const maxTags = 50

// tagsOf returns the tags of a recovered resource.
func (r *Receiver) tagsOf(described Resource) model.Tags {
	tags := carriedTags(described.Tags)
	if len(tags) < maxTags {
		tags[model.TagRecoveredFrom] = r.Site + "/" + described.ID
	}
	return tags
}

// call sends a request to EC2 as the root of an account. It passes the same decoder and checks as a client's request.
func call[Out any](r *Receiver, owner model.Owned, action string, f form) (*Out, error) {
	out, err := r.call(owner, action, f)
	if err != nil {
		return nil, err
	}
	return out.(*Out), nil
}

func (r *Receiver) call(owner model.Owned, action string, f form) (any, error) {
	c, err := r.Env.ActFor(r.Context, r.Tx, owner, model.Delegation{}, "operator")
	if err != nil {
		return nil, err
	}
	prepared, err := r.Env.Prepare(c, "ec2:"+action, url.Values(f))
	if err != nil {
		return nil, err
	}
	return r.Env.RunPrepared(c, prepared)
}
