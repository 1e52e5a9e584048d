package kms

import (
	"iter"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

// policyName is what the one policy of a key is called.
const policyName = "default"

// maxPolicy is how many bytes a policy may have.
const maxPolicy = 32 << 10

func checkPolicy(text string) error {
	if len(text) > maxPolicy {
		return apierr.New("LimitExceededException", "The policy has %d bytes, and may have %d.", len(text), maxPolicy)
	}
	if _, err := policy.Parse(policy.Resource, text); err != nil {
		return apierr.New("MalformedPolicyDocumentException", "The policy is not valid: %s", apierr.Clip(err.Error()))
	}
	return nil
}

func checkPolicyName(name *string) error {
	if name != nil && *name != policyName {
		return apierr.New("NotFoundException", "No such policy exists: the only name is %s.", policyName)
	}
	return nil
}

func (a *API) putKeyPolicy(c *action.Call, in *kms.PutKeyPolicyRequest) (*kms.PutKeyPolicyResult, error) {
	if err := checkPolicyName(in.PolicyName); err != nil {
		return nil, err
	}
	if err := checkPolicy(ptr.Val(in.Policy)); err != nil {
		return nil, err
	}
	k, err := lasting(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	next := *k
	next.Policy = *in.Policy
	return nil, store.KMSKeys.Put(c.Tx, &next)
}

func (a *API) getKeyPolicy(c *action.Call, in *kms.GetKeyPolicyRequest) (*kms.GetKeyPolicyResponse, error) {
	if err := checkPolicyName(in.PolicyName); err != nil {
		return nil, err
	}
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	return &kms.GetKeyPolicyResponse{Policy: &k.Policy, PolicyName: new(policyName)}, nil
}

func (a *API) listKeyPolicies(c *action.Call, in *kms.ListKeyPoliciesRequest) (*kms.ListKeyPoliciesResponse, error) {
	if _, err := key(c, in.KeyId); err != nil {
		return nil, err
	}
	return &kms.ListKeyPoliciesResponse{PolicyNames: []string{policyName}, Truncated: new(false)}, nil
}

// withTags returns tags with some more.
func withTags(tags model.Tags, more []*kms.Tag) (model.Tags, error) {
	out := tags.Clone()
	if out == nil {
		out = model.Tags{}
	}
	bad := func(format string, args ...any) error { return apierr.New("TagException", format, args...) }
	for _, t := range more {
		k, v := ptr.Val(t.TagKey), ptr.Val(t.TagValue)
		if k == "" || strings.HasPrefix(strings.ToLower(k), "aws:") {
			return nil, bad("The tag key %q is not valid: it must not be empty, nor begin with aws:.", apierr.Clip(k))
		}
		if utf8.RuneCountInString(k) > 128 || utf8.RuneCountInString(v) > 256 {
			return nil, bad("The tag %q is too long: its key may have 128 characters, its value 256.", apierr.Clip(k))
		}
		out[k] = v
	}
	if len(out) > 50 {
		return nil, apierr.New("LimitExceededException", "The key would have %d tags, and may have 50.", len(out))
	}
	return out, nil
}

func (a *API) tagResource(c *action.Call, in *kms.TagResourceRequest) (*kms.TagResourceResult, error) {
	k, err := lasting(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	next := *k
	if next.Tags, err = withTags(k.Tags, in.Tags); err != nil {
		return nil, err
	}
	return nil, store.KMSKeys.Put(c.Tx, &next)
}

func (a *API) untagResource(c *action.Call, in *kms.UntagResourceRequest) (*kms.UntagResourceResult, error) {
	k, err := lasting(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	next := *k
	next.Tags = k.Tags.Clone()
	for _, t := range in.TagKeys {
		delete(next.Tags, t)
	}
	return nil, store.KMSKeys.Put(c.Tx, &next)
}

func (a *API) listResourceTags(c *action.Call, in *kms.ListResourceTagsRequest) (*kms.ListResourceTagsResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	rows, next, more, err := page(c, "ListResourceTags"+k.ID, in.Limit, in.Marker, 50, slices.Values(slices.Sorted(maps.Keys(k.Tags))), func(t string) string { return t })
	if err != nil {
		return nil, err
	}
	out := &kms.ListResourceTagsResponse{Tags: []*kms.Tag{}, NextMarker: next, Truncated: more}
	for _, t := range rows {
		out.Tags = append(out.Tags, &kms.Tag{TagKey: &t, TagValue: new(k.Tags[t])})
	}
	return out, nil
}

func (a *API) createGrant(c *action.Call, in *kms.CreateGrantRequest) (*kms.CreateGrantResponse, error) {
	k, err := own(c, in.KeyId)
	if err == nil {
		err = usableForGrants(k)
	}
	if err != nil {
		return nil, err
	}
	for _, p := range []*string{in.GranteePrincipal, in.RetiringPrincipal} {
		if p != nil && !strings.HasPrefix(*p, "arn:") {
			return nil, apierr.New("InvalidArnException", "%s is not the ARN of a principal.", apierr.Clip(*p))
		}
	}
	row := model.KMSGrant{
		ID: strings.TrimPrefix(ids.New("grant"), "grant-"), Key: k.ID, Owned: k.Owned, Name: ptr.Val(in.Name), Grantee: ptr.Val(in.GranteePrincipal), Retiring: ptr.Val(in.RetiringPrincipal),
		Operations: in.Operations, Created: c.Now(),
	}
	if in.Constraints != nil {
		row.Equals, row.Subset = in.Constraints.EncryptionContextEquals, in.Constraints.EncryptionContextSubset
	}
	if row.Name != "" { // the same again makes no second one
		for g := range store.KMSGrants.By(c, "key", k.ID) {
			if g.Name == row.Name && g.Grantee == row.Grantee && g.Retiring == row.Retiring && slices.Equal(g.Operations, row.Operations) && maps.Equal(g.Equals, row.Equals) && maps.Equal(g.Subset, row.Subset) {
				return &kms.CreateGrantResponse{GrantId: &g.ID, GrantToken: &g.ID}, nil
			}
		}
	}
	return &kms.CreateGrantResponse{GrantId: &row.ID, GrantToken: &row.ID}, store.KMSGrants.Put(c.Tx, &row)
}

func usableForGrants(k *model.KMSKey) error {
	if !k.Deletion.IsZero() {
		return apierr.New("KMSInvalidStateException", "%s is pending deletion.", k.ARN())
	}
	return nil
}

func toGrant(g *model.KMSGrant) *kms.GrantListEntry {
	out := &kms.GrantListEntry{
		KeyId: new(g.ARNOf("kms", "key/"+g.Key)), GrantId: &g.ID, Name: &g.Name, CreationDate: &g.Created,
		GranteePrincipal: &g.Grantee, IssuingAccount: new("arn:aws:iam::" + g.Account + ":root"), Operations: g.Operations,
	}
	if g.Retiring != "" {
		out.RetiringPrincipal = &g.Retiring
	}
	if g.Equals != nil || g.Subset != nil {
		out.Constraints = &kms.GrantConstraints{EncryptionContextEquals: g.Equals, EncryptionContextSubset: g.Subset}
	}
	return out
}

func grants(c *action.Call, name string, limit *int64, marker *string, all iter.Seq[*model.KMSGrant], match func(*model.KMSGrant) bool) (*kms.ListGrantsResponse, error) {
	some := func(yield func(*model.KMSGrant) bool) {
		for g := range all {
			if g.OwnedBy(c.Account, c.Region) && match(g) && !yield(g) {
				return
			}
		}
	}
	rows, next, more, err := page(c, name, limit, marker, 50, some, func(g *model.KMSGrant) string { return g.ID })
	if err != nil {
		return nil, err
	}
	out := &kms.ListGrantsResponse{Grants: []*kms.GrantListEntry{}, NextMarker: next, Truncated: more}
	for _, g := range rows {
		out.Grants = append(out.Grants, toGrant(g))
	}
	return out, nil
}

func (a *API) listGrants(c *action.Call, in *kms.ListGrantsRequest) (*kms.ListGrantsResponse, error) {
	k, err := key(c, in.KeyId)
	if err != nil {
		return nil, err
	}
	return grants(c, "ListGrants"+k.ID, in.Limit, in.Marker, store.KMSGrants.By(c, "key", k.ID), func(g *model.KMSGrant) bool {
		return (in.GrantId == nil || g.ID == *in.GrantId) && (in.GranteePrincipal == nil || g.Grantee == *in.GranteePrincipal)
	})
}

func (a *API) listRetirableGrants(c *action.Call, in *kms.ListRetirableGrantsRequest) (*kms.ListGrantsResponse, error) {
	return grants(c, "ListRetirableGrants", in.Limit, in.Marker, store.KMSGrants.List(c), func(g *model.KMSGrant) bool { return g.Retiring == ptr.Val(in.RetiringPrincipal) })
}

func removeGrant(c *action.Call, said, id *string) error {
	k, err := key(c, said)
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
