package daemon

import (
	"encoding/base64"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/sts"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// guestRole returns the credentials of an instance's role, in the form that is sent to hosts.
func guestRole(tx *store.Tx, i *model.Instance) (*agentpb.RoleCredentials, error) {
	g, err := sts.ForGuest(tx, i)
	if err != nil {
		return nil, err
	}
	out := &agentpb.RoleCredentials{Role: g.Role}
	if t := g.Temporary; t != nil {
		out.AccessKey, out.Secret, out.Token = t.AccessKey, t.Secret, t.Token
		out.IssuedUnix, out.EndsUnix = g.Session.Issued.Unix(), g.Session.Ends.Unix()
	}
	return out, nil
}

// sentKeys returns the SSH keys that were pushed to an instance, in the form that is sent to hosts.
func sentKeys(s *instanceconnect.Signer) func(store.Reader, *model.Instance) (*agentpb.ConnectKeysReply, error) {
	return func(r store.Reader, i *model.Instance) (*agentpb.ConnectKeysReply, error) {
		g, err := s.ForGuest(r, i, r.Now())
		if err != nil {
			return nil, err
		}
		out := &agentpb.ConnectKeysReply{Keys: g.Keys, Chain: string(g.Chain), Staples: map[string]string{}}
		for print, staple := range g.Staples {
			out.Staples[print] = base64.StdEncoding.EncodeToString(staple)
		}
		return out, nil
	}
}

// keysUsed records the last use of access keys and roles.
func keysUsed(tx *store.Tx, all []server.Use) error {
	for _, u := range all {
		if err := iam.Used(tx, u.Who, u.At); err != nil {
			return err
		}
	}
	return nil
}
