package imagebuilder

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const deregistered = "deregistered"

var (
	buildDate    = regexp.MustCompile(`\{\{\s*imagebuilder:buildDate\s*\}\}`)
	buildVersion = regexp.MustCompile(`\{\{\s*imagebuilder:buildVersion\s*\}\}`)
)

func (b *build) expand(text string) string {
	text = buildDate.ReplaceAllString(text, strings.ReplaceAll(*date(b.Created), ":", "-"))
	return buildVersion.ReplaceAllString(text, path.Base(b.ID))
}

// targets returns the distributions by their regions. The build's own region is always among them.
func (b *build) targets() map[string]*api.Distribution {
	all := map[string]*api.Distribution{b.Region: {}}
	for _, d := range ptr.Val(b.image.DistributionConfiguration).Distributions {
		all[*d.Region] = d
	}
	return all
}

// newAMI creates or copies the AMI for a region.
func (b *build) newAMI(region, action string, request value.Map) error {
	ami, tags := ptr.Val(b.targets()[region].AmiDistributionConfiguration), ec2Tags(b.ownTags())
	request["Name"] = b.expand(ptr.Or(ami.Name, fmt.Sprintf("%.100s {{imagebuilder:buildDate}}", *b.image.Name)))
	request["Description"] = ami.Description
	request["TagSpecifications"] = []value.Map{{"ResourceType": "image", "Tags": tags}, {"ResourceType": "snapshot", "Tags": tags}}
	out, err := b.call(region, action, request)
	b.AMIs[region] = out.Text("ImageId")
	return err
}

func (b *build) capture(*model.BuildStep) error {
	b.AMIs = map[string]string{}
	return b.newAMI(b.Region, "ec2:CreateImage", value.Map{"InstanceId": b.Instance})
}

func (b *build) copyToRegions(*model.BuildStep) (err error) {
	for region := range b.targets() {
		if region != b.Region {
			err = errors.Join(err, b.newAMI(region, "ec2:CopyImage", value.Map{"SourceImageId": b.AMIs[b.Region], "SourceRegion": b.Region}))
		}
	}
	return err
}

func (b *build) amiState(id string) string {
	return cmp.Or(ptr.Val(store.Images.Get(b.c, id)).State, deregistered)
}

func (b *build) checkAMIs(*model.BuildStep) (outcome error) {
	for _, id := range b.AMIs {
		if state := b.amiState(id); state == lifecycle.ImagePending {
			outcome = waiting("The snapshots are being saved.")
		} else if state != "available" {
			return fmt.Errorf("the AMI %s has the state %s", id, state)
		}
	}
	return outcome
}

// distribute hands the AMIs to their users. It is one transaction, so it happens everywhere or nowhere.
func (b *build) distribute(step *model.BuildStep) error {
	if err := b.checkAMIs(step); err != nil {
		return err
	}
	for region, d := range b.targets() {
		if err := b.distributeIn(region, d); err != nil {
			return err
		}
	}
	return nil
}

func (b *build) distributeIn(region string, d *api.Distribution) (err error) {
	id, ami := b.AMIs[region], ptr.Val(d.AmiDistributionConfiguration)
	do := func(name string, request value.Map) (out value.Map) {
		if err == nil {
			out, err = b.call(region, name, request)
		}
		return out
	}

	tags := ec2Tags(b.image.ImageRecipe.AmiTags, ami.AmiTags, b.ownTags())
	for _, tag := range tags {
		tag["Value"] = b.expand(tag.Text("Value"))
	}
	do("ec2:CreateTags", value.Map{"Resources": id, "Tags": tags})

	var grants []value.Map
	to := ptr.Val(ami.LaunchPermission)
	for member, names := range map[string][]string{
		"UserId": to.UserIds, "Group": to.UserGroups, "OrganizationArn": to.OrganizationArns, "OrganizationalUnitArn": to.OrganizationalUnitArns,
	} {
		grants = append(grants, kit.Map(names, func(name string) value.Map { return value.Map{member: name} })...)
	}
	if len(grants) > 0 {
		do("ec2:ModifyImageAttribute", value.Map{"ImageId": id, "LaunchPermission": value.Map{"Add": grants}})
	}

	for _, t := range d.LaunchTemplateConfigurations {
		made := do("ec2:CreateLaunchTemplateVersion",
			value.Map{"LaunchTemplateId": t.LaunchTemplateId, "SourceVersion": "$Default", "LaunchTemplateData": value.Map{"ImageId": id}})
		if ptr.Val(t.SetDefaultVersion) {
			do("ec2:ModifyLaunchTemplate", value.Map{"LaunchTemplateId": t.LaunchTemplateId, "DefaultVersion": made.Text("LaunchTemplateVersion.VersionNumber")})
		}
	}
	for _, p := range d.SsmParameterConfigurations {
		do("ssm:PutParameter", value.Map{"Name": p.ParameterName, "Value": id, "Type": "String", "DataType": p.DataType, "Overwrite": true})
	}
	return err
}
