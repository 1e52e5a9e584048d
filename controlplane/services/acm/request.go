package acm

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The states of a requested certificate, and of its names' validation.
const (
	statusPending  = "PENDING_VALIDATION"
	statusFailed   = "FAILED"
	statusTimedOut = "VALIDATION_TIMED_OUT"
	statusSuccess  = "SUCCESS"
)

const (
	defaultAlgorithm = "RSA_2048"
	// tokenLife is how long ACM remembers an idempotency token.
	tokenLife = time.Hour
	// maxName leaves room for the first label of the validation record's target.
	maxName = 220
	// maxNames is the most that ACM, and Let's Encrypt, put into one certificate.
	maxNames = 100
)

// domainName is the model's pattern, in lower case. The last label begins with a letter, which excludes IP addresses.
var domainName = lazy.Regexp(`^(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]{0,61}[a-z0-9]$`)

// requestedNames returns a request's names in lower case, without duplicates.
func requestedNames(in *acm.RequestCertificateRequest) (names []string) {
	for _, name := range slices.Concat([]string{ptr.Val(in.DomainName)}, in.SubjectAlternativeNames) {
		if name = strings.ToLower(name); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// requestKeys adds the condition keys of RequestCertificate.
func requestKeys(out wire.Resource, in *acm.RequestCertificateRequest) wire.Resource {
	options := ptr.Val(in.Options)
	return out.With("acm:DomainNames", requestedNames(in)...).
		With("acm:ValidationMethod", cmp.Or(ptr.Val(in.ValidationMethod), ptr.Val(options.ValidationMethod))).
		With("acm:KeyAlgorithm", cmp.Or(ptr.Val(in.KeyAlgorithm), defaultAlgorithm)).
		With("acm:CertificateTransparencyLogging", cmp.Or(ptr.Val(options.CertificateTransparencyLoggingPreference), "ENABLED")).
		With("acm:Export", cmp.Or(ptr.Val(options.Export), "DISABLED"))
}

func checkOptions(o acm.CertificateOptions) error {
	switch {
	case ptr.Val(o.Export) == "ENABLED":
		return invalid("Options.Export must be DISABLED, because ExportCertificate is not supported.")
	case cmp.Or(ptr.Val(o.ValidationMethod), "DNS") != "DNS":
		return invalid("Options.ValidationMethod must be DNS. Validation by %s is not supported.", *o.ValidationMethod)
	}
	return nil
}

func readRequest(in *acm.RequestCertificateRequest) (*model.CertificateRequest, error) {
	options := ptr.Val(in.Options)
	req := &model.CertificateRequest{
		Names: requestedNames(in), KeyAlgorithm: cmp.Or(ptr.Val(in.KeyAlgorithm), defaultAlgorithm), Token: ptr.Val(in.IdempotencyToken),
		Transparency: cmp.Or(ptr.Val(options.CertificateTransparencyLoggingPreference), "ENABLED"),
	}
	for _, name := range req.Names {
		if !domainName.MatchString(name) || len(name) > maxName {
			return nil, invalid("%q is not a valid domain name. Use at most %d characters, such as www.example.com or *.example.com.", name, maxName)
		}
	}
	switch method := cmp.Or(ptr.Val(in.ValidationMethod), ptr.Val(options.ValidationMethod), "EMAIL"); { // ACM's default
	case method != "DNS":
		return nil, invalid("ValidationMethod must be DNS. Validation by %s is not supported.", method)
	case len(req.Names) > maxNames:
		return nil, apierr.New("LimitExceededException", "A certificate can have at most %d names.", maxNames)
	case keyGenerators[req.KeyAlgorithm] == nil:
		return nil, invalid("KeyAlgorithm must be RSA_2048, EC_prime256v1 or EC_secp384r1.")
	}
	return req, checkOptions(options)
}

func (s *issuer) request(c *action.Call, in *acm.RequestCertificateRequest) (*acm.RequestCertificateResponse, error) {
	req, err := readRequest(in)
	if err == nil {
		err = s.available(c)
	}
	if err != nil {
		return nil, err
	}
	if req.Token != "" {
		for earlier := range store.CertificateRequestsByToken.All(c, store.Key(c.Account, c.Region, req.Token)) {
			if c.Now().Sub(earlier.Requested) < tokenLife && slices.Equal(earlier.Names, req.Names) && earlier.KeyAlgorithm == req.KeyAlgorithm {
				return &acm.RequestCertificateResponse{CertificateArn: &earlier.ID}, nil
			}
		}
	}
	if err := checkRoom(c); err != nil {
		return nil, err
	}
	x := &model.Certificate{ID: c.ARN("acm", "certificate/"+ids.UUID()), Owned: c.Owner(), Created: c.Now()}
	if x.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	req.ID, req.Owned, req.Requested, req.Due, req.Updated = x.ID, x.Owned, c.Now(), c.Now(), c.Now()
	if err := store.CertificateRequests.Put(c.Tx, req); err != nil {
		return nil, err
	}
	return &acm.RequestCertificateResponse{CertificateArn: &x.ID}, store.Certificates.Put(c.Tx, x)
}

// available returns an error if no certificate can be ordered.
func (s *issuer) available(c *action.Call) error {
	switch {
	case s.Directory == "":
		return invalid("%s Until then, use ImportCertificate.", noDirectory)
	case !c.Knows(schema.DNS):
		return store.ErrUpgrading
	}
	return nil
}

// findRequest returns a copy of the request of one of the caller's certificates.
func findRequest(c *action.Call, id string) (*model.CertificateRequest, error) {
	if _, err := find(c, id); err != nil {
		return nil, err
	}
	req := store.CertificateRequests.Get(c, id)
	if req == nil {
		return nil, invalid("Certificate %s was imported. To change it, import it again.", id)
	}
	return new(*req), nil
}

// renew starts a renewal before it is due.
func (s *issuer) renew(c *action.Call, in *acm.RenewCertificateRequest) (*acm.RenewCertificateResult, error) {
	req, err := findRequest(c, *in.CertificateArn)
	if err == nil {
		err = s.available(c)
	}
	switch {
	case err != nil:
		return nil, err
	case req.Issued.IsZero() || req.Renewing:
		return nil, inProgress(c, req)
	}
	req.Renewing, req.Due, req.Updated = true, c.Now(), c.Now()
	return nil, store.CertificateRequests.Put(c.Tx, req)
}

func updateOptions(c *action.Call, in *acm.UpdateCertificateOptionsRequest) (*acm.UpdateCertificateOptionsResult, error) {
	req, err := findRequest(c, *in.CertificateArn)
	if err == nil {
		err = checkOptions(*in.Options)
	}
	if err != nil {
		return nil, err
	}
	req.Transparency = cmp.Or(ptr.Val(in.Options.CertificateTransparencyLoggingPreference), req.Transparency)
	return nil, store.CertificateRequests.Put(c.Tx, req)
}

// inProgress is the error for a certificate that is not ready. ACM's responses have no field for the cause, so it is here.
func inProgress(r store.Reader, req *model.CertificateRequest) error {
	return apierr.New("RequestInProgressException", "%s", Explain(r, req))
}

// Explain says why a certificate has not been issued or renewed yet.
func Explain(r store.Reader, req *model.CertificateRequest) string {
	missing := unvalidated(r, req)
	switch {
	case req.Ended == statusTimedOut:
		return strings.TrimSpace("The certificate was not validated within 72 hours. Request a new certificate. " + req.Problem)
	case req.Ended != "":
		return "The request failed. " + req.Problem
	case missing != "":
		name, target := nameserver.ValidationRecord(req.Account, missing)
		return "No public hosted zone has the validation record of " + missing + ". Create the CNAME record " + name + " with the value " + target
	case req.Problem != "":
		return req.Problem + " The next attempt is at " + req.Due.UTC().Format(time.RFC3339) + "."
	}
	return "The certificate is being ordered from the CA."
}

// unvalidated returns the first of a request's names whose validation record is missing, or "".
func unvalidated(r store.Reader, req *model.CertificateRequest) string {
	for _, name := range req.Names {
		if !nameserver.HasValidationRecord(r, req.Account, name) {
			return name
		}
	}
	return ""
}

// addRequest completes the description of a requested certificate.
func addRequest(r store.Reader, out *acm.CertificateDetail, req *model.CertificateRequest) {
	out.Type, out.CertificateKeyPairOrigin, out.ImportedAt = new("AMAZON_ISSUED"), new(originRequested), nil
	out.DomainName, out.SubjectAlternativeNames, out.KeyAlgorithm = &req.Names[0], req.Names, &req.KeyAlgorithm
	out.Options = &acm.CertificateOptions{CertificateTransparencyLoggingPreference: &req.Transparency, Export: new("DISABLED")}
	if req.Issued.IsZero() {
		out.Status, out.FailureReason = new(cmp.Or(req.Ended, statusPending)), ptr.NonZero(req.Reason)
		out.DomainValidationOptions = validations(r, req, true)
		return
	}
	out.IssuedAt, out.RenewalEligibility, out.DomainValidationOptions = &req.Issued, new("ELIGIBLE"), validations(r, req, false)
	if !req.Renewing && !req.Renewed {
		return
	}
	status := statusSuccess
	switch {
	case !req.Renewing:
	case unvalidated(r, req) != "":
		status = statusPending
	case req.Reason != "":
		status = statusFailed
	default:
		status = "PENDING_AUTO_RENEWAL"
	}
	out.RenewalSummary = &acm.RenewalSummary{
		RenewalStatus: &status, RenewalStatusReason: ptr.NonZero(req.Reason), UpdatedAt: &req.Updated,
		DomainValidationOptions: validations(r, req, req.Renewing),
	}
}

// validations lists the names with their records. While an order is open, a name counts as validated if its record exists
// and the CA has not objected.
func validations(r store.Reader, req *model.CertificateRequest, open bool) (out []*acm.DomainValidation) {
	for _, domain := range req.Names {
		status := statusSuccess
		if req.Ended != "" {
			status = statusFailed
		} else if open && (req.Reason != "" || !nameserver.HasValidationRecord(r, req.Account, domain)) {
			status = statusPending
		}
		name, target := nameserver.ValidationRecord(req.Account, domain)
		out = append(out, &acm.DomainValidation{
			DomainName: &domain, ValidationDomain: &domain, ValidationMethod: new("DNS"), ValidationStatus: &status,
			ResourceRecord: &acm.ResourceRecord{Name: &name, Type: new("CNAME"), Value: &target},
		})
	}
	return out
}
