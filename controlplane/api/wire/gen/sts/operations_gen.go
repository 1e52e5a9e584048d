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
