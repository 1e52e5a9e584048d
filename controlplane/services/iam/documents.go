package iam

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// documents caches parsed policy documents by their text. An account has only a few, and every call needs them.
type documents struct {
	mu     sync.Mutex
	parsed map[string]*policy.Policy
	size   int          // of the texts
	resets atomic.Int64 // how often the cache has been cleared
}

// cachedBytes limits the total size of the cached texts. A full cache is cleared. A parsed document is several times as
// large as its text.
const cachedBytes = 8 << 20

// read parses a stored document. It was validated when it was stored, so an error is a bug. The call must then fail
// instead of being decided by the remaining policies.
func (d *documents) read(kind policy.Kind, name, document string) (policy.Attached, error) {
	key := string(rune('0'+kind)) + document
	d.mu.Lock()
	p := d.parsed[key]
	d.mu.Unlock()
	if p == nil {
		var err error
		if p, err = policy.Parse(kind, document); err != nil {
			return policy.Attached{}, fmt.Errorf("read the stored policy %s: %w", name, err)
		}
		d.mu.Lock()
		if d.parsed == nil || d.size >= cachedBytes {
			d.parsed, d.size = map[string]*policy.Policy{}, 0
			d.resets.Add(1)
		}
		d.size += len(key)
		d.parsed[key] = p
		d.mu.Unlock()
	}
	return policy.Attached{Name: name, Policy: p}, nil
}

// managed returns the default version of a managed policy.
func (d *documents) managed(r store.Reader, account, arn string) (policy.Attached, error) {
	p := policyNamed(r, account, arn)
	if p == nil || p.Version(p.Default) == nil {
		return policy.Attached{}, fmt.Errorf("the attached policy %s does not exist", arn)
	}
	return d.read(policy.Identity, arn, p.Version(p.Default).Document)
}

// own returns the policies that are attached directly to an identity.
func (d *documents) own(r store.Reader, i *model.Identity) (out []policy.Attached, err error) {
	for _, in := range i.Inline {
		p, err := d.read(policy.Identity, fmt.Sprintf("%s of the %s %s", in.Name, i.Kind, i.Name), in.Document)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	for _, arn := range i.Attached {
		p, err := d.managed(r, i.Account, arn)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// of returns all policies that apply to an identity: its own policies, its groups' policies and its permissions
// boundary.
func (d *documents) of(r store.Reader, i *model.Identity) (*policy.Policies, error) {
	var out policy.Policies
	for _, one := range append([]*model.Identity{i}, groupsOf(r, i)...) {
		p, err := d.own(r, one)
		if err != nil {
			return nil, err
		}
		out.Identity = append(out.Identity, p...)
	}
	if i.Boundary != "" {
		p, err := d.managed(r, i.Account, i.Boundary)
		if err != nil {
			return nil, err
		}
		out.Boundary = &p
	}
	return &out, nil
}

// stored has the documents of all accounts.
var stored documents
