// Code generated from gen/models and gen/members/acm.txt; DO NOT EDIT.

package acm

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *CertificateDetail) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CertificateArn != nil {
			w.Name("CertificateArn")
			w.String(*v.CertificateArn)
		}
		if v.DomainName != nil {
			w.Name("DomainName")
			w.String(*v.DomainName)
		}
		if v.SubjectAlternativeNames != nil {
			w.Name("SubjectAlternativeNames")
			w.List()
			for _, e := range v.SubjectAlternativeNames {
				w.String(e)
			}
			w.EndList()
		}
		if v.ManagedBy != nil {
			w.Name("ManagedBy")
			w.String(*v.ManagedBy)
		}
		if v.DomainValidationOptions != nil {
			w.Name("DomainValidationOptions")
			w.List()
			for _, e := range v.DomainValidationOptions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Serial != nil {
			w.Name("Serial")
			w.String(*v.Serial)
		}
		if v.Subject != nil {
			w.Name("Subject")
			w.String(*v.Subject)
		}
		if v.Issuer != nil {
			w.Name("Issuer")
			w.String(*v.Issuer)
		}
		if v.CreatedAt != nil {
			w.Name("CreatedAt")
			w.Time(*v.CreatedAt)
		}
		if v.IssuedAt != nil {
			w.Name("IssuedAt")
			w.Time(*v.IssuedAt)
		}
		if v.ImportedAt != nil {
			w.Name("ImportedAt")
			w.Time(*v.ImportedAt)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.RevokedAt != nil {
			w.Name("RevokedAt")
			w.Time(*v.RevokedAt)
		}
		if v.RevocationReason != nil {
			w.Name("RevocationReason")
			w.String(*v.RevocationReason)
		}
		if v.NotBefore != nil {
			w.Name("NotBefore")
			w.Time(*v.NotBefore)
		}
		if v.NotAfter != nil {
			w.Name("NotAfter")
			w.Time(*v.NotAfter)
		}
		if v.KeyAlgorithm != nil {
			w.Name("KeyAlgorithm")
			w.String(*v.KeyAlgorithm)
		}
		if v.SignatureAlgorithm != nil {
			w.Name("SignatureAlgorithm")
			w.String(*v.SignatureAlgorithm)
		}
		if v.InUseBy != nil {
			w.Name("InUseBy")
			w.List()
			for _, e := range v.InUseBy {
				w.String(e)
			}
			w.EndList()
		}
		if v.FailureReason != nil {
			w.Name("FailureReason")
			w.String(*v.FailureReason)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.RenewalSummary != nil {
			w.Name("RenewalSummary")
			v.RenewalSummary.AppendDocument(w)
		}
		if v.KeyUsages != nil {
			w.Name("KeyUsages")
			w.List()
			for _, e := range v.KeyUsages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExtendedKeyUsages != nil {
			w.Name("ExtendedKeyUsages")
			w.List()
			for _, e := range v.ExtendedKeyUsages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.CertificateAuthorityArn != nil {
			w.Name("CertificateAuthorityArn")
			w.String(*v.CertificateAuthorityArn)
		}
		if v.RenewalEligibility != nil {
			w.Name("RenewalEligibility")
			w.String(*v.RenewalEligibility)
		}
		if v.Options != nil {
			w.Name("Options")
			v.Options.AppendDocument(w)
		}
		if v.UpdateSummary != nil {
			w.Name("UpdateSummary")
			v.UpdateSummary.AppendDocument(w)
		}
		if v.CertificateKeyPairOrigin != nil {
			w.Name("CertificateKeyPairOrigin")
			w.String(*v.CertificateKeyPairOrigin)
		}
		if v.AcmeEndpointArn != nil {
			w.Name("AcmeEndpointArn")
			w.String(*v.AcmeEndpointArn)
		}
		if v.AcmeAccountId != nil {
			w.Name("AcmeAccountId")
			w.String(*v.AcmeAccountId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CertificateOptions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CertificateTransparencyLoggingPreference != nil {
			w.Name("CertificateTransparencyLoggingPreference")
			w.String(*v.CertificateTransparencyLoggingPreference)
		}
		if v.Export != nil {
			w.Name("Export")
			w.String(*v.Export)
		}
		if v.ValidationMethod != nil {
			w.Name("ValidationMethod")
			w.String(*v.ValidationMethod)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CertificateSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CertificateArn != nil {
			w.Name("CertificateArn")
			w.String(*v.CertificateArn)
		}
		if v.DomainName != nil {
			w.Name("DomainName")
			w.String(*v.DomainName)
		}
		if v.SubjectAlternativeNameSummaries != nil {
			w.Name("SubjectAlternativeNameSummaries")
			w.List()
			for _, e := range v.SubjectAlternativeNameSummaries {
				w.String(e)
			}
			w.EndList()
		}
		if v.HasAdditionalSubjectAlternativeNames != nil {
			w.Name("HasAdditionalSubjectAlternativeNames")
			w.Bool(*v.HasAdditionalSubjectAlternativeNames)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.KeyAlgorithm != nil {
			w.Name("KeyAlgorithm")
			w.String(*v.KeyAlgorithm)
		}
		if v.KeyUsages != nil {
			w.Name("KeyUsages")
			w.List()
			for _, e := range v.KeyUsages {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExtendedKeyUsages != nil {
			w.Name("ExtendedKeyUsages")
			w.List()
			for _, e := range v.ExtendedKeyUsages {
				w.String(e)
			}
			w.EndList()
		}
		if v.ExportOption != nil {
			w.Name("ExportOption")
			w.String(*v.ExportOption)
		}
		if v.InUse != nil {
			w.Name("InUse")
			w.Bool(*v.InUse)
		}
		if v.Exported != nil {
			w.Name("Exported")
			w.Bool(*v.Exported)
		}
		if v.RenewalEligibility != nil {
			w.Name("RenewalEligibility")
			w.String(*v.RenewalEligibility)
		}
		if v.NotBefore != nil {
			w.Name("NotBefore")
			w.Time(*v.NotBefore)
		}
		if v.NotAfter != nil {
			w.Name("NotAfter")
			w.Time(*v.NotAfter)
		}
		if v.CreatedAt != nil {
			w.Name("CreatedAt")
			w.Time(*v.CreatedAt)
		}
		if v.IssuedAt != nil {
			w.Name("IssuedAt")
			w.Time(*v.IssuedAt)
		}
		if v.ImportedAt != nil {
			w.Name("ImportedAt")
			w.Time(*v.ImportedAt)
		}
		if v.RevokedAt != nil {
			w.Name("RevokedAt")
			w.Time(*v.RevokedAt)
		}
		if v.ManagedBy != nil {
			w.Name("ManagedBy")
			w.String(*v.ManagedBy)
		}
		if v.CertificateKeyPairOrigin != nil {
			w.Name("CertificateKeyPairOrigin")
			w.String(*v.CertificateKeyPairOrigin)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeCertificateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Certificate != nil {
			w.Name("Certificate")
			v.Certificate.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DomainValidation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DomainName != nil {
			w.Name("DomainName")
			w.String(*v.DomainName)
		}
		if v.ValidationEmails != nil {
			w.Name("ValidationEmails")
			w.List()
			for _, e := range v.ValidationEmails {
				w.String(e)
			}
			w.EndList()
		}
		if v.ValidationDomain != nil {
			w.Name("ValidationDomain")
			w.String(*v.ValidationDomain)
		}
		if v.ValidationStatus != nil {
			w.Name("ValidationStatus")
			w.String(*v.ValidationStatus)
		}
		if v.ResourceRecord != nil {
			w.Name("ResourceRecord")
			v.ResourceRecord.AppendDocument(w)
		}
		if v.HttpRedirect != nil {
			w.Name("HttpRedirect")
			v.HttpRedirect.AppendDocument(w)
		}
		if v.ValidationMethod != nil {
			w.Name("ValidationMethod")
			w.String(*v.ValidationMethod)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DomainValidationMethodUpdateSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.From != nil {
			w.Name("From")
			w.String(*v.From)
		}
		if v.To != nil {
			w.Name("To")
			w.String(*v.To)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExtendedKeyUsage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.OID != nil {
			w.Name("OID")
			w.String(*v.OID)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetCertificateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Certificate != nil {
			w.Name("Certificate")
			w.String(*v.Certificate)
		}
		if v.CertificateChain != nil {
			w.Name("CertificateChain")
			w.String(*v.CertificateChain)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *HttpRedirect) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RedirectFrom != nil {
			w.Name("RedirectFrom")
			w.String(*v.RedirectFrom)
		}
		if v.RedirectTo != nil {
			w.Name("RedirectTo")
			w.String(*v.RedirectTo)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ImportCertificateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CertificateArn != nil {
			w.Name("CertificateArn")
			w.String(*v.CertificateArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *KeyUsage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCertificatesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.CertificateSummaryList != nil {
			w.Name("CertificateSummaryList")
			w.List()
			for _, e := range v.CertificateSummaryList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForCertificateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RenewalSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RenewalStatus != nil {
			w.Name("RenewalStatus")
			w.String(*v.RenewalStatus)
		}
		if v.DomainValidationOptions != nil {
			w.Name("DomainValidationOptions")
			w.List()
			for _, e := range v.DomainValidationOptions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.RenewalStatusReason != nil {
			w.Name("RenewalStatusReason")
			w.String(*v.RenewalStatusReason)
		}
		if v.UpdatedAt != nil {
			w.Name("UpdatedAt")
			w.Time(*v.UpdatedAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RequestCertificateResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CertificateArn != nil {
			w.Name("CertificateArn")
			w.String(*v.CertificateArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceRecord) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.DomainValidationMethodUpdateSummary != nil {
			w.Name("DomainValidationMethodUpdateSummary")
			v.DomainValidationMethodUpdateSummary.AppendDocument(w)
		}
		if v.RequestedAt != nil {
			w.Name("RequestedAt")
			w.Time(*v.RequestedAt)
		}
		if v.UpdatedAt != nil {
			w.Name("UpdatedAt")
			w.Time(*v.UpdatedAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AddTagsToCertificateResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteCertificateResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RemoveTagsFromCertificateResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RenewCertificateResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateCertificateOptionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
