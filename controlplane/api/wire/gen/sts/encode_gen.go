// Code generated from gen/models and gen/members/sts.txt; DO NOT EDIT.

package sts

import "github.com/micacloud/mica/controlplane/api/wire/xmlenc"

// AppendXML implements xmlenc.Appender.
func (v *AssumeRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Credentials != nil {
		b = append(b, "<Credentials>"...)
		b = v.Credentials.AppendXML(b)
		b = append(b, "</Credentials>"...)
	}
	if v.AssumedRoleUser != nil {
		b = append(b, "<AssumedRoleUser>"...)
		b = v.AssumedRoleUser.AppendXML(b)
		b = append(b, "</AssumedRoleUser>"...)
	}
	b = xmlenc.Int(b, "<PackedPolicySize>", v.PackedPolicySize)
	b = xmlenc.String(b, "<SourceIdentity>", v.SourceIdentity)
	b = xmlenc.Int(b, "<SessionTokenUtilization>", v.SessionTokenUtilization)
	b = xmlenc.Int(b, "<SessionTokenSize>", v.SessionTokenSize)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssumeRoleWithWebIdentityResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Credentials != nil {
		b = append(b, "<Credentials>"...)
		b = v.Credentials.AppendXML(b)
		b = append(b, "</Credentials>"...)
	}
	b = xmlenc.String(b, "<SubjectFromWebIdentityToken>", v.SubjectFromWebIdentityToken)
	if v.AssumedRoleUser != nil {
		b = append(b, "<AssumedRoleUser>"...)
		b = v.AssumedRoleUser.AppendXML(b)
		b = append(b, "</AssumedRoleUser>"...)
	}
	b = xmlenc.Int(b, "<PackedPolicySize>", v.PackedPolicySize)
	b = xmlenc.String(b, "<Provider>", v.Provider)
	b = xmlenc.String(b, "<Audience>", v.Audience)
	b = xmlenc.String(b, "<SourceIdentity>", v.SourceIdentity)
	b = xmlenc.Int(b, "<SessionTokenUtilization>", v.SessionTokenUtilization)
	b = xmlenc.Int(b, "<SessionTokenSize>", v.SessionTokenSize)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssumedRoleUser) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AssumedRoleId>", v.AssumedRoleId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Credentials) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AccessKeyId>", v.AccessKeyId)
	b = xmlenc.String(b, "<SecretAccessKey>", v.SecretAccessKey)
	b = xmlenc.String(b, "<SessionToken>", v.SessionToken)
	b = xmlenc.Time(b, "<Expiration>", v.Expiration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DecodeAuthorizationMessageResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DecodedMessage>", v.DecodedMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FederatedUser) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<FederatedUserId>", v.FederatedUserId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccessKeyInfoResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Account>", v.Account)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetCallerIdentityResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserId>", v.UserId)
	b = xmlenc.String(b, "<Account>", v.Account)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetFederationTokenResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Credentials != nil {
		b = append(b, "<Credentials>"...)
		b = v.Credentials.AppendXML(b)
		b = append(b, "</Credentials>"...)
	}
	if v.FederatedUser != nil {
		b = append(b, "<FederatedUser>"...)
		b = v.FederatedUser.AppendXML(b)
		b = append(b, "</FederatedUser>"...)
	}
	b = xmlenc.Int(b, "<PackedPolicySize>", v.PackedPolicySize)
	b = xmlenc.Int(b, "<SessionTokenUtilization>", v.SessionTokenUtilization)
	b = xmlenc.Int(b, "<SessionTokenSize>", v.SessionTokenSize)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSessionTokenResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Credentials != nil {
		b = append(b, "<Credentials>"...)
		b = v.Credentials.AppendXML(b)
		b = append(b, "</Credentials>"...)
	}
	b = xmlenc.Int(b, "<SessionTokenUtilization>", v.SessionTokenUtilization)
	b = xmlenc.Int(b, "<SessionTokenSize>", v.SessionTokenSize)
	return b
}
