// Package acm has the part of Certificate Manager that load balancers need: certificates that users import, and
// certificates that Mica orders for them from the operator's CA by ACME.
package acm

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxCertificates = 2500 // of an account in a region

// The values of CertificateKeyPairOrigin.
const (
	originImported  = "CUSTOMER_PROVIDED"
	originRequested = "AWS_MANAGED"
)

var (
	tagRule = kit.TagRule{Invalid: "InvalidTagException", TooMany: "TooManyTagsException"}
	pager   = kit.Pager{Max: 1000, Invalid: "ValidationException", BadToken: "InvalidArgsException"}
)

// With returns the service's constructor.
func With(cfg Config) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		s := &issuer{Config: cfg, log: env.Log}
		return kit.Service{
			Problems: problems,
			API:      acm.Service, Register: s.register, Taggable: taggable, TagIndex: tagIndex, Loops: []reconcile.Loop{s.loop()},
			UnsetKeys: map[string]string{"acm:CertificateAuthority": "private CAs are refused"},
		}
	}
}

func (s *issuer) register(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: "acm", Name: name, Mutates: mutates, Resource: "certificate"}
	}
	wire.Handle(r, spec("ImportCertificate", true), importCertificate)
	wire.Handle(r, spec("RequestCertificate", true), s.request)
	wire.Handle(r, spec("RenewCertificate", true), s.renew)
	wire.Handle(r, spec("UpdateCertificateOptions", true), updateOptions)
	wire.Handle(r, spec("DescribeCertificate", false), describe)
	wire.Handle(r, spec("GetCertificate", false), get)
	wire.Handle(r, spec("ListCertificates", false), list)
	wire.Handle(r, spec("DeleteCertificate", true), remove)
	wire.Handle(r, spec("RemoveTagsFromCertificate", true), removeTags)
	r.ResourcesOf("acm", resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// resources says which certificate a request is about. Creating one with tags also needs the permission to add tags.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if name == "ListCertificates" {
		return nil
	}
	out := wire.Resource{ARN: cmp.Or(kit.Member(in, "CertificateArn"), c.ARN("acm", "certificate/*"))}
	origin, tagged := originImported, false
	if req := store.CertificateRequests.Get(c, out.ARN); req != nil && req.OwnedBy(c.Account, c.Region) {
		origin = originRequested
	}
	switch in := in.(type) {
	case *acm.ImportCertificateRequest:
		tagged = len(in.Tags) > 0
	case *acm.UpdateCertificateOptionsRequest:
		out = out.With("acm:ValidationMethod", ptr.Val(ptr.Val(in.Options).ValidationMethod))
	case *acm.RequestCertificateRequest:
		out, origin, tagged = requestKeys(out, in), originRequested, len(in.Tags) > 0
	}
	out = out.With("acm:CertificateKeyPairOrigin", origin)
	if tagged {
		return []wire.Resource{out, {ARN: out.ARN, Action: "acm:AddTagsToCertificate", Keys: out.Keys}}
	}
	return []wire.Resource{out}
}

var taggable = kit.Taggable[model.Certificate]{
	Rule: tagRule, Table: store.Certificates, Find: find,
	Tags: func(row *model.Certificate) *model.Tags { return &row.Tags },
}

// find returns a copy of one of the caller's certificates.
func find(c *action.Call, id string) (*model.Certificate, error) {
	x := store.Certificates.Get(c, id)
	if x == nil || !x.OwnedBy(c.Account, c.Region) {
		return nil, apierr.New("ResourceNotFoundException", "Could not find certificate %.200s.", id)
	}
	return new(*x), nil
}

