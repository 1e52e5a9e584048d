// Code generated from gen/models and gen/members/acm.txt; DO NOT EDIT.

// Package acm holds the generated types of AWS Certificate Manager; see package gen.
package acm

import "time"

// AddTagsToCertificateRequest is the structure of that name in the model.
type AddTagsToCertificateRequest struct {
	CertificateArn *string
	Tags           []*Tag
}

// CertificateDetail is the structure of that name in the model.
type CertificateDetail struct {
	CertificateArn           *string
	DomainName               *string
	SubjectAlternativeNames  []string
	ManagedBy                *string
	DomainValidationOptions  []*DomainValidation
	Serial                   *string
	Subject                  *string
	Issuer                   *string
	CreatedAt                *time.Time
	IssuedAt                 *time.Time
	ImportedAt               *time.Time
	Status                   *string
	RevokedAt                *time.Time
	RevocationReason         *string
	NotBefore                *time.Time
	NotAfter                 *time.Time
	KeyAlgorithm             *string
	SignatureAlgorithm       *string
	InUseBy                  []string
	FailureReason            *string
	Type                     *string
	RenewalSummary           *RenewalSummary
	KeyUsages                []*KeyUsage
	ExtendedKeyUsages        []*ExtendedKeyUsage
	CertificateAuthorityArn  *string
	RenewalEligibility       *string
	Options                  *CertificateOptions
	UpdateSummary            *UpdateSummary
	CertificateKeyPairOrigin *string
	AcmeEndpointArn          *string
	AcmeAccountId            *string
}

// CertificateOptions is the structure of that name in the model.
type CertificateOptions struct {
	CertificateTransparencyLoggingPreference *string
	Export                                   *string
	ValidationMethod                         *string
}

// CertificateSummary is the structure of that name in the model.
type CertificateSummary struct {
	CertificateArn                       *string
	DomainName                           *string
	SubjectAlternativeNameSummaries      []string
	HasAdditionalSubjectAlternativeNames *bool
	Status                               *string
	Type                                 *string
	KeyAlgorithm                         *string
	KeyUsages                            []string
	ExtendedKeyUsages                    []string
	ExportOption                         *string
	InUse                                *bool
	Exported                             *bool
	RenewalEligibility                   *string
	NotBefore                            *time.Time
	NotAfter                             *time.Time
	CreatedAt                            *time.Time
	IssuedAt                             *time.Time
	ImportedAt                           *time.Time
	RevokedAt                            *time.Time
	ManagedBy                            *string
	CertificateKeyPairOrigin             *string
}

// DeleteCertificateRequest is the structure of that name in the model.
type DeleteCertificateRequest struct {
	CertificateArn *string
}

// DescribeCertificateRequest is the structure of that name in the model.
type DescribeCertificateRequest struct {
	CertificateArn *string
}

// DescribeCertificateResponse is the structure of that name in the model.
type DescribeCertificateResponse struct {
	Certificate *CertificateDetail
}

// DomainValidation is the structure of that name in the model.
type DomainValidation struct {
	DomainName       *string
	ValidationEmails []string
	ValidationDomain *string
	ValidationStatus *string
	ResourceRecord   *ResourceRecord
	HttpRedirect     *HttpRedirect
	ValidationMethod *string
}

// DomainValidationMethodUpdateSummary is the structure of that name in the model.
type DomainValidationMethodUpdateSummary struct {
	From *string
	To   *string
}

// DomainValidationOption is the structure of that name in the model.
type DomainValidationOption struct {
	DomainName       *string
	ValidationDomain *string
}

// ExtendedKeyUsage is the structure of that name in the model.
type ExtendedKeyUsage struct {
	Name *string
	OID  *string
}

// Filters is the structure of that name in the model.
type Filters struct {
	KeyTypes []string `wire:"keyTypes"`
}

// GetCertificateRequest is the structure of that name in the model.
type GetCertificateRequest struct {
	CertificateArn *string
}

