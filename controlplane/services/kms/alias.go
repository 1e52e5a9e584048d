package kms

import (
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxAliases = 50 // of a key

var aliasForm = regexp.MustCompile(`^alias/[a-zA-Z0-9/_-]+$`)

func checkAlias(name string) error {
	switch {
	case strings.HasPrefix(name, "alias/aws/"):
		return apierr.New("NotAuthorizedException", "Aliases that start with alias/aws/ are reserved. Choose another name.")
	case !strings.HasPrefix(name, "alias/"):
		return invalid("Alias must start with the prefix \"alias/\". Please see AWS' documentation for the format of aliases.")
	case !aliasForm.MatchString(name):
		return apierr.New("InvalidAliasNameException", "Alias contains invalid characters. Use only letters, digits and the characters /_-")
	}
	return nil
}

// alias returns an alias that the caller may change.
func alias(c *action.Call, name string) (*model.KMSAlias, error) {
	if err := checkAlias(name); err != nil {
		return nil, err
	}
	a := store.KMSAliases.Get(c, envelope.AliasID(c.Account, c.Region, name))
	if a == nil {
		return nil, apierr.New("NotFoundException", "Alias %s is not found.", c.ARN("kms", apierr.Clip(name)))
	}
	return a, nil
}

// target returns the key that an alias will point to.
func target(c *action.Call, keyID *string) (*model.KMSKey, error) {
	if strings.Contains(ptr.Val(keyID), "alias/") {
		return nil, invalid("Aliases must refer to keys, not aliases")
	}
	k, err := lasting(c, keyID)
	if err != nil {
		return nil, err
	}
	if n := store.KMSAliasesByKey.Count(c, k.ID); n >= maxAliases {
		return nil, apierr.New("LimitExceededException", "%s already has %d aliases, the maximum allowed for a key.", k.ARN(), n)
	}
	return k, nil
}

func (a *API) createAlias(c *action.Call, in *kms.CreateAliasRequest) (*kms.CreateAliasResult, error) {
	name := ptr.Val(in.AliasName)
	if err := checkAlias(name); err != nil {
		return nil, err
	}
	k, err := target(c, in.TargetKeyId)
	if err != nil {
		return nil, err
	}
	id := envelope.AliasID(c.Account, c.Region, name)
	if was := store.KMSAliases.Get(c, id); was != nil {
		return nil, apierr.New("AlreadyExistsException", "An alias with the name %s already exists", was.ARN())
	}
	return nil, store.KMSAliases.Put(c.Tx, &model.KMSAlias{ID: id, Owned: k.Owned, Name: name, Key: k.ID, Created: c.Now(), Updated: c.Now()})
}

func (a *API) updateAlias(c *action.Call, in *kms.UpdateAliasRequest) (*kms.UpdateAliasResult, error) {
	row, err := alias(c, ptr.Val(in.AliasName))
	if err != nil {
		return nil, err
	}
	k, err := target(c, in.TargetKeyId)
	if err != nil {
		return nil, err
	}
	next := *row
	next.Key, next.Updated = k.ID, c.Now()
	return nil, store.KMSAliases.Put(c.Tx, &next)
}

func (a *API) deleteAlias(c *action.Call, in *kms.DeleteAliasRequest) (*kms.DeleteAliasResult, error) {
	row, err := alias(c, ptr.Val(in.AliasName))
	if err != nil {
		return nil, err
	}
	return nil, store.KMSAliases.Delete(c.Tx, row.ID)
}

func (a *API) listAliases(c *action.Call, in *kms.ListAliasesRequest) (*kms.ListAliasesResponse, error) {
	of := ""
	if in.KeyId != nil {
		k, err := key(c, in.KeyId)
		if err != nil {
			return nil, err
		}
		of = k.ID
	}
	rows, next, more, err := page(c, in.Limit, in.Marker, 50, kit.Listing[*model.KMSAlias]{
		Name: "ListAliases" + of, Rows: store.KMSAliases.Prefix(c, envelope.AliasID(c.Account, c.Region, "")),
		Key:   func(x *model.KMSAlias) string { return x.ID },
		Match: func(x *model.KMSAlias) bool { return of == "" || x.Key == of },
	})
	return &kms.ListAliasesResponse{Aliases: kit.Map(rows, toAlias), NextMarker: next, Truncated: more}, err
}

func toAlias(x *model.KMSAlias) *kms.AliasListEntry {
	return &kms.AliasListEntry{AliasName: &x.Name, AliasArn: new(x.ARN()), TargetKeyId: &x.Key, CreationDate: &x.Created, LastUpdatedDate: &x.Updated}
}
