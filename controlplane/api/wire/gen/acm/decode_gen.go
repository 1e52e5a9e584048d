// Code generated from gen/models and gen/members/acm.txt; DO NOT EDIT.

package acm

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddTagsToCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *CertificateOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateTransparencyLoggingPreference":
			v.CertificateTransparencyLoggingPreference = d.Enum(k, valuesCertificateTransparencyLoggingPreference)
		case "Export":
			v.Export = d.Enum(k, valuesCertificateExport)
		case "ValidationMethod":
			v.ValidationMethod = d.Enum(k, valuesValidationMethod)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
}

// DecodeQuery implements query.Decodable.
func (v *DomainValidationOption) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DomainName":
			v.DomainName = d.Text(k)
			d.Length(k, v.DomainName, 1, 253)
		case "ValidationDomain":
			v.ValidationDomain = d.Text(k)
			d.Length(k, v.ValidationDomain, 1, 253)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DomainName != nil, n, "DomainName")
	d.Require(v.ValidationDomain != nil, n, "ValidationDomain")
}

// DecodeQuery implements query.Decodable.
func (v *Filters) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "extendedKeyUsage":
			d.Refuse(k)
		case "keyUsage":
			d.Refuse(k)
		case "keyTypes":
			v.KeyTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesKeyAlgorithm); e != nil {
					v.KeyTypes = append(v.KeyTypes, *e)
				}
			}
		case "exportOption":
			d.Refuse(k)
		case "managedBy":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
}

// DecodeQuery implements query.Decodable.
func (v *ImportCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		case "Certificate":
			v.Certificate = d.Bytes(k)
		case "PrivateKey":
			v.PrivateKey = d.Bytes(k)
		case "CertificateChain":
			v.CertificateChain = d.Bytes(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Certificate != nil, n, "Certificate")
	d.Require(v.PrivateKey != nil, n, "PrivateKey")
}

// DecodeQuery implements query.Decodable.
func (v *ListCertificatesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateStatuses":
			v.CertificateStatuses = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCertificateStatus); e != nil {
					v.CertificateStatuses = append(v.CertificateStatuses, *e)
				}
			}
		case "CertificateKeyPairOrigins":
			v.CertificateKeyPairOrigins = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCertificateKeyPairOrigin); e != nil {
					v.CertificateKeyPairOrigins = append(v.CertificateKeyPairOrigins, *e)
				}
			}
			d.Count(k, len(v.CertificateKeyPairOrigins), 1, 3)
		case "Includes":
			if e := new(Filters); d.Given(e, k) {
				v.Includes = e
			}
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 10000)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		case "SortBy":
			d.Refuse(k)
		case "SortOrder":
			v.SortOrder = d.Enum(k, valuesSortOrder)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTagsFromCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *RenewCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
}

// DecodeQuery implements query.Decodable.
func (v *RequestCertificateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DomainName":
			v.DomainName = d.Text(k)
			d.Length(k, v.DomainName, 1, 253)
		case "ValidationMethod":
			v.ValidationMethod = d.Enum(k, valuesValidationMethod)
		case "SubjectAlternativeNames":
			v.SubjectAlternativeNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SubjectAlternativeNames = append(v.SubjectAlternativeNames, *e)
				}
			}
			d.Count(k, len(v.SubjectAlternativeNames), 1, 100)
		case "IdempotencyToken":
			v.IdempotencyToken = d.Text(k)
			d.Length(k, v.IdempotencyToken, 1, 32)
		case "DomainValidationOptions":
			v.DomainValidationOptions = []*DomainValidationOption{}
			for k := range d.Items(k, "member") {
				e := new(DomainValidationOption)
				e.DecodeQuery(d, k)
				v.DomainValidationOptions = append(v.DomainValidationOptions, e)
			}
			d.Count(k, len(v.DomainValidationOptions), 1, 100)
		case "Options":
			if e := new(CertificateOptions); d.Given(e, k) {
				v.Options = e
			}
		case "CertificateAuthorityArn":
			d.Refuse(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 1, 50)
		case "KeyAlgorithm":
			v.KeyAlgorithm = d.Enum(k, valuesKeyAlgorithm)
		case "ManagedBy":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DomainName != nil, n, "DomainName")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateCertificateOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CertificateArn":
			v.CertificateArn = d.Text(k)
			d.Length(k, v.CertificateArn, 20, 2048)
		case "Options":
			if e := new(CertificateOptions); d.Given(e, k) {
				v.Options = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CertificateArn != nil, n, "CertificateArn")
	d.Require(v.Options != nil, n, "Options")
}

var valuesCertificateExport = []string{"ENABLED", "DISABLED"}

var valuesCertificateKeyPairOrigin = []string{"AWS_MANAGED", "ACME", "CUSTOMER_PROVIDED"}

var valuesCertificateStatus = []string{"PENDING_VALIDATION", "ISSUED", "INACTIVE", "EXPIRED", "VALIDATION_TIMED_OUT", "REVOKED", "FAILED"}

var valuesCertificateTransparencyLoggingPreference = []string{"ENABLED", "DISABLED"}

var valuesKeyAlgorithm = []string{"RSA_1024", "RSA_2048", "RSA_3072", "RSA_4096", "EC_prime256v1", "EC_secp384r1", "EC_secp521r1"}

var valuesSortOrder = []string{"ASCENDING", "DESCENDING"}

var valuesValidationMethod = []string{"EMAIL", "DNS", "HTTP"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddTagsToCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddTagsToCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AddTagsToCertificateRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ImportCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ImportCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *ImportCertificateRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCertificatesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCertificatesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTagsFromCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTagsFromCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *RemoveTagsFromCertificateRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RenewCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RenewCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RequestCertificateRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RequestCertificateRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *RequestCertificateRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateCertificateOptionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateCertificateOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }
