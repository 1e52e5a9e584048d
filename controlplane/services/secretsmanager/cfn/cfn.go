// Package cfn has the CloudFormation providers of Secrets Manager.
package cfn

import (
	"encoding/json"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{secret}

const current = "AWSCURRENT"

// These notes have the version that the stack has written last, and the one before the current update.
const (
	written       = "written"
	writtenBefore = "written before"
)

var valueProperties = []string{"SecretString", "GenerateSecretString"}

var secret = &provider.Provider{
	Type: "AWS::SecretsManager::Secret", Key: "SecretId", Name: provider.Name{Property: "Name", Max: 256}, Tags: provider.ByID,
	Hidden: []string{"SecretString"},
	Existing: func(r *provider.Resource) string {
		return r.Try("secretsmanager:DescribeSecret", provider.Map{"SecretId": r.Props["Name"]}).Text("ARN")
	},
	Create: provider.Op{
		Action: "secretsmanager:CreateSecret", Result: "ARN", Uses: valueProperties,
		Edit: func(r *provider.Resource, request provider.Map) { request["SecretString"] = newValue(r) },
		Func: func(r *provider.Resource, response provider.Map) { r.Notes[written] = response.Text("VersionId") },
	},
	Read: provider.Op{Action: "secretsmanager:DescribeSecret", Func: func(r *provider.Resource, found provider.Map) {
		if found.Has("DeletedDate") {
			r.Missing()
		}
	}},
	Delete: provider.Op{Action: "secretsmanager:DeleteSecret", Edit: func(_ *provider.Resource, request provider.Map) {
		request["ForceDeleteWithoutRecovery"] = true // as on AWS, so that the name can be used again
	}},
	Settings: []provider.Setting{
		{Properties: []string{"Description"}, Defaults: provider.Map{"Description": ""}, Set: update},
		{Properties: []string{"KmsKeyId"}, Defaults: provider.Map{"KmsKeyId": ""}, Set: update},
		{Properties: valueProperties, Set: provider.Op{Func: setValue}, Get: provider.Op{Func: readValue}},
	},
}

var update = provider.Op{Action: "secretsmanager:UpdateSecret"}

// newValue returns the given or a generated value, or nil if the template has neither.
func newValue(r *provider.Resource) any {
	if !r.Props.Has("GenerateSecretString") {
		return r.Props["SecretString"]
	}
	if r.Props.Has("SecretString") {
		r.Fail("Specify either SecretString or GenerateSecretString, but not both.")
	}

	rules := r.Props.Map("GenerateSecretString").Clone()
	template, key := rules.Text("SecretStringTemplate"), rules.Text("GenerateStringKey")
	delete(rules, "SecretStringTemplate")
	delete(rules, "GenerateStringKey")
	password := r.Call("secretsmanager:GetRandomPassword", rules).Text("RandomPassword")
	if template == "" && key == "" {
		return password
	}

	var object map[string]json.RawMessage
	if bounded.UnmarshalJSON(template, &object) != nil || object == nil || key == "" || object[key] != nil {
		r.Fail("SecretStringTemplate must be a JSON object, and GenerateStringKey must be a key that the object does not have.")
		return nil
	}
	object[key] = json.RawMessage(value.JSON(password))
	return value.JSON(object)
}

// setValue adds a version. A rollback makes the earlier version current again, because the template cannot reproduce a value
// that was generated or changed later.
func setValue(r *provider.Resource, _ provider.Map) {
	version := currentVersion(r)
	if r.RollingBack() {
		if before := r.Notes["version"]; before != "" && before != version {
			r.Call("secretsmanager:UpdateSecretVersionStage",
				provider.Map{"SecretId": r.ID, "VersionStage": current, "MoveToVersionId": before, "RemoveFromVersionId": version})
		}
		if r.Notes["stack version"] != "" {
			r.Notes[written] = r.Notes[writtenBefore]
		}
		delete(r.Notes, "stack version")
		return
	}

	if r.Notes["stack version"] != r.Stack.Previous { // several failed updates can precede one rollback
		r.Notes["stack version"], r.Notes["version"] = r.Stack.Previous, version
		r.Notes[writtenBefore] = r.Notes[written]
	}
	if text := newValue(r); text != nil {
		r.Notes[written] = r.Call(update.Action, provider.Map{"SecretId": r.ID, "SecretString": text}).Text("VersionId")
	}
}

// readValue compares versions, because the value must not get into the result of drift detection.
func readValue(r *provider.Resource, found provider.Map) {
	isOwn := currentVersion(r) == r.Notes[written]
	if r.Notes[written] == "" { // an earlier release has created the secret, or the stack has imported it
		isOwn = !r.Adopted && len(r.Find().Map("VersionIdsToStages")) == 1
	}

	for _, name := range valueProperties {
		found[name] = r.Props[name]
		if !isOwn {
			r.CannotCompare(name, "the stack may not have written the secret's current version")
		}
	}
}

func currentVersion(r *provider.Resource) string {
	for version, stages := range r.Find().Map("VersionIdsToStages") {
		if list, _ := stages.([]any); slices.Contains(list, current) {
			return version
		}
	}
	return ""
}
