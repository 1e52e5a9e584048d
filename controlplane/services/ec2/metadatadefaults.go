package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const noPreference = "no-preference"

func (a *API) registerMetadataDefaults(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetInstanceMetadataDefaults"}, a.getMetadataDefaults)
	wire.Handle(r, wire.Spec{Name: "ModifyInstanceMetadataDefaults", Resource: "account", Mutates: true}, a.modifyMetadataDefaults)
	wire.Check(r, "ModifyInstanceMetadataDefaults", checkMetadataDefaults)
}

// launchMetadata returns the default metadata options for a launch. As on EC2, the account's defaults take precedence
// over the image's setting. Both take precedence over the operator's default.
func (a *API) launchMetadata(c *action.Call, image *model.Image) model.MetadataOptions {
	o := model.MetadataOptions{HTTPTokens: "optional", HopLimit: 1, HTTPEndpoint: "enabled", InstanceTags: "disabled", HTTPIPv6: "disabled"}
	if a.deps.RequireTokens || image.IMDSSupport == "v2.0" {
		o.HTTPTokens, o.HopLimit = "required", 2
	}
	d := metadataDefaults(c)
	o.HTTPTokens, o.HopLimit = cmp.Or(d.HTTPTokens, o.HTTPTokens), cmp.Or(d.HopLimit, o.HopLimit)
	o.HTTPEndpoint, o.InstanceTags = cmp.Or(d.HTTPEndpoint, o.HTTPEndpoint), cmp.Or(d.InstanceTags, o.InstanceTags)
	return o
}

// metadataDefaults returns the caller's account-level metadata defaults in the region.
func metadataDefaults(c *action.Call) model.MetadataDefaults {
	return callersAccount(c).Metadata[c.Region]
}

func (a *API) getMetadataDefaults(c *action.Call, _ *gen.GetInstanceMetadataDefaultsRequest) (*gen.GetInstanceMetadataDefaultsResult, error) {
	d := metadataDefaults(c)
	out := &gen.InstanceMetadataDefaultsResponse{
		HttpTokens: ptr.NonZero(d.HTTPTokens), HttpEndpoint: ptr.NonZero(d.HTTPEndpoint),
		InstanceMetadataTags: ptr.NonZero(d.InstanceTags), HttpPutResponseHopLimit: ptr.NonZero(int64(d.HopLimit)),
	}
	return &gen.GetInstanceMetadataDefaultsResult{AccountLevel: out}, nil
}

func checkMetadataDefaults(in *gen.ModifyInstanceMetadataDefaultsRequest) error {
	if err := cmp.Or(
		resource.CheckOneOf("httpTokens", in.HttpTokens, "optional", "required", noPreference),
		resource.CheckOneOf("httpEndpoint", in.HttpEndpoint, "enabled", "disabled", noPreference),
		resource.CheckOneOf("instanceMetadataTags", in.InstanceMetadataTags, "enabled", "disabled", noPreference),
	); err != nil {
		return err
	}
	if hops := in.HttpPutResponseHopLimit; hops != nil && *hops != -1 && (*hops < 1 || *hops > 64) {
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter httpPutResponseHopLimit is invalid. Expecting 1 to 64, or -1 for no preference.", *hops)
	}
	return nil
}

func (a *API) modifyMetadataDefaults(c *action.Call, in *gen.ModifyInstanceMetadataDefaultsRequest) (*gen.ModifyInstanceMetadataDefaultsResult, error) {
	if !c.Knows(schema.AccountSettings) {
		return nil, store.ErrUpgrading
	}
	d := metadataDefaults(c)
	for _, s := range []struct {
		want *string
		to   *string
	}{{in.HttpTokens, &d.HTTPTokens}, {in.HttpEndpoint, &d.HTTPEndpoint}, {in.InstanceMetadataTags, &d.InstanceTags}} {
		switch {
		case s.want == nil:
		case *s.want == noPreference:
			*s.to = ""
		default:
			*s.to = *s.want
		}
	}
	if hops := in.HttpPutResponseHopLimit; hops != nil {
		d.HopLimit = int(max(*hops, 0))
	}
	next := *store.Accounts.Get(c, c.Account)
	next.Metadata = withRegion(next.Metadata, c.Region, d)
	return &gen.ModifyInstanceMetadataDefaultsResult{Return: new(true)}, store.Accounts.Put(c.Tx, &next)
}
