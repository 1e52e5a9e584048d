package ec2

import (
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The version aliases that every template has.
const (
	latestVersion  = "$Latest"
	defaultVersion = "$Default"
)

func (a *API) registerLaunchTemplates(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateLaunchTemplate", Resource: "+launch-template", Mutates: true}, a.createLaunchTemplate)
	wire.Check(r, "CreateLaunchTemplate", checkCreateLaunchTemplate)
	wire.Handle(r, wire.Spec{Name: "CreateLaunchTemplateVersion", Resource: "launch-template", Mutates: true}, a.createLaunchTemplateVersion)
	wire.Check(r, "CreateLaunchTemplateVersion", func(in *gen.CreateLaunchTemplateVersionRequest) error {
		if in.LaunchTemplateData == nil && in.SourceVersion != nil { // a form cannot carry an empty structure
			in.LaunchTemplateData = new(gen.RequestLaunchTemplateData)
		}
		return checkTemplate(in.VersionDescription, in.LaunchTemplateData)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeLaunchTemplates"}, a.describeLaunchTemplates)
	wire.Handle(r, wire.Spec{Name: "DescribeLaunchTemplateVersions"}, a.describeLaunchTemplateVersions)
	wire.Handle(r, wire.Spec{Name: "ModifyLaunchTemplate", Resource: "launch-template", Mutates: true}, a.modifyLaunchTemplate)
	wire.Handle(r, wire.Spec{Name: "DeleteLaunchTemplate", Resource: "launch-template", Mutates: true}, a.deleteLaunchTemplate)
	wire.Handle(r, wire.Spec{Name: "DeleteLaunchTemplateVersions", Resource: "launch-template", Mutates: true}, a.deleteLaunchTemplateVersions)
	wire.Handle(r, wire.Spec{Name: "GetLaunchTemplateData", Resource: "instance"}, a.getLaunchTemplateData)
}

var templateListing = resource.LaunchTemplates.Listing("DescribeLaunchTemplates", wire.PageLimits{Min: 1, Max: 200},
	resource.Fields[*model.LaunchTemplate]{
		"create-time":          func(t *model.LaunchTemplate) []string { return resource.TimeValue(t.Created) },
		"launch-template-name": func(t *model.LaunchTemplate) []string { return resource.StringValue(t.Name) },
	})

func noTemplateNamed(name string) error {
	return apierr.New("InvalidLaunchTemplateName.NotFoundException", "The specified launch template, with template name %s, does not exist.", apierr.Clip(name))
}

// templateNamed returns the caller's template with the given name, or nil.
func templateNamed(c *action.Call, name string) *model.LaunchTemplate {
	return store.LaunchTemplatesByName.First(c, store.Key(c.Account, c.Region, name))
}

// findTemplate returns the template that a request names by its id or by its name.
func findTemplate(c *action.Call, id, name *string) (*model.LaunchTemplate, error) {
	switch {
	case id != nil && name != nil:
		return nil, apierr.New("InvalidParameterCombination", "Specify either the launch template ID or the launch template name, not both.")
	case id != nil:
		return resource.LaunchTemplates.Require(c, ptr.Val(id))
	case name != nil:
		if t := templateNamed(c, *name); t != nil {
			return t, nil
		}
		return nil, noTemplateNamed(*name)
	}
	return nil, apierr.New("MissingParameter", "Either the launch template ID or the launch template name must be specified.")
}

// findVersion returns a version by its number, $Latest or $Default. No version means $Default.
func findVersion(c *action.Call, t *model.LaunchTemplate, said *string) (*model.LaunchTemplateVersion, error) {
	number := t.Default
	switch name := ptr.Val(said); name {
	case "", defaultVersion:
	case latestVersion:
		number = t.Latest
	default:
		var err error
		if number, err = strconv.ParseInt(name, 10, 64); err != nil || number < 1 {
			return nil, apierr.New("InvalidLaunchTemplateVersion.Malformed", "Invalid launch template version '%s': expecting a number, %s or %s.", apierr.Clip(name), latestVersion, defaultVersion)
		}
	}
	if v := store.LaunchTemplateVersions.Get(c, store.TemplateVersion(t.ID, number)); v != nil {
		return v, nil
	}
	return nil, apierr.New("InvalidLaunchTemplateId.VersionNotFound", "Could not find the specified version %d for the launch template with ID %s.", number, t.ID)
}

// templateName is EC2's pattern for template names.
var templateName = lazy.Regexp(`^[a-zA-Z0-9().\-/_]{3,128}$`)

func checkCreateLaunchTemplate(in *gen.CreateLaunchTemplateRequest) error {
	if !templateName.MatchString(ptr.Val(in.LaunchTemplateName)) {
		return apierr.New("InvalidLaunchTemplateName.MalformedException", "A launch template name must be between 3 and 128 characters, and may contain letters, numbers, and the following characters: - ( ) . / _.")
	}
	if err := resource.CheckTagSpecs(in.TagSpecifications, "launch-template"); err != nil {
		return err
	}
	return checkTemplate(in.VersionDescription, in.LaunchTemplateData)
}

func (a *API) createLaunchTemplate(c *action.Call, in *gen.CreateLaunchTemplateRequest) (*gen.CreateLaunchTemplateResult, error) {
	if templateNamed(c, *in.LaunchTemplateName) != nil {
		return nil, apierr.New("InvalidLaunchTemplateName.AlreadyExistsException", "Launch template name already in use.")
	}
	if err := a.cloud.CheckQuota(c, quotaTemplates, resource.LaunchTemplates.Count(c), 1); err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "launch-template")
	if err != nil {
		return nil, err
	}
	t := &model.LaunchTemplate{
		ID: ids.New(ids.LaunchTemplate), Owned: c.Owner(), Name: *in.LaunchTemplateName, Default: 1,
		Created: c.Now(), By: c.Actor, Tags: tags["launch-template"].Clone(),
	}
	c.Made = t.ID
	if _, err := putVersion(c, t, ptr.Val(in.VersionDescription), in.LaunchTemplateData); err != nil {
		return nil, err
	}
	return &gen.CreateLaunchTemplateResult{LaunchTemplate: toLaunchTemplate(t)}, nil
}

// putVersion adds a version to a template, and writes both.
func putVersion(c *action.Call, t *model.LaunchTemplate, description string, data *gen.RequestLaunchTemplateData) (*model.LaunchTemplateVersion, error) {
	if data.CpuOptions != nil && data.CpuOptions.NestedVirtualization != nil && !c.Knows(schema.GuestHardware) { // older servers would ignore it
		return nil, store.ErrUpgrading
	}
	if ptr.Val(data.Placement).AvailabilityZoneId != nil && !c.Knows(schema.ZoneIDs) { // likewise
		return nil, store.ErrUpgrading
	}
	q := ptr.Val(data.InstanceRequirements)
	newerRequirements := q.AcceleratorTotalMemoryMiB != nil || q.BaselinePerformanceFactors != nil || ptr.Val(q.RequireEncryptionInTransit)
	if (newerRequirements || unsupportedMember(data) != "") && !c.Knows(schema.LaunchOptions) { // likewise
		return nil, store.ErrUpgrading
	}
	parameters, err := packParameters(data)
	if err != nil {
		return nil, err
	}
	t.Made++
	t.Latest = t.Made
	v := &model.LaunchTemplateVersion{
		Account: c.Account,
		ID:      store.TemplateVersion(t.ID, t.Made), Template: t.ID, Number: t.Made, Description: description,
		Parameters: parameters, Created: c.Now(), By: c.Actor,
	}
	if err := store.LaunchTemplateVersions.Put(c.Tx, v); err != nil {
		return nil, err
	}
	return v, store.LaunchTemplates.Put(c.Tx, t)
}

func (a *API) createLaunchTemplateVersion(c *action.Call, in *gen.CreateLaunchTemplateVersionRequest) (*gen.CreateLaunchTemplateVersionResult, error) {
	t, err := findTemplate(c, in.LaunchTemplateId, in.LaunchTemplateName)
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaVersions, resource.Count(store.LaunchTemplateVersionsByTemplate.All(c, t.ID), nil), 1); err != nil {
		return nil, err
	}
	data := in.LaunchTemplateData
	if in.SourceVersion != nil {
		source, err := findVersion(c, t, in.SourceVersion)
		if err != nil {
			return nil, err
		}
		old := new(gen.RequestLaunchTemplateData)
		if err := unpackParameters(source, old); err != nil {
			return nil, err
		}
		overlay(old, data)
		data = old
	}
	next := *t
	v, err := putVersion(c, &next, ptr.Val(in.VersionDescription), data)
	if err != nil {
		return nil, err
	}
	out, err := a.toVersion(c, &next, v, ptr.Val(in.ResolveAlias))
	return &gen.CreateLaunchTemplateVersionResult{LaunchTemplateVersion: out}, err
}

func (a *API) describeLaunchTemplates(c *action.Call, in *gen.DescribeLaunchTemplatesRequest) (*gen.DescribeLaunchTemplatesResult, error) {
	wanted := in.LaunchTemplateIds
	for _, name := range in.LaunchTemplateNames {
		t := templateNamed(c, name)
		if t == nil {
			return nil, noTemplateNamed(name)
		}
		wanted = append(wanted, t.ID)
	}
	rows, next, err := templateListing.Page(c, wanted, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeLaunchTemplatesResult{LaunchTemplates: kit.Map(rows, toLaunchTemplate), NextToken: next}, err
}

func toLaunchTemplate(t *model.LaunchTemplate) *gen.LaunchTemplate {
	return &gen.LaunchTemplate{
		LaunchTemplateId: &t.ID, LaunchTemplateName: &t.Name, CreateTime: &t.Created, CreatedBy: &t.By,
		DefaultVersionNumber: &t.Default, LatestVersionNumber: &t.Latest, Tags: resource.ToTags(t.Tags),
	}
}

func (a *API) modifyLaunchTemplate(c *action.Call, in *gen.ModifyLaunchTemplateRequest) (*gen.ModifyLaunchTemplateResult, error) {
	t, err := findTemplate(c, in.LaunchTemplateId, in.LaunchTemplateName)
	if err != nil {
		return nil, err
	}
	if in.DefaultVersion == nil {
		return nil, resource.MissingParameter("SetDefaultVersion")
	}
	v, err := findVersion(c, t, in.DefaultVersion)
	if err != nil {
		return nil, err
	}
	next := *t
	next.Default = v.Number
	return &gen.ModifyLaunchTemplateResult{LaunchTemplate: toLaunchTemplate(&next)}, store.LaunchTemplates.Put(c.Tx, &next)
}

func (a *API) deleteLaunchTemplate(c *action.Call, in *gen.DeleteLaunchTemplateRequest) (*gen.DeleteLaunchTemplateResult, error) {
	t, err := findTemplate(c, in.LaunchTemplateId, in.LaunchTemplateName)
	if err != nil {
		return nil, err
	}
	for v := range store.LaunchTemplateVersionsByTemplate.All(c, t.ID) {
		if err := store.LaunchTemplateVersions.Delete(c.Tx, v.ID); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteLaunchTemplateResult{LaunchTemplate: toLaunchTemplate(t)}, store.LaunchTemplates.Delete(c.Tx, t.ID)
}
