package ec2_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// listed are the images that a request finds.
func (c *cloud) listed(params ...string) string {
	c.t.Helper()
	return list(ok[gen.DescribeImagesResult](c, "DescribeImages", params...).Images, func(i *gen.Image) string { return *i.ImageId })
}

func TestDisabledImages(t *testing.T) {
	c := newCloud(t)
	launch := []string{"ImageId", c.image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	ok[gen.DisableImageResult](c, "DisableImage", "ImageId", c.image)
	c.fails("InvalidAMIID.Unavailable", "", "RunInstances", launch...)
	if some, all := c.listed(), c.listed("IncludeDisabled", "true"); some != "" || all != c.image {
		t.Errorf("listed are %q, and with disabled ones %q", some, all)
	}
	ok[gen.EnableImageResult](c, "EnableImage", "ImageId", c.image)
	ok[gen.Reservation](c, "RunInstances", launch...)
}

// A deprecated image is hidden from other accounts' listings, but not from its owner's.
func TestDeprecatedImages(t *testing.T) {
	c := newCloud(t)
	c.fails("InvalidParameterValue", "deprecateAt", "EnableImageDeprecation", "ImageId", c.image, "DeprecateAt", "2001-01-01T00:00:00Z")
	c.update(func(tx *store.Tx) error {
		i := *store.Images.Get(tx, c.image)
		i.Deprecated = time.Now().Add(-time.Hour)
		theirs := i
		theirs.ID, theirs.Account, theirs.Public, theirs.Name = "ami-0123456789abcdef0", other, true, "theirs"
		if err := store.Images.Put(tx, &theirs); err != nil {
			return err
		}
		return store.Images.Put(tx, &i)
	})
	if got := c.listed(); got != c.image {
		t.Errorf("listed are %q", got)
	}
	if got := c.listed("IncludeDeprecated", "true", "Owner.1", other); got != "ami-0123456789abcdef0" {
		t.Errorf("with deprecated ones there are %q of the other's", got)
	}
}

func TestProtectedImages(t *testing.T) {
	c := newCloud(t)
	for _, cooldown := range []string{"false", "true"} {
		ok[gen.EnableImageDeregistrationProtectionResult](c, "EnableImageDeregistrationProtection", "ImageId", c.image, "WithCooldown", cooldown)
		c.fails("OperationNotPermitted", "Disable its deregistration protection", "DeregisterImage", "ImageId", c.image)
		ok[gen.DisableImageDeregistrationProtectionResult](c, "DisableImageDeregistrationProtection", "ImageId", c.image)
	}
	c.fails("OperationNotPermitted", "until its cooldown period ends", "DeregisterImage", "ImageId", c.image)
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", *ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", c.image, "SourceRegion", region, "Name", "copy").ImageId)
	c.update(func(tx *store.Tx) error {
		i := *store.Images.Get(tx, c.image)
		i.ProtectedUntil = time.Now().Add(-time.Second)
		return store.Images.Put(tx, &i)
	})
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", c.image)
}

// A copy outlives its source, and waits for the copies of its snapshots.
func TestCopyImage(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	instance := c.running()
	copied := func(of, name string) *gen.Image {
		t.Helper()
		id := *ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", of, "SourceRegion", region, "Name", name).ImageId
		return ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", id).Images[0]
	}
	first := copied(c.image, "imported")
	if first.SourceImageId == nil || *first.SourceImageId != c.image || *first.SourceImageRegion != region {
		t.Errorf("it is not a copy of %s: %+v", c.image, first)
	}
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", c.image)
	ok[gen.Reservation](c, "RunInstances", "ImageId", *first.ImageId, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	c.fails("InvalidAMIName.Duplicate", "", "CopyImage", "SourceImageId", *first.ImageId, "SourceRegion", region, "Name", "imported")

	made := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", instance, "Name", "made", "NoReboot", "true").ImageId
	complete := func() {
		t.Helper()
		for s := range store.Snapshots.List(c.db.Stale()) {
			if s.State == model.SnapshotPending {
				c.tells(s.ID, model.SnapshotCompleted)
			}
		}
	}
	complete()
	second := copied(made, "again")
	if *second.State != "pending" {
		t.Errorf("the copy is %s before its snapshot is", *second.State)
	}
	complete()
	if now := ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", *second.ImageId).Images[0]; *now.State != "available" {
		t.Errorf("the copy is %s", *now.State)
	}
}

func TestAllowedImages(t *testing.T) {
	owner := newCloud(t)
	ok[gen.ModifyImageAttributeResult](owner, "ModifyImageAttribute", "ImageId", owner.image, "LaunchPermission.Add.1.Group", "all")
	c := owner.as(other, region)
	enable := func(c *cloud, state string) {
		ok[gen.EnableAllowedImagesSettingsResult](c, "EnableAllowedImagesSettings", "AllowedImagesSettingsState", state)
	}
	enable(c, "audit-mode")
	if c.listed("Filter.1.Name", "image-allowed", "Filter.1.Value.1", "false") != c.image {
		t.Error("an audit does not show what would be refused")
	}
	enable(c, "enabled")
	c.fails("InvalidAMIID.NotFound", "", "RunInstances", c.launch()...)
	enable(owner, "enabled")
	if owner.listed() != c.image {
		t.Error("an account's own image is hidden from it")
	}
	for _, k := range []struct{ provider, name, days, want string }{
		{"amazon", "*", "9", ""}, {owner.account, "another*", "9", ""}, {owner.account, "*", "0", ""}, {owner.account, "?*", "9", c.image},
	} {
		ok[gen.ReplaceImageCriteriaInAllowedImagesSettingsResult](c, "ReplaceImageCriteriaInAllowedImagesSettings",
			"ImageCriterion.1.ImageProvider.1", k.provider, "ImageCriterion.1.ImageName.1", k.name, "ImageCriterion.1.CreationDateCondition.MaximumDaysSinceCreated", k.days)
		if got := c.listed(); got != k.want {
			t.Errorf("%+v: listed is %q", k, got)
		}
	}
	c.run()
}