// GetCertificateResponse is the structure of that name in the model.
type GetCertificateResponse struct {
	Certificate      *string
	CertificateChain *string
}

// HttpRedirect is the structure of that name in the model.
type HttpRedirect struct {
	RedirectFrom *string
	RedirectTo   *string
}

// ImportCertificateRequest is the structure of that name in the model.
type ImportCertificateRequest struct {
	CertificateArn   *string
	Certificate      []byte
	PrivateKey       []byte
	CertificateChain []byte
	Tags             []*Tag
}

// ImportCertificateResponse is the structure of that name in the model.
type ImportCertificateResponse struct {
	CertificateArn *string
}

// KeyUsage is the structure of that name in the model.
type KeyUsage struct {
	Name *string
}

// ListCertificatesRequest is the structure of that name in the model.
type ListCertificatesRequest struct {
	CertificateStatuses       []string
	CertificateKeyPairOrigins []string
	Includes                  *Filters
	NextToken                 *string
	MaxItems                  *int64
	SortOrder                 *string
}

// ListCertificatesResponse is the structure of that name in the model.
type ListCertificatesResponse struct {
	NextToken              *string
	CertificateSummaryList []*CertificateSummary
}

// ListTagsForCertificateRequest is the structure of that name in the model.
type ListTagsForCertificateRequest struct {
	CertificateArn *string
}

// ListTagsForCertificateResponse is the structure of that name in the model.
type ListTagsForCertificateResponse struct {
	Tags []*Tag
}

// RemoveTagsFromCertificateRequest is the structure of that name in the model.
type RemoveTagsFromCertificateRequest struct {
	CertificateArn *string
	Tags           []*Tag
}

// RenewCertificateRequest is the structure of that name in the model.
type RenewCertificateRequest struct {
	CertificateArn *string
}

// RenewalSummary is the structure of that name in the model.
type RenewalSummary struct {
	RenewalStatus           *string
	DomainValidationOptions []*DomainValidation
	RenewalStatusReason     *string
	UpdatedAt               *time.Time
}

// RequestCertificateRequest is the structure of that name in the model.
type RequestCertificateRequest struct {
	DomainName              *string
	ValidationMethod        *string
	SubjectAlternativeNames []string
	IdempotencyToken        *string
	DomainValidationOptions []*DomainValidationOption
	Options                 *CertificateOptions
	Tags                    []*Tag
	KeyAlgorithm            *string
}

// RequestCertificateResponse is the structure of that name in the model.
type RequestCertificateResponse struct {
	CertificateArn *string
}

// ResourceRecord is the structure of that name in the model.
type ResourceRecord struct {
	Name  *string
	Type  *string
	Value *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// UpdateCertificateOptionsRequest is the structure of that name in the model.
type UpdateCertificateOptionsRequest struct {
	CertificateArn *string
	Options        *CertificateOptions
}

// UpdateSummary is the structure of that name in the model.
type UpdateSummary struct {
	Status                              *string
	Type                                *string
	DomainValidationMethodUpdateSummary *DomainValidationMethodUpdateSummary
	RequestedAt                         *time.Time
	UpdatedAt                           *time.Time
}

// AddTagsToCertificateResult is the answer to AddTagsToCertificate, which says no more than that it succeeded.
type AddTagsToCertificateResult struct{}

// DeleteCertificateResult is the answer to DeleteCertificate, which says no more than that it succeeded.
type DeleteCertificateResult struct{}

// RemoveTagsFromCertificateResult is the answer to RemoveTagsFromCertificate, which says no more than that it succeeded.
type RemoveTagsFromCertificateResult struct{}

// RenewCertificateResult is the answer to RenewCertificate, which says no more than that it succeeded.
type RenewCertificateResult struct{}

// UpdateCertificateOptionsResult is the answer to UpdateCertificateOptions, which says no more than that it succeeded.
type UpdateCertificateOptionsResult struct{}
