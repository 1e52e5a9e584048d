package site

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/sitecopy"
	"github.com/micacloud/mica/proto/agentpb"
)

// This file has the leader's view of what is on hosts' disks: stores of copies, and the repositories from which copies are sent.

// ask sends one operation to a host. call names the repository, and is empty for an operation on a store.
func (s *Service) ask(ctx context.Context, host string, call *agentpb.RepositoryCall, in sitecopy.Request, blob []byte) (sitecopy.Reply, []byte, error) {
	var out sitecopy.Reply
	h := store.Hosts.Get(s.DB.Stale(), host)
	if h == nil {
		return out, nil, fmt.Errorf("the host %s was removed; `mica site set SITE --host HOST` chooses another", host)
	}
	request, err := json.Marshal(in)
	if err != nil {
		return out, nil, err
	}

	call.Operation = &agentpb.RepositoryCall_Site_{Site: &agentpb.RepositoryCall_Site{Request: request, Blob: blob}}
	reply, err := s.Hosts.Command(ctx, host, &agentpb.Command{Kind: &agentpb.Command_RepositoryCall{RepositoryCall: call}})
	if err != nil {
		return out, nil, fmt.Errorf("host %s: %w", h.Name, err)
	}

	var result agentpb.RepositoryResult
	if err := proto.Unmarshal(reply.Data, &result); err != nil {
		return out, nil, err
	}
	if err := json.Unmarshal(result.SiteReply, &out); err != nil {
		return out, nil, fmt.Errorf("host %s needs an upgrade for copies between sites", h.Name)
	}
	if out.Failure != nil {
		return out, nil, out.Failure
	}
	return out, result.Sealed, nil
}

// hostStore is a store of copies on a host. It is a sitecopy.Source and a sitecopy.Target.
type hostStore struct {
	s    *Service
	host string
	// base names the store, and has its quota.
	base sitecopy.Request
}

// storeOf returns a site's store. The quota does not apply to what this cloud puts there itself.
func (s *Service) storeOf(site *model.Site) hostStore {
	return hostStore{s: s, host: site.Host, base: sitecopy.Request{Site: site.Name}}
}

// limited returns the store with a quota.
func (h hostStore) limited(quota int64) hostStore {
	h.base.Quota = quota
	return h
}

func (h hostStore) do(ctx context.Context, op sitecopy.Op, in sitecopy.Request, blob []byte) (sitecopy.Reply, []byte, error) {
	in.Op, in.Site, in.Dir, in.Portable, in.Quota = op, h.base.Site, h.base.Dir, h.base.Portable, h.base.Quota
	return h.s.ask(ctx, h.host, &agentpb.RepositoryCall{}, in, blob)
}

// call is do for the operations without blobs.
func (h hostStore) call(ctx context.Context, op sitecopy.Op, in sitecopy.Request) (sitecopy.Reply, error) {
	out, _, err := h.do(ctx, op, in, nil)
	return out, err
}

// Get implements sitecopy.Source.
func (h hostStore) Get(ctx context.Context, ref sitecopy.Ref) ([]byte, error) {
	_, blob, err := h.do(ctx, sitecopy.OpGet, sitecopy.Request{Ref: sitecopy.Ref{Digest: ref.Digest}}, nil)
	return blob, err
}

// Put implements sitecopy.Target.
func (h hostStore) Put(ctx context.Context, blob []byte) error {
	_, _, err := h.do(ctx, sitecopy.OpPut, sitecopy.Request{}, blob)
	return err
}

// Missing implements sitecopy.Target.
func (h hostStore) Missing(ctx context.Context, root sitecopy.Digest) (sitecopy.Missing, error) {
	out, err := h.call(ctx, sitecopy.OpMissing, sitecopy.Request{Ref: sitecopy.Ref{Digest: root}})
	return out.Missing, err
}

// Commit records a complete copy, with this cloud's time.
func (h hostStore) Commit(ctx context.Context, root sitecopy.Digest, kind sitecopy.Kind) error {
	now := h.s.DB.Stale().Now().UTC().Truncate(time.Millisecond)
	_, err := h.call(ctx, sitecopy.OpCommit, sitecopy.Request{Copy: sitecopy.Copy{Root: root, Kind: kind, Received: now}})
	return err
}

// destination receives and records a copy. It is a hostStore or a link.Client.
type destination interface {
	sitecopy.Target
	Commit(ctx context.Context, root sitecopy.Digest, kind sitecopy.Kind) error
}

