package ec2

import (
	"cmp"
	"errors"
	"iter"
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxVersionsNamed is how many versions one request may name.
const maxVersionsNamed = 200

// versionRow is a version with its template and its parameters.
type versionRow struct {
	*model.LaunchTemplateVersion
	template *model.LaunchTemplate
	data     *gen.ResponseLaunchTemplateData
}

func newVersionRow(t *model.LaunchTemplate, v *model.LaunchTemplateVersion) (versionRow, error) {
	row := versionRow{v, t, new(gen.ResponseLaunchTemplateData)}
	return row, unpackParameters(v, row.data)
}

var versionFilters = wire.FilterTable[versionRow]{Fields: map[string]func(versionRow) []string{
	"create-time":   func(r versionRow) []string { return resource.TimeValue(r.Created) },
	"ebs-optimized": func(r versionRow) []string { return resource.BoolValue(ptr.Val(r.data.EbsOptimized)) },
	"http-endpoint": ofMetadata(func(m *gen.LaunchTemplateInstanceMetadataOptions) *string { return m.HttpEndpoint }),
	"http-protocol-ipv4": ofMetadata(func(m *gen.LaunchTemplateInstanceMetadataOptions) *string {
		return m.HttpEndpoint // the IPv4 endpoint is enabled whenever the metadata service is
	}),
	"http-tokens": ofMetadata(func(m *gen.LaunchTemplateInstanceMetadataOptions) *string { return m.HttpTokens }),
	"iam-instance-profile": func(r versionRow) []string {
		if p := r.data.IamInstanceProfile; p != nil {
			return slices.Concat(resource.StringValue(ptr.Val(p.Arn)), resource.StringValue(ptr.Val(p.Name)))
		}
		return nil
	},
	"image-id":                  func(r versionRow) []string { return resource.StringValue(ptr.Val(r.data.ImageId)) },
	"instance-type":             func(r versionRow) []string { return resource.StringValue(ptr.Val(r.data.InstanceType)) },
	"is-default-version":        func(r versionRow) []string { return resource.BoolValue(r.Number == r.template.Default) },
	"kernel-id":                 func(r versionRow) []string { return resource.StringValue(ptr.Val(r.data.KernelId)) },
	"license-configuration-arn": resource.NoValue[versionRow],
	"network-card-index": func(r versionRow) (out []string) {
		for _, n := range r.data.NetworkInterfaces {
			if n.NetworkCardIndex != nil {
				out = append(out, resource.IntValue(*n.NetworkCardIndex)...)
			}
		}
		return out
	},
	"ram-disk-id": func(r versionRow) []string { return resource.StringValue(ptr.Val(r.data.RamDiskId)) },
}}

func ofMetadata(get func(*gen.LaunchTemplateInstanceMetadataOptions) *string) func(versionRow) []string {
	return func(r versionRow) []string {
		if r.data.MetadataOptions == nil {
			return nil
		}
		return resource.StringValue(ptr.Val(get(r.data.MetadataOptions)))
	}
}

func (a *API) describeLaunchTemplateVersions(c *action.Call, in *gen.DescribeLaunchTemplateVersionsRequest) (*gen.DescribeLaunchTemplateVersionsResult, error) {
	match, err := versionFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	all, scope, err := selectVersions(c, in)
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 1, Max: 200}.Page(store.Key("DescribeLaunchTemplateVersions", c.Account, c.Region, scope), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	var broken error
	rows, next := wire.Take(page, all, func(r versionRow) string { return r.ID }, func(r versionRow) bool {
		err := unpackParameters(r.LaunchTemplateVersion, r.data)
		broken = errors.Join(broken, err)
		return err == nil && match(r)
	})
	if broken != nil {
		return nil, broken
	}
	out := &gen.DescribeLaunchTemplateVersionsResult{LaunchTemplateVersions: make([]*gen.LaunchTemplateVersion, 0, len(rows)), NextToken: next}
	for _, r := range rows {
		v, err := a.toVersion(c, r.template, r.LaunchTemplateVersion, ptr.Val(in.ResolveAlias))
		if err != nil {
			return nil, err
		}
		out.LaunchTemplateVersions = append(out.LaunchTemplateVersions, v)
	}
	return out, nil
}

// selectVersions yields the requested versions in key order: the versions of one template, or the latest or default
// versions of all templates.
func selectVersions(c *action.Call, in *gen.DescribeLaunchTemplateVersionsRequest) (all iter.Seq[versionRow], scope string, err error) {
	if in.LaunchTemplateId == nil && in.LaunchTemplateName == nil {
		return versionsOfAll(c, in.Versions)
	}
	t, err := findTemplate(c, in.LaunchTemplateId, in.LaunchTemplateName)
	if err != nil {
		return nil, "", err
	}
	if len(in.Versions) > 0 {
		named := map[string]versionRow{}
		for _, said := range in.Versions {
			v, err := findVersion(c, t, &said)
			if err != nil {
				return nil, "", err
			}
			named[v.ID] = versionRow{v, t, new(gen.ResponseLaunchTemplateData)}
		}
		return inOrder(named), t.ID, nil
	}
	least, err := boundary(in.MinVersion, 1)
	if err != nil {
		return nil, "", err
	}
	most, err := boundary(in.MaxVersion, t.Latest)
	if err != nil {
		return nil, "", err
	}
	return func(yield func(versionRow) bool) {
		for v := range store.LaunchTemplateVersionsByTemplate.All(c, t.ID) {
			if v.Number >= least && v.Number <= most && !yield(versionRow{v, t, new(gen.ResponseLaunchTemplateData)}) {
				return
			}
		}
	}, t.ID, nil
}

func boundary(said *string, def int64) (int64, error) {
	if ptr.Val(said) == "" {
		return def, nil
	}
	n, err := strconv.ParseInt(*said, 10, 64)
	if err != nil {
		return 0, apierr.New("InvalidLaunchTemplateVersion.Malformed", "Invalid launch template version '%s': expecting a number.", apierr.Clip(*said))
	}
	return n, nil
}

func versionsOfAll(c *action.Call, versions []string) (iter.Seq[versionRow], string, error) {
	if len(versions) == 0 {
		return nil, "", apierr.New("MissingParameter", "Either the launch template ID or the launch template name must be specified, or the versions %s and %s.", latestVersion, defaultVersion)
	}
	named := map[string]versionRow{}
	for _, said := range versions {
		if said != latestVersion && said != defaultVersion {
			return nil, "", apierr.New("InvalidParameterValue",
				"Without a launch template ID or name, only the versions %s and %s can be described.", latestVersion, defaultVersion)
		}
		for t := range resource.OwnedRows(store.LaunchTemplatesByAccount)(c) {
			v, err := findVersion(c, t, &said)
			if err != nil {
				return nil, "", err
			}
			named[v.ID] = versionRow{v, t, new(gen.ResponseLaunchTemplateData)}
		}
	}
	return inOrder(named), "", nil
}

func inOrder(rows map[string]versionRow) iter.Seq[versionRow] {
	return slices.Values(slices.SortedFunc(maps.Values(rows), func(x, y versionRow) int { return cmp.Compare(x.ID, y.ID) }))
}

// toVersion describes a version. On request, it resolves an SSM parameter to its current image ID.
func (a *API) toVersion(c *action.Call, t *model.LaunchTemplate, v *model.LaunchTemplateVersion, resolve bool) (*gen.LaunchTemplateVersion, error) {
	row, err := newVersionRow(t, v)
	if err != nil {
		return nil, err
	}
	if resolve && ptr.Val(row.data.ImageId) != "" {
		image, err := a.launchImage(c, *row.data.ImageId)
		if err != nil {
			return nil, err
		}
		row.data.ImageId = &image.ID
	}
	return &gen.LaunchTemplateVersion{
		LaunchTemplateId: &t.ID, LaunchTemplateName: &t.Name, VersionNumber: &v.Number, VersionDescription: ptr.NonZero(v.Description),
		CreateTime: &v.Created, CreatedBy: &v.By, DefaultVersion: new(v.Number == t.Default), LaunchTemplateData: row.data,
	}, nil
}

// deleteLaunchTemplateVersions deletes the versions that it can, and reports an error for each of the others.
func (a *API) deleteLaunchTemplateVersions(c *action.Call, in *gen.DeleteLaunchTemplateVersionsRequest) (*gen.DeleteLaunchTemplateVersionsResult, error) {
	t, err := findTemplate(c, in.LaunchTemplateId, in.LaunchTemplateName)
	if err != nil {
		return nil, err
	}
	if len(in.Versions) > maxVersionsNamed {
		return nil, apierr.New("InvalidParameterValue", "The request specifies %d versions; the limit is %d.", len(in.Versions), maxVersionsNamed)
	}
	out := &gen.DeleteLaunchTemplateVersionsResult{
		SuccessfullyDeletedLaunchTemplateVersions:   []*gen.DeleteLaunchTemplateVersionsResponseSuccessItem{},
		UnsuccessfullyDeletedLaunchTemplateVersions: []*gen.DeleteLaunchTemplateVersionsResponseErrorItem{},
	}
	for _, said := range in.Versions {
		number, err := strconv.ParseInt(said, 10, 64)
		if err != nil {
			return nil, apierr.New("InvalidLaunchTemplateVersion.Malformed", "Invalid launch template version '%s': expecting a number.", apierr.Clip(said))
		}
		id := store.TemplateVersion(t.ID, number)
		code, message := "", ""
		switch {
		case store.LaunchTemplateVersions.Get(c, id) == nil:
			code, message = "launchTemplateVersionDoesNotExist", "The specified launch template version does not exist."
		case number == t.Default:
			code, message = "unexpectedError", "The default version of a launch template cannot be deleted. Set another version as the default first."
		}
		if code != "" {
			out.UnsuccessfullyDeletedLaunchTemplateVersions = append(out.UnsuccessfullyDeletedLaunchTemplateVersions, &gen.DeleteLaunchTemplateVersionsResponseErrorItem{
				LaunchTemplateId: &t.ID, LaunchTemplateName: &t.Name, VersionNumber: &number, ResponseError: &gen.ResponseError{Code: &code, Message: &message},
			})
			continue
		}
		if err := store.LaunchTemplateVersions.Delete(c.Tx, id); err != nil {
			return nil, err
		}
		out.SuccessfullyDeletedLaunchTemplateVersions = append(out.SuccessfullyDeletedLaunchTemplateVersions, &gen.DeleteLaunchTemplateVersionsResponseSuccessItem{
			LaunchTemplateId: &t.ID, LaunchTemplateName: &t.Name, VersionNumber: &number,
		})
	}
	for v := range store.LaunchTemplateVersionsByTemplate.All(c, t.ID) { // the newest first
		if v.Number == t.Latest {
			break
		}
		next := *t
		next.Latest = v.Number
		return out, store.LaunchTemplates.Put(c.Tx, &next)
	}
	return out, nil
}
