// Package acm has the part of Certificate Manager that load balancers need: certificates that users import.
package acm

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

const (
	maxCertificates = 2500 // of an account in a region
	maxTags         = 50
)

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{API: acm.Service, Register: register}
}

func register(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: "acm", Name: name, Mutates: mutates, Resource: "certificate"}
	}
	wire.Handle(r, spec("ImportCertificate", true), importCertificate)
	wire.Handle(r, spec("DescribeCertificate", false), describe)
	wire.Handle(r, spec("GetCertificate", false), get)
	wire.Handle(r, spec("ListCertificates", false), list)
	wire.Handle(r, spec("DeleteCertificate", true), remove)
	wire.Handle(r, spec("AddTagsToCertificate", true), addTags)
	wire.Handle(r, spec("RemoveTagsFromCertificate", true), removeTags)
	wire.Handle(r, spec("ListTagsForCertificate", false), listTags)
	r.ResourcesOf("acm", resources)
}

func arn(c *action.Call, id string) string {
	return c.ARN("acm", "certificate/"+id)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// resources says which certificate a request is about.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if name == "ListCertificates" {
		return nil
	}
	request := reflect.ValueOf(in).Elem()
	out := wire.Resource{ARN: cmp.Or(ptr.Val(request.FieldByName("CertificateArn").Interface().(*string)), arn(c, "*")), Keys: map[string][]string{}}
	if x, err := find(c, out.ARN); err == nil {
		for key, value := range x.Tags {
			out.Keys["aws:ResourceTag/"+key] = []string{value}
		}
	}
	if tags := request.FieldByName("Tags"); tags.IsValid() {
		for _, t := range tags.Interface().([]*acm.Tag) {
			out.Keys["aws:TagKeys"] = append(out.Keys["aws:TagKeys"], ptr.Val(t.Key))
			out.Keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
		}
	}
	return []wire.Resource{out}
}

// find returns a copy of a certificate of the caller's.
func find(c *action.Call, id string) (*model.Certificate, error) {
	x := store.Certificates.Get(c, id)
	if x == nil || !x.OwnedBy(c.Account, c.Region) {
		return nil, apierr.New("ResourceNotFoundException", "Could not find certificate %.200s.", id)
	}
	next := *x
	next.Tags = model.Tags{}
	maps.Copy(next.Tags, x.Tags)
	return &next, nil
}

func importCertificate(c *action.Call, in *acm.ImportCertificateRequest) (_ *acm.ImportCertificateResponse, err error) {
	x := &model.Certificate{ID: arn(c, ids.UUID()), Owned: c.Owner(), Created: c.Now(), Tags: model.Tags{}}
	switch {
	case in.CertificateArn != nil && len(in.Tags) > 0:
		return nil, invalid("Tagging is not permitted on re-import.")
	case in.CertificateArn != nil:
		if x, err = find(c, *in.CertificateArn); err != nil {
			return nil, err
		}
	case store.Certificates.Count(c, "owner", store.Key(c.Account, c.Region)) >= maxCertificates:
		return nil, apierr.New("LimitExceededException", "The account has %d certificates, which is the most that it may have.", maxCertificates)
	}
	x.Imported = c.Now()
	if err := cmp.Or(readPEM(x, in), tag(x, in.Tags)); err != nil {
		return nil, err
	}
	return &acm.ImportCertificateResponse{CertificateArn: &x.ID}, store.Certificates.Put(c.Tx, x)
}

