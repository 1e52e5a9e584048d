// Code generated from gen/models and gen/members/sts.txt; DO NOT EDIT.

package sts

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AssumeRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 20, 2048)
		case "RoleSessionName":
			v.RoleSessionName = d.Text(k)
			d.Length(k, v.RoleSessionName, 2, 64)
		case "PolicyArns":
			v.PolicyArns = []*PolicyDescriptorType{}
			for k := range d.Items(k, "member") {
				e := new(PolicyDescriptorType)
				e.DecodeQuery(d, k)
				v.PolicyArns = append(v.PolicyArns, e)
			}
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 2147483647)
		case "DurationSeconds":
			v.DurationSeconds = d.Int(k, 32)
			d.InRange(k, v.DurationSeconds, 900, 43200)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		case "TransitiveTagKeys":
			v.TransitiveTagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TransitiveTagKeys = append(v.TransitiveTagKeys, *e)
				}
			}
			d.Count(k, len(v.TransitiveTagKeys), 0, 50)
		case "ExternalId":
			v.ExternalId = d.Text(k)
			d.Length(k, v.ExternalId, 2, 1224)
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "TokenCode":
			v.TokenCode = d.Text(k)
		case "SourceIdentity":
			v.SourceIdentity = d.Text(k)
			d.Length(k, v.SourceIdentity, 2, 64)
		case "ProvidedContexts":
			v.ProvidedContexts = []*ProvidedContext{}
			for k := range d.Items(k, "member") {
				e := new(ProvidedContext)
				e.DecodeQuery(d, k)
				v.ProvidedContexts = append(v.ProvidedContexts, e)
			}
			d.Count(k, len(v.ProvidedContexts), 1, 5)
		case "MinimumSessionTokenSize":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleArn != nil, n, "RoleArn")
	d.Require(v.RoleSessionName != nil, n, "RoleSessionName")
}

// DecodeQuery implements query.Decodable.
func (v *AssumeRoleWithWebIdentityRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleArn":
			v.RoleArn = d.Text(k)
			d.Length(k, v.RoleArn, 20, 2048)
		case "RoleSessionName":
			v.RoleSessionName = d.Text(k)
			d.Length(k, v.RoleSessionName, 2, 64)
		case "WebIdentityToken":
			v.WebIdentityToken = d.Text(k)
			d.Length(k, v.WebIdentityToken, 4, 20000)
		case "ProviderId":
			v.ProviderId = d.Text(k)
			d.Length(k, v.ProviderId, 4, 2048)
		case "PolicyArns":
			v.PolicyArns = []*PolicyDescriptorType{}
			for k := range d.Items(k, "member") {
				e := new(PolicyDescriptorType)
				e.DecodeQuery(d, k)
				v.PolicyArns = append(v.PolicyArns, e)
			}
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 2048)
		case "DurationSeconds":
			v.DurationSeconds = d.Int(k, 32)
			d.InRange(k, v.DurationSeconds, 900, 43200)
		case "MinimumSessionTokenSize":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleArn != nil, n, "RoleArn")
	d.Require(v.RoleSessionName != nil, n, "RoleSessionName")
	d.Require(v.WebIdentityToken != nil, n, "WebIdentityToken")
}

// DecodeQuery implements query.Decodable.
func (v *DecodeAuthorizationMessageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EncodedMessage":
			v.EncodedMessage = d.Text(k)
			d.Length(k, v.EncodedMessage, 1, 10240)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.EncodedMessage != nil, n, "EncodedMessage")
}

// DecodeQuery implements query.Decodable.
func (v *GetAccessKeyInfoRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccessKeyId":
			v.AccessKeyId = d.Text(k)
			d.Length(k, v.AccessKeyId, 16, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccessKeyId != nil, n, "AccessKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GetCallerIdentityRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetFederationTokenRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 2, 32)
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 2048)
		case "PolicyArns":
			v.PolicyArns = []*PolicyDescriptorType{}
			for k := range d.Items(k, "member") {
				e := new(PolicyDescriptorType)
				e.DecodeQuery(d, k)
				v.PolicyArns = append(v.PolicyArns, e)
			}
		case "DurationSeconds":
			v.DurationSeconds = d.Int(k, 32)
			d.InRange(k, v.DurationSeconds, 900, 129600)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		case "MinimumSessionTokenSize":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetSessionTokenRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DurationSeconds":
			v.DurationSeconds = d.Int(k, 32)
			d.InRange(k, v.DurationSeconds, 900, 129600)
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "TokenCode":
			v.TokenCode = d.Text(k)
			d.Length(k, v.TokenCode, 6, 6)
		case "MinimumSessionTokenSize":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PolicyDescriptorType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "arn":
			v.Arn = d.Text(k)
			d.Length(k, v.Arn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ProvidedContext) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ProviderArn":
			v.ProviderArn = d.Text(k)
			d.Length(k, v.ProviderArn, 20, 2048)
		case "ContextAssertion":
			v.ContextAssertion = d.Text(k)
			d.Length(k, v.ContextAssertion, 4, 2048)
		default:
			d.Unknown(k)
		}
	}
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
	d.Require(v.Value != nil, n, "Value")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssumeRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssumeRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AssumeRoleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssumeRoleWithWebIdentityRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssumeRoleWithWebIdentityRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DecodeAuthorizationMessageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DecodeAuthorizationMessageRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccessKeyInfoRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccessKeyInfoRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCallerIdentityRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCallerIdentityRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetFederationTokenRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetFederationTokenRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *GetFederationTokenRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSessionTokenRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSessionTokenRequest) Idempotency() (token *string, has bool) { return nil, false }
