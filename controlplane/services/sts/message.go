package sts

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// decodeMessage opens what a refusal of EC2's has besides its text. It is of the caller's account.
func decodeMessage(c *action.Call, in *sts.DecodeAuthorizationMessageRequest) (*sts.DecodeAuthorizationMessageResponse, error) {
	plain, ok := auth.OpenMessage(c.Tx, c.Account, *in.EncodedMessage)
	if !ok {
		return nil, apierr.New("InvalidAuthorizationMessageException", "Message is not valid")
	}
	return &sts.DecodeAuthorizationMessageResponse{DecodedMessage: new(string(plain))}, nil
}

// getKeyInfo says whose account a key is of. Temporary ones are not kept, so nobody knows them.
func getKeyInfo(c *action.Call, in *sts.GetAccessKeyInfoRequest) (*sts.GetAccessKeyInfoResponse, error) {
	k := store.AccessKeys.Get(c.Tx, *in.AccessKeyId)
	if k == nil {
		return nil, invalid("The access key %s does not exist.", *in.AccessKeyId)
	}
	return &sts.GetAccessKeyInfoResponse{Account: &k.Account}, nil
}
