package ec2

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// imageDisabled is the state of an image that its owner has disabled. Nobody can launch the image, and lists omit it by
// default.
const imageDisabled = "disabled"

// EC2's values for an image's deregistration protection.
const (
	unprotected       = "disabled"
	protected         = "enabled-without-cooldown"
	protectedCooldown = "enabled-with-cooldown"
	cooldown          = 24 * time.Hour
)

// latestDeprecation is how far ahead an image may be deprecated, in years.
const latestDeprecation = 10

func (a *API) registerImageStates(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DisableImage", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.DisableImageRequest) (*gen.DisableImageResult, error) {
		return &gen.DisableImageResult{Return: new(true)}, changeImage(c, in.ImageId, func(i *model.Image) error {
			i.State = imageDisabled
			i.Public, i.LaunchUsers, i.LaunchUnits = false, nil, nil // as EC2 does
			return notInVault(c, i.ID, "disabled")
		})
	})
	wire.Handle(r, wire.Spec{Name: "EnableImage", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.EnableImageRequest) (*gen.EnableImageResult, error) {
		return &gen.EnableImageResult{Return: new(true)}, changeImage(c, in.ImageId, func(i *model.Image) error {
			i.State = imageAvailable
			return nil
		})
	})
	wire.Handle(r, wire.Spec{Name: "EnableImageDeprecation", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.EnableImageDeprecationRequest) (*gen.EnableImageDeprecationResult, error) {
		return &gen.EnableImageDeprecationResult{Return: new(true)}, changeImage(c, in.ImageId, func(i *model.Image) error {
			at := ptr.Val(in.DeprecateAt)
			if at.Before(c.Now()) || at.After(c.Now().AddDate(latestDeprecation, 0, 0)) {
				return apierr.New("InvalidParameterValue",
					"Value (%s) for parameter deprecateAt is invalid. It must be in the future, and at most %d years from now.",
					at.Format(time.RFC3339), latestDeprecation)
			}
			i.Deprecated = at.UTC().Round(time.Minute)
			return nil
		})
	})
	wire.Handle(r, wire.Spec{Name: "DisableImageDeprecation", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.DisableImageDeprecationRequest) (*gen.DisableImageDeprecationResult, error) {
		return &gen.DisableImageDeprecationResult{Return: new(true)}, changeImage(c, in.ImageId, func(i *model.Image) error {
			i.Deprecated = time.Time{}
			return nil
		})
	})
	wire.Handle(r, wire.Spec{Name: "EnableImageDeregistrationProtection", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.EnableImageDeregistrationProtectionRequest) (*gen.EnableImageDeregistrationProtectionResult, error) {
		return &gen.EnableImageDeregistrationProtectionResult{Return: new("true")}, changeImage(c, in.ImageId, func(i *model.Image) error {
			i.Protection = protected
			if ptr.Val(in.WithCooldown) {
				i.Protection = protectedCooldown
			}
			return nil
		})
	})
	wire.Handle(r, wire.Spec{Name: "DisableImageDeregistrationProtection", Resource: "image", Mutates: true}, func(c *action.Call, in *gen.DisableImageDeregistrationProtectionRequest) (*gen.DisableImageDeregistrationProtectionResult, error) {
		return &gen.DisableImageDeregistrationProtectionResult{Return: new("true")}, changeImage(c, in.ImageId, func(i *model.Image) error {
			if i.Protection == protectedCooldown {
				i.ProtectedUntil = c.Now().Add(cooldown)
			}
			i.Protection = ""
			return nil
		})
	})
}

// changeImage changes an image of the caller's, which may be disabled.
func changeImage(c *action.Call, id *string, change func(*model.Image) error) error {
	i := store.Images.Get(c, ptr.Val(id))
	if i == nil || !i.OwnedBy(c.Account, c.Region) || i.State != imageDisabled {
		var err error
		if i, err = ownImage(c, id); err != nil {
			return err
		}
	}
	next := *i
	if err := change(&next); err != nil {
		return err
	}
	return store.Images.Put(c.Tx, &next)
}

// mayDeregister returns an error if an image has deregistration protection, or is in its cooldown period.
func mayDeregister(c *action.Call, i *model.Image) error {
	switch {
	case i.Protection != "":
		return apierr.New("OperationNotPermitted",
			"The image '%s' is protected from deregistration. Disable its deregistration protection and try again.", i.ID)
	case c.Now().Before(i.ProtectedUntil):
		return apierr.New("OperationNotPermitted", "The image '%s' is protected from deregistration until its cooldown period ends at %s.",
			i.ID, i.ProtectedUntil.Format(time.RFC3339))
	}
	return notInVault(c, i.ID, "deregistered")
}

// deprecationTime returns the time after which other accounts' lists omit an image.
func deprecationTime(i *model.Image) *string {
	if i.Deprecated.IsZero() {
		return nil
	}
	return new(creationDate(i.Deprecated))
}