// users returns the load balancers that have a certificate.
func users(r store.Reader, id string) []string {
	out := []string{}
	for l := range store.Listeners.By(r, "certificate", id) {
		out = append(out, l.Balancer)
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
	out := &acm.GetCertificateResponse{Certificate: &x.Leaf}
	if x.Chain != "" {
		out.CertificateChain = &x.Chain
	}
	return out, nil
}

func list(c *action.Call, in *acm.ListCertificatesRequest) (*acm.ListCertificatesResponse, error) {
	filters, owner := ptr.Val(in.Includes), store.Key(c.Account, c.Region)
	if len(filters.KeyUsage)+len(filters.ExtendedKeyUsage) > 0 || in.SortBy != nil {
		return nil, invalid("Certificates cannot be sorted, or filtered by key usage.")
	}
	p, err := wire.PageLimits{Min: 1, Max: 1000}.Page("ListCertificates/"+owner, 0, in.MaxItems, in.NextToken)
	if err != nil {
		return nil, err
	}
	among := func(wanted []string, s string) bool { return len(wanted) == 0 || slices.Contains(wanted, s) }
	rows, next := wire.Take(p, store.Certificates.By(c, "owner", owner), func(x *model.Certificate) string { return x.ID }, func(x *model.Certificate) bool {
		d := toDetail(c, x)
		return among(in.CertificateStatuses, *d.Status) && among(filters.KeyTypes, *d.KeyAlgorithm)
	})
	out := &acm.ListCertificatesResponse{NextToken: next, CertificateSummaryList: []*acm.CertificateSummary{}}
	for _, x := range rows {
		d := toDetail(c, x)
		out.CertificateSummaryList = append(out.CertificateSummaryList, &acm.CertificateSummary{
			CertificateArn: d.CertificateArn, DomainName: d.DomainName, SubjectAlternativeNameSummaries: d.SubjectAlternativeNames, Status: d.Status, Type: d.Type, KeyAlgorithm: d.KeyAlgorithm,
			InUse: new(len(d.InUseBy) > 0), RenewalEligibility: d.RenewalEligibility, NotBefore: d.NotBefore, NotAfter: d.NotAfter, CreatedAt: d.CreatedAt, ImportedAt: d.ImportedAt,
		})
	}
	return out, nil
}

func remove(c *action.Call, in *acm.DeleteCertificateRequest) (*acm.DeleteCertificateResult, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	if by := users(c, x.ID); len(by) > 0 {
		return nil, apierr.New("ResourceInUseException", "Certificate %s is in use by %s.", x.ID, by[0])
	}
	return nil, store.Certificates.Delete(c.Tx, x.ID)
}

func tag(x *model.Certificate, tags []*acm.Tag) error {
	for _, t := range tags {
		if n := utf8.RuneCountInString(*t.Key); n == 0 || n > 128 || utf8.RuneCountInString(ptr.Val(t.Value)) > 256 || strings.HasPrefix(strings.ToLower(*t.Key), "aws:") {
			return apierr.New("InvalidTagException", "A tag has a key of 1 to 128 characters that does not begin with aws:, and a value of up to 256.")
		}
		x.Tags[*t.Key] = ptr.Val(t.Value)
	}
	if len(x.Tags) > maxTags {
		return apierr.New("TooManyTagsException", "A certificate may have at most %d tags.", maxTags)
	}
	return nil
}

func addTags(c *action.Call, in *acm.AddTagsToCertificateRequest) (*acm.AddTagsToCertificateResult, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	if err := tag(x, in.Tags); err != nil {
		return nil, err
	}
	return nil, store.Certificates.Put(c.Tx, x)
}

func removeTags(c *action.Call, in *acm.RemoveTagsFromCertificateRequest) (*acm.RemoveTagsFromCertificateResult, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	for _, t := range in.Tags {
		if t.Value == nil || *t.Value == x.Tags[*t.Key] {
			delete(x.Tags, *t.Key)
		}
	}
	return nil, store.Certificates.Put(c.Tx, x)
}

func listTags(c *action.Call, in *acm.ListTagsForCertificateRequest) (*acm.ListTagsForCertificateResponse, error) {
	x, err := find(c, *in.CertificateArn)
	if err != nil {
		return nil, err
	}
	out := &acm.ListTagsForCertificateResponse{Tags: []*acm.Tag{}}
	for _, key := range slices.Sorted(maps.Keys(x.Tags)) {
		out.Tags = append(out.Tags, &acm.Tag{Key: &key, Value: new(x.Tags[key])})
	}
	return out, nil
}