func importCertificate(c *action.Call, in *acm.ImportCertificateRequest) (_ *acm.ImportCertificateResponse, err error) {
	x := &model.Certificate{ID: c.ARN("acm", "certificate/"+ids.UUID()), Owned: c.Owner(), Created: c.Now()}
	switch {
	case in.CertificateArn != nil && len(in.Tags) > 0:
		return nil, invalid("Tagging is not permitted on re-import.")
	case in.CertificateArn != nil:
		if x, err = find(c, *in.CertificateArn); err != nil {
			return nil, err
		}
		if store.CertificateRequests.Get(c, x.ID) != nil {
			return nil, invalid("Certificate %s was requested, not imported. Import a new certificate instead.", x.ID)
		}
	default:
		if err := checkRoom(c); err != nil {
			return nil, err
		}
	}
	x.Imported = c.Now()
	if err := readPEM(x, in); err != nil {
		return nil, err
	}
	if x.Tags, err = tagRule.Add(x.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	return &acm.ImportCertificateResponse{CertificateArn: &x.ID}, store.Certificates.Put(c.Tx, x)
}

// checkRoom returns an error if the caller cannot have another certificate.
func checkRoom(c *action.Call) error {
	if store.CertificatesByOwner.Count(c, store.Key(c.Account, c.Region)) >= maxCertificates {
		return apierr.New("LimitExceededException", "The account already has %d certificates, the maximum allowed.", maxCertificates)
	}
	return nil
}

// users returns the load balancers and Client VPN endpoints that have a certificate.
func users(r store.Reader, id string) []string {
	out := []string{}
	for l := range store.ListenersByCertificate.All(r, id) {
		out = append(out, l.Balancer)
	}
	for e := range store.ClientVPNEndpointsByCertificate.All(r, id) {
		out = append(out, e.ARNOf("ec2", "client-vpn-endpoint/"+e.ID))
	}
	return slices.Compact(out)
}

func describe(c *action.Call, in *acm.DescribeCertificateRequest) (*acm.DescribeCertificateResponse, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	return &acm.DescribeCertificateResponse{Certificate: toDetail(c, x)}, nil
}

func get(c *action.Call, in *acm.GetCertificateRequest) (*acm.GetCertificateResponse, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	if req := store.CertificateRequests.Get(c, x.ID); req != nil && x.Leaf == "" {
		return nil, inProgress(c, req)
	}

	// A certificate without a chain is returned as its own chain, because Ansible fails if the field is missing.
	return &acm.GetCertificateResponse{Certificate: &x.Leaf, CertificateChain: new(cmp.Or(x.Chain, x.Leaf))}, nil
}

func list(c *action.Call, in *acm.ListCertificatesRequest) (*acm.ListCertificatesResponse, error) {
	filters, owner := ptr.Val(in.Includes), store.Key(c.Account, c.Region)
	among := func(wanted []string, s string) bool { return len(wanted) == 0 || slices.Contains(wanted, s) }
	rows, next, err := kit.Page(c, pager, in.MaxItems, in.NextToken, kit.Listing[*model.Certificate]{
		Name: "ListCertificates", Rows: store.CertificatesByOwner.All(c, owner), Key: func(x *model.Certificate) string { return x.ID },
		Match: func(x *model.Certificate) bool {
			d := toDetail(c, x)
			return among(in.CertificateStatuses, *d.Status) && among(filters.KeyTypes, *d.KeyAlgorithm) &&
				among(in.CertificateKeyPairOrigins, *d.CertificateKeyPairOrigin)
		},
	})
	out := &acm.ListCertificatesResponse{NextToken: next, CertificateSummaryList: []*acm.CertificateSummary{}}
	for _, x := range rows {
		d := toDetail(c, x)
		out.CertificateSummaryList = append(out.CertificateSummaryList, &acm.CertificateSummary{
			CertificateArn: d.CertificateArn, DomainName: d.DomainName, SubjectAlternativeNameSummaries: d.SubjectAlternativeNames, Status: d.Status, Type: d.Type, KeyAlgorithm: d.KeyAlgorithm,
			InUse: new(len(d.InUseBy) > 0), RenewalEligibility: d.RenewalEligibility, NotBefore: d.NotBefore, NotAfter: d.NotAfter, CreatedAt: d.CreatedAt, ImportedAt: d.ImportedAt,
			CertificateKeyPairOrigin: d.CertificateKeyPairOrigin, IssuedAt: d.IssuedAt,
		})
	}
	return out, err
}

func remove(c *action.Call, in *acm.DeleteCertificateRequest) (*acm.DeleteCertificateResult, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	if by := users(c, x.ID); len(by) > 0 {
		return nil, apierr.New("ResourceInUseException", "Certificate %s is in use by %s.", x.ID, by[0])
	}
	if store.CertificateRequests.Get(c, x.ID) != nil {
		if err := errors.Join(removeChallenges(c.Tx, x.ID), store.CertificateRequests.Delete(c.Tx, x.ID)); err != nil {
			return nil, err
		}
	}
	return nil, store.Certificates.Delete(c.Tx, x.ID)
}

func removeTags(c *action.Call, in *acm.RemoveTagsFromCertificateRequest) (*acm.RemoveTagsFromCertificateResult, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	x.Tags = x.Tags.Clone()
	for _, t := range in.Tags { // a tag with a value is removed only if the value matches
		if t.Value == nil || *t.Value == x.Tags[*t.Key] {
			delete(x.Tags, *t.Key)
		}
	}
	return nil, store.Certificates.Put(c.Tx, x)
}
