package sts

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// decodeMessage decrypts the encoded message of an EC2 authorization failure. The message must belong to the caller's
// account.
func decodeMessage(c *action.Call, in *sts.DecodeAuthorizationMessageRequest) (*sts.DecodeAuthorizationMessageResponse, error) {
	plain, ok := auth.OpenMessage(c.Tx, c.Account, *in.EncodedMessage)
	if !ok {
		return nil, apierr.New("InvalidAuthorizationMessageException", "Message is not valid")
	}
	return &sts.DecodeAuthorizationMessageResponse{DecodedMessage: new(string(plain))}, nil
}

// getKeyInfo returns the account that owns an access key. Temporary keys are not stored, so they are unknown.
func getKeyInfo(c *action.Call, in *sts.GetAccessKeyInfoRequest) (*sts.GetAccessKeyInfoResponse, error) {
	k := store.AccessKeys.Get(c.Tx, *in.AccessKeyId)
	if k == nil {
		return nil, invalid("The access key %s does not exist.", *in.AccessKeyId)
	}
	return &sts.GetAccessKeyInfoResponse{Account: &k.Account}, nil
}
