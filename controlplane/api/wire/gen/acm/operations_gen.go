// Code generated from gen/models and gen/members/acm.txt; DO NOT EDIT.

package acm

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Certificate Manager.
var Service = &protocol.Service{
	Name: "acm", Signs: "acm", Policy: "acm", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2015-12-08", Namespace: "", Target: "CertificateManager", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	StoresOnly: map[string]string{
		"UpdateCertificateOptions": "the CA decides about certificate transparency",
	},
	Sensitive: map[string][]string{},
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddTagsToCertificate",
	"CreateAcmeDomainValidation",
	"CreateAcmeEndpoint",
	"CreateAcmeExternalAccountBinding",
	"DeleteAcmeDomainValidation",
	"DeleteAcmeEndpoint",
	"DeleteAcmeExternalAccountBinding",
	"DeleteCertificate",
	"DescribeAcmeAccount",
	"DescribeAcmeDomainValidation",
	"DescribeAcmeEndpoint",
	"DescribeAcmeExternalAccountBinding",
	"DescribeCertificate",
	"ExportCertificate",
	"GetAccountConfiguration",
	"GetAcmeExternalAccountBindingCredentials",
	"GetCertificate",
	"ImportCertificate",
	"ListAcmeAccounts",
	"ListAcmeDomainValidations",
	"ListAcmeEndpoints",
	"ListAcmeExternalAccountBindings",
	"ListCertificateDomainValidations",
	"ListCertificates",
	"ListTagsForCertificate",
	"ListTagsForResource",
	"PutAccountConfiguration",
	"RemoveTagsFromCertificate",
	"RenewCertificate",
	"RequestCertificate",
	"ResendValidationEmail",
	"RevokeAcmeAccount",
	"RevokeAcmeExternalAccountBinding",
	"RevokeCertificate",
	"SearchCertificates",
	"TagResource",
	"UntagResource",
	"UpdateAcmeDomainValidation",
	"UpdateAcmeEndpoint",
	"UpdateCertificateOptions",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"ImportCertificate",
	"RequestCertificate",
	"RenewCertificate",
	"UpdateCertificateOptions",
	"DescribeCertificate",
	"GetCertificate",
	"ListCertificates",
	"DeleteCertificate",
	"AddTagsToCertificate",
	"RemoveTagsFromCertificate",
	"ListTagsForCertificate",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"ImportCertificate":         "{\"Certificate\":\"eA==\",\"PrivateKey\":\"eA==\"}",
	"RequestCertificate":        "{\"DomainName\":\"x\"}",
	"RenewCertificate":          "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"UpdateCertificateOptions":  "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"Options\":{}}",
	"DescribeCertificate":       "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"GetCertificate":            "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"ListCertificates":          "{}",
	"DeleteCertificate":         "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"AddTagsToCertificate":      "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"Tags\":[{\"Key\":\"x\"}]}",
	"RemoveTagsFromCertificate": "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"Tags\":[{\"Key\":\"x\"}]}",
	"ListTagsForCertificate":    "{\"CertificateArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
}
