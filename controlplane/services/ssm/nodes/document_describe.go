package nodes

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func documentOwner(d *model.SSMDocument) string { return cmp.Or(d.Account, "Amazon") }

func (d loaded) description() *ssm.DocumentDescription {
	v := d.version
	return &ssm.DocumentDescription{
		Name: &d.Name, DisplayName: optional(v.DisplayName), VersionName: optional(v.Name), Owner: new(documentOwner(d.SSMDocument)),
		Hash: new(d.hash()), HashType: new("Sha256"), CreatedDate: optional(v.Created), Status: new("Active"),
		DocumentVersion: decimal(v.Number), LatestVersion: decimal(d.Latest), DefaultVersion: decimal(d.Default),
		Description: optional(d.parsed.Description), SchemaVersion: new(string(d.parsed.SchemaVersion)), PlatformTypes: []string{"Linux"},
		DocumentType: &d.Type, DocumentFormat: &v.Format, TargetType: optional(d.TargetType), Tags: tagList(d.Tags),
		Parameters: kit.Map(slices.Sorted(maps.Keys(d.parsed.Parameters)), func(name string) *ssm.DocumentParameter {
			p := d.parsed.Parameters[name]
			out := &ssm.DocumentParameter{Name: &name, Type: &p.Type, Description: optional(p.Description)}
			if p.Default != nil {
				out.DefaultValue = new(strings.Join(p.Defaults(), "\n"))
			}
			return out
		}),
	}
}

func describeDocument(c *action.Call, in *ssm.DescribeDocumentRequest) (*ssm.DescribeDocumentResult, error) {
	d, err := loadDocument(c, *in.Name, ptr.Val(in.DocumentVersion), ptr.Val(in.VersionName))
	if err != nil {
		return nil, err
	}
	return &ssm.DescribeDocumentResult{Document: d.description()}, nil
}

func getDocument(c *action.Call, in *ssm.GetDocumentRequest) (*ssm.GetDocumentResult, error) {
	d, err := loadDocument(c, *in.Name, ptr.Val(in.DocumentVersion), ptr.Val(in.VersionName))
	if err != nil {
		return nil, err
	}
	v, format := d.version, ptr.Or(in.DocumentFormat, "JSON")
	content, err := document.Convert(v.Content, v.Format, format)
	if err != nil {
		return nil, invalid("Cannot convert the document: %v.", err)
	}
	return &ssm.GetDocumentResult{
		Name: &d.Name, DisplayName: optional(v.DisplayName), VersionName: optional(v.Name), DocumentVersion: decimal(v.Number),
		CreatedDate: optional(v.Created), Status: new("Active"), Content: &content, DocumentType: &d.Type, DocumentFormat: &format,
	}, nil
}

// describeDocumentPermission exists because Terraform calls it for every document.
func describeDocumentPermission(c *action.Call, in *ssm.DescribeDocumentPermissionRequest) (*ssm.DescribeDocumentPermissionResponse, error) {
	_, err := ownDocument(c, *in.Name)
	return &ssm.DescribeDocumentPermissionResponse{AccountIds: []string{}, AccountSharingInfoList: []*ssm.AccountSharingInfo{}}, err
}

func documentFilter(c *action.Call, in *ssm.ListDocumentsRequest) *filter[*model.SSMDocument] {
	type row = *model.SSMDocument
	f := &filter[row]{tags: func(d row) model.Tags { return d.Tags }, fields: map[string]func(row) string{
		"Name": func(d row) string { return d.Name }, "Owner": documentOwner, "DocumentType": func(d row) string { return d.Type },
		"PlatformTypes": func(row) string { return "Linux" }, "TargetType": func(d row) string { return d.TargetType },
	}}
	add := func(key string, values ...string) {
		switch {
		case key == "Name":
			f.add(key, "BeginWith", values...)
		case key == "Owner" && slices.Contains(values, "All"):
		case key == "Owner" && (slices.Contains(values, "Self") || slices.Contains(values, "self")):
			f.add(key, "", append([]string{c.Account}, values...)...)
		default:
			f.add(key, "", values...)
		}
	}
	for _, x := range in.Filters {
		add(ptr.Val(x.Key), x.Values...)
	}
	for _, x := range in.DocumentFilterList {
		add(*x.Key, *x.Value)
	}
	return f
}

func listDocuments(c *action.Call, in *ssm.ListDocumentsRequest) (*ssm.ListDocumentsResult, error) {
	all := slices.Collect(store.SSMDocuments.Prefix(c, store.Key(c.Account, c.Region, "")))
	for _, name := range document.Builtins() {
		if d, err := findDocument(c, name); err == nil && d.ID == "" {
			all = append(all, d)
		}
	}
	slices.SortFunc(all, func(a, b *model.SSMDocument) int { return cmp.Compare(a.Name, b.Name) })
	rows, next, err := documentFilter(c, in).page(c, in.MaxResults, in.NextToken, kit.Listing[*model.SSMDocument]{
		Name: "ListDocuments", Rows: slices.Values(all), Key: func(d *model.SSMDocument) string { return d.Name },
	})
	out := &ssm.ListDocumentsResult{NextToken: next, DocumentIdentifiers: []*ssm.DocumentIdentifier{}}
	for _, row := range rows {
		d, err := loadDocument(c, row.Name, "", "")
		if err != nil {
			return nil, err
		}
		x := d.description()
		out.DocumentIdentifiers = append(out.DocumentIdentifiers, &ssm.DocumentIdentifier{
			Name: x.Name, CreatedDate: x.CreatedDate, DisplayName: x.DisplayName, Owner: x.Owner, VersionName: x.VersionName,
			PlatformTypes: x.PlatformTypes, DocumentVersion: x.DocumentVersion, DocumentType: x.DocumentType,
			SchemaVersion: x.SchemaVersion, DocumentFormat: x.DocumentFormat, TargetType: x.TargetType, Tags: x.Tags,
		})
	}
	return out, err
}

func listDocumentVersions(c *action.Call, in *ssm.ListDocumentVersionsRequest) (*ssm.ListDocumentVersionsResult, error) {
	type row = *model.SSMDocumentVersion
	d, err := findDocument(c, *in.Name)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "ListDocumentVersions", Rows: versions(c, d), Key: func(v row) string { return v.ID },
	})
	return &ssm.ListDocumentVersionsResult{NextToken: next, DocumentVersions: kit.Map(rows, func(v row) *ssm.DocumentVersionInfo {
		return &ssm.DocumentVersionInfo{
			Name: &d.Name, DisplayName: optional(v.DisplayName), DocumentVersion: decimal(v.Number), VersionName: optional(v.Name),
			CreatedDate: optional(v.Created), IsDefaultVersion: new(v.Number == d.Default), DocumentFormat: &v.Format, Status: new("Active"),
		}
	})}, err
}