// deliver sends what a destination lacks of a copy, and commits it. The site's progress shows the transfer.
func (s *Service) deliver(ctx context.Context, site string, from sitecopy.Source, to destination, root sitecopy.Digest, kind sitecopy.Kind) error {
	report, end := s.beginProgress(site)
	defer end()
	if err := sitecopy.Transfer(ctx, from, to, root, report); err != nil {
		return err
	}
	return to.Commit(ctx, root, kind)
}

func canKeepCopies(h *model.Host) bool {
	return h.Up && slices.Contains(h.Features, model.FeatureSites)
}

// chooseHost returns the named host, or else the host with the most free space.
func chooseHost(r store.Reader, name string) (*model.Host, error) {
	if name != "" {
		h, err := lifecycle.FindHost(r, name)
		if err == nil && !canKeepCopies(h) {
			return nil, conflict("the host %s is down, simulated or not upgraded", h.Name)
		}
		return h, err
	}

	var best *model.Host
	for h := range store.Hosts.List(r) {
		if canKeepCopies(h) && !h.Retiring && (best == nil || h.FreeMiB > best.FreeMiB) {
			best = h
		}
	}
	if best == nil {
		return nil, conflict("no host that can keep copies is up; simulated hosts cannot keep them")
	}
	return best, nil
}

// hostRepository is a snapshot repository, and the host that reads it.
type hostRepository struct{ host, id string }

// readerOf returns a repository with a host that has it. It is always the same host if possible, because that host
// remembers the digests of the files.
func readerOf(r store.Reader, id string) (hostRepository, error) {
	for h := range store.Hosts.List(r) {
		if canKeepCopies(h) && h.Mounts(id) {
			return hostRepository{host: h.ID, id: id}, nil
		}
	}
	return hostRepository{}, fmt.Errorf("no upgraded host that has the repository %s is up", id)
}

func (s *Service) askRepository(ctx context.Context, r hostRepository, in sitecopy.Request) (sitecopy.Reply, []byte, error) {
	return s.ask(ctx, r.host, &agentpb.RepositoryCall{Id: r.id}, in, nil)
}

// parcel is a copy that is ready to be sent. It is a sitecopy.Source, and gives out only its own files.
type parcel struct {
	s    *Service
	root sitecopy.Root
	// digest is that of the root, once the parcel is sealed.
	digest sitecopy.Digest

	own     map[sitecopy.Digest][]byte         // the root and the description
	indexes map[sitecopy.Digest]hostRepository // where each index is
	groups  map[string]hostRepository          // where the files of each group are
	damaged []string                           // the files that were left out
}

func (s *Service) newParcel(made time.Time) *parcel {
	return &parcel{
		s: s, root: sitecopy.Root{Made: made.UTC()},
		own: map[sitecopy.Digest][]byte{}, indexes: map[sitecopy.Digest]hostRepository{}, groups: map[string]hostRepository{},
	}
}

// add lists some files of a repository.
func (p *parcel) add(ctx context.Context, r hostRepository, in sitecopy.Request) error {
	out, _, err := p.s.askRepository(ctx, r, in)
	if err != nil {
		return err
	}
	for _, g := range out.Groups {
		p.root.Groups = append(p.root.Groups, g)
		p.indexes[g.Index.Digest], p.groups[g.Path] = r, r
	}
	p.damaged = append(p.damaged, out.Damaged...)
	return nil
}

// seal adds the encrypted description, which completes the parcel.
func (p *parcel) seal(description []byte) error {
	p.root.Description = sitecopy.RefTo(description)
	root, err := p.root.Encode()
	if err != nil {
		return err
	}
	if len(root) > sitecopy.MaxBlob || len(description) > sitecopy.MaxBlob {
		return fmt.Errorf("the copy has too many snapshots or instances: its list or its description exceeds %d MiB", sitecopy.MaxBlob>>20)
	}

	p.digest = sitecopy.Sum(root)
	p.own[p.digest], p.own[p.root.Description.Digest] = root, description
	return nil
}

// Get implements sitecopy.Source.
func (p *parcel) Get(ctx context.Context, ref sitecopy.Ref) ([]byte, error) {
	if blob, is := p.own[ref.Digest]; is {
		return blob, nil
	}

	r, known := p.indexes[ref.Digest]
	if ref.Path != "" {
		group, _ := sitecopy.GroupOf(ref.Path)
		r, known = p.groups[group]
	}
	if !known {
		return nil, sitecopy.ErrNotFound
	}
	_, blob, err := p.s.askRepository(ctx, r, sitecopy.Request{Op: sitecopy.OpRead, Ref: ref})
	return blob, err
}
