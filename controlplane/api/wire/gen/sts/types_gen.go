// Code generated from gen/models and gen/members/sts.txt; DO NOT EDIT.

// Package sts holds the generated types of AWS Security Token Service; see package gen.
package sts

import "time"

// AssumeRoleRequest is the structure of that name in the model.
type AssumeRoleRequest struct {
	RoleArn           *string
	RoleSessionName   *string
	PolicyArns        []*PolicyDescriptorType `wire:"PolicyArns.member"`
	Policy            *string
	DurationSeconds   *int64
	Tags              []*Tag   `wire:"Tags.member"`
	TransitiveTagKeys []string `wire:"TransitiveTagKeys.member"`
	ExternalId        *string
	SerialNumber      *string
	TokenCode         *string
	SourceIdentity    *string
	ProvidedContexts  []*ProvidedContext `wire:"ProvidedContexts.member"`
}

// AssumeRoleResponse is the structure of that name in the model.
type AssumeRoleResponse struct {
	Credentials             *Credentials     `xml:"Credentials"`
	AssumedRoleUser         *AssumedRoleUser `xml:"AssumedRoleUser"`
	PackedPolicySize        *int64           `xml:"PackedPolicySize"`
	SourceIdentity          *string          `xml:"SourceIdentity"`
	SessionTokenUtilization *int64           `xml:"SessionTokenUtilization"`
	SessionTokenSize        *int64           `xml:"SessionTokenSize"`
}

// AssumeRoleWithWebIdentityRequest is the structure of that name in the model.
type AssumeRoleWithWebIdentityRequest struct {
	RoleArn          *string
	RoleSessionName  *string
	WebIdentityToken *string
	ProviderId       *string
	PolicyArns       []*PolicyDescriptorType `wire:"PolicyArns.member"`
	Policy           *string
	DurationSeconds  *int64
}

// AssumeRoleWithWebIdentityResponse is the structure of that name in the model.
type AssumeRoleWithWebIdentityResponse struct {
	Credentials                 *Credentials     `xml:"Credentials"`
	SubjectFromWebIdentityToken *string          `xml:"SubjectFromWebIdentityToken"`
	AssumedRoleUser             *AssumedRoleUser `xml:"AssumedRoleUser"`
	PackedPolicySize            *int64           `xml:"PackedPolicySize"`
	Provider                    *string          `xml:"Provider"`
	Audience                    *string          `xml:"Audience"`
	SourceIdentity              *string          `xml:"SourceIdentity"`
	SessionTokenUtilization     *int64           `xml:"SessionTokenUtilization"`
	SessionTokenSize            *int64           `xml:"SessionTokenSize"`
}

// AssumedRoleUser is the structure of that name in the model.
type AssumedRoleUser struct {
	AssumedRoleId *string `xml:"AssumedRoleId"`
	Arn           *string `xml:"Arn"`
}

// Credentials is the structure of that name in the model.
type Credentials struct {
	AccessKeyId     *string    `xml:"AccessKeyId"`
	SecretAccessKey *string    `xml:"SecretAccessKey"`
	SessionToken    *string    `xml:"SessionToken"`
	Expiration      *time.Time `xml:"Expiration"`
}

// DecodeAuthorizationMessageRequest is the structure of that name in the model.
type DecodeAuthorizationMessageRequest struct {
	EncodedMessage *string
}

// DecodeAuthorizationMessageResponse is the structure of that name in the model.
type DecodeAuthorizationMessageResponse struct {
	DecodedMessage *string `xml:"DecodedMessage"`
}

// FederatedUser is the structure of that name in the model.
type FederatedUser struct {
	FederatedUserId *string `xml:"FederatedUserId"`
	Arn             *string `xml:"Arn"`
}

// GetAccessKeyInfoRequest is the structure of that name in the model.
type GetAccessKeyInfoRequest struct {
	AccessKeyId *string
}

// GetAccessKeyInfoResponse is the structure of that name in the model.
type GetAccessKeyInfoResponse struct {
	Account *string `xml:"Account"`
}

// GetCallerIdentityRequest is the structure of that name in the model.
type GetCallerIdentityRequest struct {
}

// GetCallerIdentityResponse is the structure of that name in the model.
type GetCallerIdentityResponse struct {
	UserId  *string `xml:"UserId"`
	Account *string `xml:"Account"`
	Arn     *string `xml:"Arn"`
}

// GetFederationTokenRequest is the structure of that name in the model.
type GetFederationTokenRequest struct {
	Name            *string
	Policy          *string
	PolicyArns      []*PolicyDescriptorType `wire:"PolicyArns.member"`
	DurationSeconds *int64
	Tags            []*Tag `wire:"Tags.member"`
}

// GetFederationTokenResponse is the structure of that name in the model.
type GetFederationTokenResponse struct {
	Credentials             *Credentials   `xml:"Credentials"`
	FederatedUser           *FederatedUser `xml:"FederatedUser"`
	PackedPolicySize        *int64         `xml:"PackedPolicySize"`
	SessionTokenUtilization *int64         `xml:"SessionTokenUtilization"`
	SessionTokenSize        *int64         `xml:"SessionTokenSize"`
}

// GetSessionTokenRequest is the structure of that name in the model.
type GetSessionTokenRequest struct {
	DurationSeconds *int64
	SerialNumber    *string
	TokenCode       *string
}

// GetSessionTokenResponse is the structure of that name in the model.
type GetSessionTokenResponse struct {
	Credentials             *Credentials `xml:"Credentials"`
	SessionTokenUtilization *int64       `xml:"SessionTokenUtilization"`
	SessionTokenSize        *int64       `xml:"SessionTokenSize"`
}

// PolicyDescriptorType is the structure of that name in the model.
type PolicyDescriptorType struct {
	Arn *string `wire:"arn"`
}

// ProvidedContext is the structure of that name in the model.
type ProvidedContext struct {
	ProviderArn      *string
	ContextAssertion *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}
