// Code generated from gen/models and gen/members/sts.txt; DO NOT EDIT.

package sts_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, sts.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, sts.Service, table) }

var table = wiretest.Table{
	"GetCallerIdentity": func() (query.Decodable, protocol.Output) {
		return new(sts.GetCallerIdentityRequest), new(sts.GetCallerIdentityResponse)
	},
	"AssumeRole": func() (query.Decodable, protocol.Output) {
		return new(sts.AssumeRoleRequest), new(sts.AssumeRoleResponse)
	},
	"GetSessionToken": func() (query.Decodable, protocol.Output) {
		return new(sts.GetSessionTokenRequest), new(sts.GetSessionTokenResponse)
	},
	"GetFederationToken": func() (query.Decodable, protocol.Output) {
		return new(sts.GetFederationTokenRequest), new(sts.GetFederationTokenResponse)
	},
	"AssumeRoleWithWebIdentity": func() (query.Decodable, protocol.Output) {
		return new(sts.AssumeRoleWithWebIdentityRequest), new(sts.AssumeRoleWithWebIdentityResponse)
	},
	"DecodeAuthorizationMessage": func() (query.Decodable, protocol.Output) {
		return new(sts.DecodeAuthorizationMessageRequest), new(sts.DecodeAuthorizationMessageResponse)
	},
	"GetAccessKeyInfo": func() (query.Decodable, protocol.Output) {
		return new(sts.GetAccessKeyInfoRequest), new(sts.GetAccessKeyInfoResponse)
	},
}
