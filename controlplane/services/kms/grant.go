package kms

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) createGrant(c *action.Call, in *kms.CreateGrantRequest) (*kms.CreateGrantResponse, error) {
	k, err := lasting(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	row := model.KMSGrant{
		ID: strings.TrimPrefix(ids.New("grant"), "grant-"), Key: k.ID, Owned: k.Owned, Name: ptr.Val(in.Name), Operations: in.Operations, Created: c.Now(),
	}
	if row.Grantee, err = bindPrincipal(c, in.GranteePrincipal); err != nil {
		return nil, err
	}
	if row.Retiring, err = bindPrincipal(c, in.RetiringPrincipal); err != nil {
		return nil, err
	}
	if in.Constraints != nil {
		row.Equals, row.Subset = in.Constraints.EncryptionContextEquals, in.Constraints.EncryptionContextSubset
	}
	if row.Name != "" { // repeating a named grant does not create a duplicate
		same := func(a, b string) bool { return iam.ShowPrincipal(c, a) == iam.ShowPrincipal(c, b) }
		for g := range store.KMSGrantsByKey.All(c, k.ID) {
			if g.Name == row.Name && same(g.Grantee, row.Grantee) && same(g.Retiring, row.Retiring) &&
				slices.Equal(g.Operations, row.Operations) && maps.Equal(g.Equals, row.Equals) && maps.Equal(g.Subset, row.Subset) {
				return &kms.CreateGrantResponse{GrantId: &g.ID, GrantToken: &g.ID}, nil
			}
		}
	}
	return &kms.CreateGrantResponse{GrantId: &row.ID, GrantToken: &row.ID}, store.KMSGrants.Put(c.Tx, &row)
}

// bindPrincipal returns the stored form of a grant's principal, which may be absent.
func bindPrincipal(c *action.Call, principal *string) (string, error) {
	bound, exists := iam.BindPrincipal(c, ptr.Val(principal))
	if principal != nil && (!arn.Is(*principal) || !exists) {
		return "", apierr.New("InvalidArnException", "%s is not the ARN of an existing principal.", apierr.Clip(*principal))
	}
	return bound, nil
}

func toGrant(c *action.Call, g *model.KMSGrant) *kms.GrantListEntry {
	out := &kms.GrantListEntry{
		KeyId: new(g.ARNOf("kms", "key/"+g.Key)), GrantId: &g.ID, Name: &g.Name, CreationDate: &g.Created,
		GranteePrincipal: new(iam.ShowPrincipal(c, g.Grantee)), IssuingAccount: new(arn.Root(g.Account)), Operations: g.Operations,
		RetiringPrincipal: ptr.NonZero(iam.ShowPrincipal(c, g.Retiring)),
	}
	if g.Equals != nil || g.Subset != nil {
		out.Constraints = &kms.GrantConstraints{EncryptionContextEquals: g.Equals, EncryptionContextSubset: g.Subset}
	}
	return out
}

func grants(c *action.Call, name string, limit *int64, marker *string, all iter.Seq[*model.KMSGrant], match func(*model.KMSGrant) bool) (*kms.ListGrantsResponse, error) {
	rows, next, more, err := page(c, limit, marker, 50, kit.Listing[*model.KMSGrant]{
		Name: name, Rows: all, Key: func(g *model.KMSGrant) string { return g.ID },
		Match: func(g *model.KMSGrant) bool { return g.OwnedBy(c.Account, c.Region) && match(g) },
	})
	entries := kit.Map(rows, func(g *model.KMSGrant) *kms.GrantListEntry { return toGrant(c, g) })
	return &kms.ListGrantsResponse{Grants: entries, NextMarker: next, Truncated: more}, err
}

func (a *API) listGrants(c *action.Call, in *kms.ListGrantsRequest) (*kms.ListGrantsResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	return grants(c, "ListGrants"+k.ID, in.Limit, in.Marker, store.KMSGrantsByKey.All(c, k.ID), func(g *model.KMSGrant) bool {
		return (in.GrantId == nil || g.ID == *in.GrantId) && (in.GranteePrincipal == nil || iam.ShowPrincipal(c, g.Grantee) == *in.GranteePrincipal)
	})
}

func (a *API) listRetirableGrants(c *action.Call, in *kms.ListRetirableGrantsRequest) (*kms.ListGrantsResponse, error) {
	return grants(c, "ListRetirableGrants", in.Limit, in.Marker, store.KMSGrants.List(c), func(g *model.KMSGrant) bool {
		return iam.ShowPrincipal(c, g.Retiring) == ptr.Val(in.RetiringPrincipal)
	})
}

func removeGrant(c *action.Call, keyID, id *string) error {
	k, err := key(c, keyID)
	if err != nil {
		return err
	}
	g := store.KMSGrants.Get(c, ptr.Val(id))
	if g == nil || g.Key != k.ID {
		return apierr.New("NotFoundException", "Grant ID %s not found", apierr.Clip(ptr.Val(id)))
	}
	return store.KMSGrants.Delete(c.Tx, g.ID)
}

func (a *API) revokeGrant(c *action.Call, in *kms.RevokeGrantRequest) (*kms.RevokeGrantResult, error) {
	return nil, removeGrant(c, in.KeyId, in.GrantId)
}

func (a *API) retireGrant(c *action.Call, in *kms.RetireGrantRequest) (*kms.RetireGrantResult, error) {
	if in.GrantToken == nil {
		return nil, removeGrant(c, in.KeyId, in.GrantId)
	}
	g := store.KMSGrants.Get(c, *in.GrantToken)
	if g == nil || !g.OwnedBy(c.Account, c.Region) {
		return nil, apierr.New("InvalidGrantTokenException", "The grant token is not valid.")
	}
	return nil, store.KMSGrants.Delete(c.Tx, g.ID)
}
