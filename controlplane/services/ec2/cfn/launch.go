package cfn

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

var versioned = []string{"LaunchTemplateData", "VersionDescription"}

// The note "versions" lists the last versions that the stack has created, newest first, each as NUMBER:DIGEST.
var launchTemplate = &provider.Provider{
	Type: "AWS::EC2::LaunchTemplate", Key: "LaunchTemplateId", Tags: provider.Tags{Mark: tags("launch-template").Mark},
	Name: provider.Name{Property: "LaunchTemplateName", Max: 128},
	Create: provider.Op{
		Action: "ec2:CreateLaunchTemplate", Result: "LaunchTemplate.LaunchTemplateId",
		Edit: func(r *provider.Resource, request Map) { r.ResolveImage(request.Map("LaunchTemplateData")) },
		Func: func(r *provider.Resource, _ Map) {
			r.Notes["versions"] = "1" + versionDigest(r)
		},
	},
	Read: provider.Op{
		Action: "ec2:DescribeLaunchTemplates", Key: "LaunchTemplateIds", Result: "LaunchTemplates.0",
		Func: func(r *provider.Resource, found Map) {
			found["LatestVersionNumber"], _, _ = strings.Cut(r.Notes["versions"], ":")
			found["DefaultVersionNumber"] = found.Text("DefaultVersionNumber")
			own := slices.DeleteFunc(found.Maps("Tags"), func(tag Map) bool { return strings.HasPrefix(tag.Text("Key"), "aws:") })
			found["TagSpecifications"] = []any{Map{"ResourceType": "launch-template", "Tags": own}}
		},
	},
	Delete: provider.Op{Action: "ec2:DeleteLaunchTemplate"},
	Settings: []provider.Setting{
		provider.SetBy(setVersion, versioned...).ReadBy(func(r *provider.Resource) Map {
			request := Map{"LaunchTemplateId": r.ID, "Versions": "$Latest"}
			found := r.Call("ec2:DescribeLaunchTemplateVersions", request).Map("LaunchTemplateVersions.0")
			r.RestateImage(found.Map("LaunchTemplateData"), r.Props.Text("LaunchTemplateData.ImageId"))
			return found
		}),
		provider.SetBy(setTemplateTags, "TagSpecifications"),
	},
}

func versionDigest(r *provider.Resource) string {
	return fmt.Sprintf(":%.8x", sha256.Sum256([]byte(value.JSON(r.Definition.Properties.Pick(versioned...)))))
}

// setVersion adds a version. A rollback instead deletes the added versions, because another number would replace instances.
func setVersion(r *provider.Resource) {
	versions, digest := strings.Fields(r.Notes["versions"]), versionDigest(r)
	if earlier := slices.IndexFunc(versions, func(v string) bool { return strings.HasSuffix(v, digest) }); earlier >= 0 && r.RollingBack() {
		for _, v := range versions[:earlier] {
			number, _, _ := strings.Cut(v, ":")
			r.Call("ec2:DeleteLaunchTemplateVersions", Map{"LaunchTemplateId": r.ID, "Versions": number})
		}
		versions = versions[earlier:]
	} else {
		request := r.Props.Pick(versioned...).With(Map{"LaunchTemplateId": r.ID})
		r.ResolveImage(request.Map("LaunchTemplateData"))
		added := r.Call("ec2:CreateLaunchTemplateVersion", request)
		versions = slices.Insert(versions, 0, added.Text("LaunchTemplateVersion.VersionNumber")+digest)
	}
	r.Notes["versions"] = strings.Join(versions[:min(len(versions), 20)], " ")
}

func setTemplateTags(r *provider.Resource) {
	if types := r.Props.Texts("TagSpecifications.*.ResourceType"); len(types) > 0 && !slices.Equal(types, []string{"launch-template"}) {
		r.Fail("TagSpecifications can have only the resource type launch-template. Put other tags into LaunchTemplateData.")
	}
	old, next := r.Old.List("TagSpecifications.0.Tags"), r.Props.List("TagSpecifications.0.Tags")
	if len(next) > 0 {
		r.Call("ec2:CreateTags", Map{"Resources": r.ID, "Tags": next})
	}
	if removed := value.Without(old, next); len(removed) > 0 { // a tag that has a new value does not match
		r.Call("ec2:DeleteTags", Map{"Resources": r.ID, "Tags": removed})
	}
}

// privateKeys is the path in Parameter Store of the keys that EC2 has generated.
const privateKeys = "/ec2/keypair/"

var keyPair = &provider.Provider{
	Type: "AWS::EC2::KeyPair", Tags: namedTags("key-pair", "KeyPairId"),
	Name: provider.Name{Property: "KeyName", Max: 255},
	Create: provider.Op{Uses: []string{"KeyType", "KeyFormat", "PublicKeyMaterial"}, Func: func(r *provider.Resource, _ Map) {
		if public := r.Props.Text("PublicKeyMaterial"); public != "" {
			r.Call("ec2:ImportKeyPair", Map{"KeyName": r.ID, "PublicKeyMaterial": []byte(public)})
			return
		}
		key := r.Call("ec2:CreateKeyPair", r.Props.Pick("KeyName", "KeyType", "KeyFormat"))
		r.Notes["parameter"] = privateKeys + key.Text("KeyPairId")
		r.Call("ssm:PutParameter", Map{"Name": r.Notes["parameter"], "Type": "SecureString", "Value": key["KeyMaterial"]})
	}},
	Read: provider.Op{Action: "ec2:DescribeKeyPairs", Key: "KeyNames", Result: "KeyPairs.0"},
	Delete: provider.Op{Action: "ec2:DeleteKeyPair", Key: "KeyName", Edit: func(r *provider.Resource, _ Map) {
		if name := r.Notes["parameter"]; name != "" {
			r.Try("ssm:DeleteParameter", Map{"Name": name})
		}
	}},
	Constant: []string{"KeyFormat", "PublicKeyMaterial"},
}

var placementGroup = &provider.Provider{
	Type: "AWS::EC2::PlacementGroup", Key: "GroupName", Tags: namedTags("placement-group", "GroupId"),
	Create: provider.Op{
		Action: "ec2:CreatePlacementGroup", Result: "PlacementGroup.GroupName",
		Edit: func(r *provider.Resource, request Map) {
			request["GroupName"], request["Strategy"] = r.GeneratedName(provider.Name{Max: 255}), cmp.Or(request.Text("Strategy"), "cluster")
		},
	},
	Read: readPart(func(r *provider.Resource) Map {
		return r.Call("ec2:DescribePlacementGroups", filters("group-name", r.ID)).Map("PlacementGroups.0")
	}),
	Delete: provider.Op{Action: "ec2:DeletePlacementGroup"},
}
