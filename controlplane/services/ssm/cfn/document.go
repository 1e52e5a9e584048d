package cfn

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

var versionProperties = []string{"Content", "DocumentFormat", "TargetType", "VersionName"}

var document = &provider.Provider{
	Type: "AWS::SSM::Document", Key: "Name", Name: provider.Name{Property: "Name", Max: 124}, Tags: provider.ByPrefix("ssm", "document/"),
	Constant: []string{"UpdateMethod"}, Ordered: []string{"Content"},
	Replaces: func(property string, _, next provider.Map) bool {
		return slices.Contains(versionProperties, property) && next.Text("UpdateMethod") != "NewVersion"
	},
	Create: provider.Op{Action: "ssm:CreateDocument", Edit: prefixName},
	Read:   provider.Op{Func: readDocument},
	Delete: provider.Op{Action: "ssm:DeleteDocument"},
	Settings: []provider.Setting{
		{Properties: []string{"UpdateMethod"}},
		{Properties: versionProperties, Set: provider.Op{Func: setVersion}},
	},
}

func readDocument(r *provider.Resource, found provider.Map) {
	maps.Copy(found, r.Try("ssm:DescribeDocument", provider.Map{"Name": r.ID}, "InvalidDocument").Map("Document"))
	if len(found) == 0 {
		r.Missing()
	}
	found["Content"] = r.Call("ssm:GetDocument", found.Pick("Name", "DocumentFormat"))["Content"]
}

// setVersion adds a version and makes it the default.
func setVersion(r *provider.Resource, _ provider.Map) {
	request, before := r.Props.Pick(versionProperties...), r.Find()
	request["Name"] = r.ID
	if r.Changed("TargetType") && !request.Has("TargetType") {
		request["TargetType"] = "/" // all types; the API cannot remove it
	}

	// A version's name must be unique, so a rollback returns to the version that has the name.
	version := ""
	if r.RollingBack() && request.Has("VersionName") {
		named := r.Try("ssm:DescribeDocument", request.Pick("Name", "VersionName"), "InvalidDocumentVersion")
		version = named.Text("Document.DocumentVersion")
		delete(request, "VersionName")
	}
	if version == "" || r.Changed("TargetType") {
		var added provider.Map
		if r.RollingBack() || r.Creating() {
			added = r.Try("ssm:UpdateDocument", request, "DuplicateDocumentContent")
		} else {
			added = r.Call("ssm:UpdateDocument", request)
		}
		version = cmp.Or(version, added.Text("DocumentDescription.DocumentVersion"), before.Text("LatestVersion"))
	}
	r.Call("ssm:UpdateDocumentDefaultVersion", provider.Map{"Name": r.ID, "DocumentVersion": version})

	// The next attempt at the update needs the name of the abandoned version.
	if abandoned := r.Notes["version"]; r.RollingBack() && abandoned != "" && abandoned != version {
		r.Try("ssm:DeleteDocument", provider.Map{"Name": r.ID, "DocumentVersion": abandoned}, "InvalidDocumentVersion")
	}
	r.Notes["version"] = version
}
