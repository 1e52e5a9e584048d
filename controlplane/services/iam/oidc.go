package iam

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

const maxIssuers, maxClients, maxThumbprints = 100, 100, 5

// issuer returns the OIDC provider that a request names, or an error if it does not exist.
func issuer(c *action.Call, arn string) (*model.OIDCProvider, error) {
	p := store.OIDCProviders.Get(c.Tx, arn)
	if p == nil || p.Account != c.Account {
		return nil, noSuchEntity("OpenIDConnect Provider not found for arn %s", arn)
	}
	return p, nil
}

func registerIssuers(r *registry) {
	const sort = "oidc-provider"
	wire.Handle(r, writes("CreateOpenIDConnectProvider", sort), createIssuer)
	wire.Handle(r, reads("GetOpenIDConnectProvider", sort), func(c *action.Call, in *iam.GetOpenIDConnectProviderRequest) (*iam.GetOpenIDConnectProviderResponse, error) {
		p, err := issuer(c, *in.OpenIDConnectProviderArn)
		if err != nil {
			return nil, err
		}
		return &iam.GetOpenIDConnectProviderResponse{Url: &p.URL, ClientIDList: listed(p.Clients), ThumbprintList: listed(p.Thumbprints), CreateDate: &p.Created, Tags: tagsOf(p.Tags)}, nil
	})
	wire.Handle(r, reads("ListOpenIDConnectProviders", sort), func(c *action.Call, _ *iam.ListOpenIDConnectProvidersRequest) (*iam.ListOpenIDConnectProvidersResponse, error) {
		out := &iam.ListOpenIDConnectProvidersResponse{OpenIDConnectProviderList: []*iam.OpenIDConnectProviderListEntry{}}
		for _, p := range issuersOf(c) {
			out.OpenIDConnectProviderList = append(out.OpenIDConnectProviderList, &iam.OpenIDConnectProviderListEntry{Arn: &p.ID})
		}
		return out, nil
	})
	wire.Handle(r, writes("DeleteOpenIDConnectProvider", sort), func(c *action.Call, in *iam.DeleteOpenIDConnectProviderRequest) (*iam.DeleteOpenIDConnectProviderResult, error) {
		p, err := issuer(c, *in.OpenIDConnectProviderArn)
		if err != nil {
			return nil, err
		}
		return nil, store.OIDCProviders.Delete(c.Tx, p.ID)
	})
	wire.Handle(r, writes("UpdateOpenIDConnectProviderThumbprint", sort), func(c *action.Call, in *iam.UpdateOpenIDConnectProviderThumbprintRequest) (*iam.UpdateOpenIDConnectProviderThumbprintResult, error) {
		return nil, issuers.change(c, *in.OpenIDConnectProviderArn, func(p *model.OIDCProvider) (err error) {
			p.Thumbprints, err = thumbprints(in.ThumbprintList)
			return err
		})
	})
	wire.Handle(r, writes("AddClientIDToOpenIDConnectProvider", sort), func(c *action.Call, in *iam.AddClientIDToOpenIDConnectProviderRequest) (*iam.AddClientIDToOpenIDConnectProviderResult, error) {
		return nil, issuers.change(c, *in.OpenIDConnectProviderArn, func(p *model.OIDCProvider) (err error) {
			p.Clients, err = clients(append(slices.Clone(p.Clients), *in.ClientID))
			return err
		})
	})
	wire.Handle(r, writes("RemoveClientIDFromOpenIDConnectProvider", sort), func(c *action.Call, in *iam.RemoveClientIDFromOpenIDConnectProviderRequest) (*iam.RemoveClientIDFromOpenIDConnectProviderResult, error) {
		return nil, issuers.change(c, *in.OpenIDConnectProviderArn, func(p *model.OIDCProvider) error {
			p.Clients = without(p.Clients, *in.ClientID)
			return nil
		})
	})
	wire.Handle(r, writes("TagOpenIDConnectProvider", sort), func(c *action.Call, in *iam.TagOpenIDConnectProviderRequest) (*iam.TagOpenIDConnectProviderResult, error) {
		return nil, issuers.tag(c, *in.OpenIDConnectProviderArn, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagOpenIDConnectProvider", sort), func(c *action.Call, in *iam.UntagOpenIDConnectProviderRequest) (*iam.UntagOpenIDConnectProviderResult, error) {
		return nil, issuers.tag(c, *in.OpenIDConnectProviderArn, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListOpenIDConnectProviderTags", sort), func(c *action.Call, in *iam.ListOpenIDConnectProviderTagsRequest) (*iam.ListOpenIDConnectProviderTagsResponse, error) {
		rows, truncated, next, err := issuers.listTags(c, *in.OpenIDConnectProviderArn, in.Marker, in.MaxItems)
		return &iam.ListOpenIDConnectProviderTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
}

// issuersOf returns the providers of the caller's account.
func issuersOf(c *action.Call) []*model.OIDCProvider {
	return slices.Collect(store.OIDCProviders.Prefix(c, issuerARN(c.Account, "")))
}

// listed is a list that is never nil.
func listed(s []string) []string { return kit.Map(s, same) }

// issuerARN returns the ARN of an account's OIDC provider. issuer is the URL without https://.
func issuerARN(account, issuer string) string {
	return arn.IAM(account, "oidc-provider/"+issuer)
}

// issuerName returns an issuer's URL as ARNs and condition keys have it.
func issuerName(url string) string {
	return strings.TrimSuffix(strings.TrimPrefix(url, "https://"), "/")
}

// IssuerOf returns an account's OIDC provider for the issuer URL in a token, or nil if the account does not trust the
// issuer.
func IssuerOf(r store.Reader, account, issuer string) *model.OIDCProvider {
	if !strings.HasPrefix(issuer, "https://") {
		return nil
	}
	return store.OIDCProviders.Get(r, issuerARN(account, issuerName(issuer)))
}

func createIssuer(c *action.Call, in *iam.CreateOpenIDConnectProviderRequest) (*iam.CreateOpenIDConnectProviderResponse, error) {
	u, err := url.Parse(*in.Url)
	if err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" || strings.ContainsAny(*in.Url, "*? ") {
		return nil, invalid("Invalid Open ID Connect Provider URL")
	}
	name := issuerName(*in.Url)
	p := &model.OIDCProvider{ID: issuerARN(c.Account, name), Account: c.Account, URL: name, Created: c.Now()}
	if store.OIDCProviders.Get(c.Tx, p.ID) != nil {
		return nil, exists("Provider with url %s already exists.", *in.Url)
	}
	if err := limit("OpenIdConnectProvidersPerAccount", len(issuersOf(c)), maxIssuers); err != nil {
		return nil, err
	}
	if p.Clients, err = clients(in.ClientIDList); err != nil {
		return nil, err
	}
	if p.Thumbprints, err = thumbprints(in.ThumbprintList); err != nil {
		return nil, err
	}
	if p.Tags, err = withTags(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	return &iam.CreateOpenIDConnectProviderResponse{OpenIDConnectProviderArn: &p.ID, Tags: tagsOf(p.Tags)}, store.OIDCProviders.Put(c.Tx, p)
}

// clients returns the audiences without duplicates.
func clients(all []string) (out []string, err error) {
	for _, id := range all {
		if id == "" || len(id) > 255 {
			return nil, invalid("A client ID must be 1 to 255 characters long.")
		}
		if !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	if len(out) > maxClients {
		return nil, limit("ClientIdsPerOpenIdConnectProvider", len(out), maxClients)
	}
	return out, nil
}

var thumbprintForm = regexp.MustCompile(`^[0-9a-fA-F]{40}$`)

func thumbprints(all []string) (out []string, err error) {
	for _, t := range all {
		if !thumbprintForm.MatchString(t) {
			return nil, apierr.New("InvalidInput", "A thumbprint must be the SHA-1 hash of a certificate, as 40 hexadecimal digits.")
		}
		out = append(out, strings.ToLower(t))
	}
	if len(out) > maxThumbprints {
		return nil, invalid("A provider can have at most %d thumbprints.", maxThumbprints)
	}
	return out, nil
}
