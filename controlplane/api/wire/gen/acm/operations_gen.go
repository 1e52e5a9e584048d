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
	Empty: map[string]*protocol.EmptyList{
		"ListAcmeEndpoints": {Members: "NextToken MaxResults", Lists: "AcmeEndpoints"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "AddTagsToCertificate", Request: (*AddTagsToCertificateRequest)(nil), Response: (*AddTagsToCertificateResult)(nil)},
		{Action: "RemoveTagsFromCertificate", Request: (*RemoveTagsFromCertificateRequest)(nil), Response: (*RemoveTagsFromCertificateResult)(nil)},
		{Action: "ListTagsForCertificate", Request: (*ListTagsForCertificateRequest)(nil), Response: (*ListTagsForCertificateResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*ImportCertificateRequest) Operation() (*protocol.Service, string, *ImportCertificateResponse) {
	return Service, "ImportCertificate", new(ImportCertificateResponse)
}
func (*RequestCertificateRequest) Operation() (*protocol.Service, string, *RequestCertificateResponse) {
	return Service, "RequestCertificate", new(RequestCertificateResponse)
}
func (*RenewCertificateRequest) Operation() (*protocol.Service, string, *RenewCertificateResult) {
	return Service, "RenewCertificate", new(RenewCertificateResult)
}
func (*UpdateCertificateOptionsRequest) Operation() (*protocol.Service, string, *UpdateCertificateOptionsResult) {
	return Service, "UpdateCertificateOptions", new(UpdateCertificateOptionsResult)
}
func (*DescribeCertificateRequest) Operation() (*protocol.Service, string, *DescribeCertificateResponse) {
	return Service, "DescribeCertificate", new(DescribeCertificateResponse)
}
func (*GetCertificateRequest) Operation() (*protocol.Service, string, *GetCertificateResponse) {
	return Service, "GetCertificate", new(GetCertificateResponse)
}
func (*ListCertificatesRequest) Operation() (*protocol.Service, string, *ListCertificatesResponse) {
	return Service, "ListCertificates", new(ListCertificatesResponse)
}
func (*DeleteCertificateRequest) Operation() (*protocol.Service, string, *DeleteCertificateResult) {
	return Service, "DeleteCertificate", new(DeleteCertificateResult)
}
func (*AddTagsToCertificateRequest) Operation() (*protocol.Service, string, *AddTagsToCertificateResult) {
	return Service, "AddTagsToCertificate", new(AddTagsToCertificateResult)
}
func (*RemoveTagsFromCertificateRequest) Operation() (*protocol.Service, string, *RemoveTagsFromCertificateResult) {
	return Service, "RemoveTagsFromCertificate", new(RemoveTagsFromCertificateResult)
}
func (*ListTagsForCertificateRequest) Operation() (*protocol.Service, string, *ListTagsForCertificateResponse) {
	return Service, "ListTagsForCertificate", new(ListTagsForCertificateResponse)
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
