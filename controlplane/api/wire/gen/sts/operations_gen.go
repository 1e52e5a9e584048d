// Code generated from gen/models and gen/members/sts.txt; DO NOT EDIT.

package sts

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Security Token Service.
var Service = &protocol.Service{
	Name: "sts", Signs: "sts", Policy: "sts", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2011-06-15", Namespace: "https://sts.amazonaws.com/doc/2011-06-15/", Target: "", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationError",
	Sensitive: map[string][]string{},
}

// The methods Operation implement client.Request.

func (*GetCallerIdentityRequest) Operation() (*protocol.Service, string, *GetCallerIdentityResponse) {
	return Service, "GetCallerIdentity", new(GetCallerIdentityResponse)
}
func (*AssumeRoleRequest) Operation() (*protocol.Service, string, *AssumeRoleResponse) {
	return Service, "AssumeRole", new(AssumeRoleResponse)
}
func (*GetSessionTokenRequest) Operation() (*protocol.Service, string, *GetSessionTokenResponse) {
	return Service, "GetSessionToken", new(GetSessionTokenResponse)
}
func (*GetFederationTokenRequest) Operation() (*protocol.Service, string, *GetFederationTokenResponse) {
	return Service, "GetFederationToken", new(GetFederationTokenResponse)
}
func (*AssumeRoleWithWebIdentityRequest) Operation() (*protocol.Service, string, *AssumeRoleWithWebIdentityResponse) {
	return Service, "AssumeRoleWithWebIdentity", new(AssumeRoleWithWebIdentityResponse)
}
func (*DecodeAuthorizationMessageRequest) Operation() (*protocol.Service, string, *DecodeAuthorizationMessageResponse) {
	return Service, "DecodeAuthorizationMessage", new(DecodeAuthorizationMessageResponse)
}
func (*GetAccessKeyInfoRequest) Operation() (*protocol.Service, string, *GetAccessKeyInfoResponse) {
	return Service, "GetAccessKeyInfo", new(GetAccessKeyInfoResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssumeRole",
	"AssumeRoleWithSAML",
	"AssumeRoleWithWebIdentity",
	"AssumeRoot",
	"DecodeAuthorizationMessage",
	"GetAccessKeyInfo",
	"GetCallerIdentity",
	"GetDelegatedAccessToken",
	"GetFederationToken",
	"GetSessionToken",
	"GetWebIdentityToken",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"GetCallerIdentity",
	"AssumeRole",
	"GetSessionToken",
	"GetFederationToken",
	"AssumeRoleWithWebIdentity",
	"DecodeAuthorizationMessage",
	"GetAccessKeyInfo",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"GetCallerIdentity":          "",
	"AssumeRole":                 "RoleArn=xxxxxxxxxxxxxxxxxxxx&RoleSessionName=xx",
	"GetSessionToken":            "",
	"GetFederationToken":         "Name=xx",
	"AssumeRoleWithWebIdentity":  "RoleArn=xxxxxxxxxxxxxxxxxxxx&RoleSessionName=xx&WebIdentityToken=xxxx",
	"DecodeAuthorizationMessage": "EncodedMessage=x",
	"GetAccessKeyInfo":           "AccessKeyId=xxxxxxxxxxxxxxxx",
}
