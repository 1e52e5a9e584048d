package ec2

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerAllowedImages(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "EnableAllowedImagesSettings", Resource: "account", Mutates: true}, func(c *action.Call, in *gen.EnableAllowedImagesSettingsRequest) (*gen.EnableAllowedImagesSettingsResult, error) {
		return &gen.EnableAllowedImagesSettingsResult{AllowedImagesSettingsState: in.AllowedImagesSettingsState},
			changeAllowedImages(c, func(s *model.AllowedImages) { s.State = *in.AllowedImagesSettingsState })
	})
	wire.Check(r, "EnableAllowedImagesSettings", func(in *gen.EnableAllowedImagesSettingsRequest) error {
		return resource.CheckOneOf("allowedImagesSettingsState", in.AllowedImagesSettingsState, "enabled", "audit-mode")
	})
	wire.Handle(r, wire.Spec{Name: "DisableAllowedImagesSettings", Resource: "account", Mutates: true}, func(c *action.Call, _ *gen.DisableAllowedImagesSettingsRequest) (*gen.DisableAllowedImagesSettingsResult, error) {
		return &gen.DisableAllowedImagesSettingsResult{AllowedImagesSettingsState: new("disabled")}, changeAllowedImages(c, func(s *model.AllowedImages) { s.State = "" })
	})
	wire.Handle(r, wire.Spec{Name: "ReplaceImageCriteriaInAllowedImagesSettings", Resource: "account", Mutates: true}, replaceImageCriteria)
	wire.Handle(r, wire.Spec{Name: "GetAllowedImagesSettings"}, getAllowedImages)
}

func allowedImages(c *action.Call) model.AllowedImages {
	return callersAccount(c).AllowedImages[c.Region]
}

func changeAllowedImages(c *action.Call, change func(*model.AllowedImages)) error {
	if !c.Knows(schema.AllowedImages) {
		return store.ErrUpgrading
	}
	next, settings, all := callersAccount(c), allowedImages(c), map[string]model.AllowedImages{}
	change(&settings)
	maps.Copy(all, next.AllowedImages)
	all[c.Region], next.AllowedImages = settings, all
	return store.Accounts.Put(c.Tx, &next)
}

// imageAllowed says whether an image meets the caller's criteria; nil while they are disabled. Its own images always do.
func imageAllowed(c *action.Call, i *model.Image) *bool {
	settings := allowedImages(c)
	if settings.State == "" {
		return nil
	}
	within := func(since time.Time, days int64) bool {
		return days < 0 || since.IsZero() || c.Now().Sub(since).Hours() <= 24*float64(days)
	}
	return new(i.Account == c.Account || slices.ContainsFunc(settings.Criteria, func(k model.ImageCriterion) bool {
		return (len(k.Providers) == 0 || slices.Contains(k.Providers, i.Account)) && within(i.Created, k.MaxAge) && within(i.Deprecated, k.MaxDeprecated) &&
			(len(k.Names) == 0 || wire.Matches(k.Names, i.Name))
	}))
}

// imageBarred reports whether the caller's criteria hide an image from it.
func imageBarred(c *action.Call, i *model.Image) bool {
	return i.Account != c.Account && allowedImages(c).State == "enabled" && !*imageAllowed(c, i)
}

var imageProvider = regexp.MustCompile(`^([0-9]{12}|amazon|aws-marketplace|aws-backup-vault|none)$`)

func replaceImageCriteria(c *action.Call, in *gen.ReplaceImageCriteriaInAllowedImagesSettingsRequest) (*gen.ReplaceImageCriteriaInAllowedImagesSettingsResult, error) {
	var all []model.ImageCriterion
	for _, k := range in.ImageCriteria {
		k := ptr.Val(k)
		age, deprecated := ptr.Val(k.CreationDateCondition).MaximumDaysSinceCreated, ptr.Val(k.DeprecationTimeCondition).MaximumDaysSinceDeprecated
		switch {
		case len(in.ImageCriteria) > 10 || len(k.ImageProviders) > 200 || len(k.ImageNames) > 50 || slices.ContainsFunc(k.ImageNames, func(n string) bool { return len(n) > 128 }):
			return nil, apierr.New("InvalidParameterValue",
				"You can specify at most 10 criteria, each with up to 200 image providers and 50 image names of up to 128 characters.")
		case slices.ContainsFunc(k.ImageProviders, func(p string) bool { return !imageProvider.MatchString(p) }):
			return nil, apierr.New("InvalidParameterValue",
				"An image provider must be a 12-digit account ID, amazon, aws-marketplace, aws-backup-vault or none.")
		case ptr.Val(age) < 0 || ptr.Val(deprecated) < 0:
			return nil, apierr.New("InvalidParameterValue", "The number of days cannot be negative.")
		}
		all = append(all, model.ImageCriterion{Providers: k.ImageProviders, Names: k.ImageNames, MaxAge: ptr.Or(age, -1), MaxDeprecated: ptr.Or(deprecated, -1)})
	}
	return &gen.ReplaceImageCriteriaInAllowedImagesSettingsResult{ReturnValue: yes}, changeAllowedImages(c, func(s *model.AllowedImages) { s.Criteria = all })
}

func getAllowedImages(c *action.Call, _ *gen.GetAllowedImagesSettingsRequest) (*gen.GetAllowedImagesSettingsResult, error) {
	settings := allowedImages(c)
	return &gen.GetAllowedImagesSettingsResult{
		State: new(cmp.Or(settings.State, "disabled")), ManagedBy: new("account"),
		ImageCriteria: kit.Map(settings.Criteria, func(k model.ImageCriterion) *gen.ImageCriterion {
			out := &gen.ImageCriterion{ImageProviders: k.Providers, ImageNames: k.Names}
			if k.MaxAge >= 0 {
				out.CreationDateCondition = &gen.CreationDateCondition{MaximumDaysSinceCreated: &k.MaxAge}
			}
			if k.MaxDeprecated >= 0 {
				out.DeprecationTimeCondition = &gen.DeprecationTimeCondition{MaximumDaysSinceDeprecated: &k.MaxDeprecated}
			}
			return out
		}),
	}, nil
}
