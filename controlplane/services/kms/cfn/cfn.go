// Package cfn has the CloudFormation providers of KMS.
package cfn

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{key, alias}

var key = &provider.Provider{
	Type: "AWS::KMS::Key", Key: "KeyId", Tags: provider.ByPrefix("kms", "key/"),
	Rename:   map[string]string{"KeyPolicy": "Policy", "EnableKeyRotation": "KeyRotationEnabled"},
	Fixed:    map[string]string{"KeySpec": "SYMMETRIC_DEFAULT", "KeyUsage": "ENCRYPT_DECRYPT", "MultiRegion": "false", "Origin": "AWS_KMS"},
	Constant: []string{"BypassPolicyLockoutSafetyCheck"},
	Create: provider.Op{Action: "kms:CreateKey", Result: "KeyMetadata.KeyId", Edit: func(r *provider.Resource, request provider.Map) {
		if days := r.Props.Int("PendingWindowInDays", 30); days < 7 || days > 30 { // otherwise only the deletion would fail
			r.Fail("PendingWindowInDays must be between 7 and 30.")
		}
		for _, tag := range request.Maps("Tags") {
			tag.Move("Key", "TagKey")
			tag.Move("Value", "TagValue")
		}
	}},
	Read: provider.Op{Action: "kms:DescribeKey", Result: "KeyMetadata", Func: func(r *provider.Resource, found provider.Map) {
		if found.Has("DeletionDate") {
			r.Missing()
		}
	}},
	Delete: provider.Op{
		Action: "kms:ScheduleKeyDeletion", Uses: []string{"PendingWindowInDays"},
		Edit: func(r *provider.Resource, request provider.Map) {
			request["PendingWindowInDays"] = r.Props["PendingWindowInDays"]
		},
	},
	Settings: []provider.Setting{{
		Properties: []string{"Description"}, Defaults: provider.Map{"Description": ""},
		Set: provider.Op{Action: "kms:UpdateKeyDescription"},
	}, {
		Properties: []string{"EnableKeyRotation", "RotationPeriodInDays"},
		Set:        provider.Op{Func: setRotation},
		Get:        provider.Op{Action: "kms:GetKeyRotationStatus"},
	}, {
		Properties: []string{"Enabled"},
		Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
			enable(r, !r.Props.Has("Enabled") || r.Props.Bool("Enabled"))
		}},
	}, {
		Properties: []string{"KeyPolicy", "BypassPolicyLockoutSafetyCheck"},
		Set: provider.Op{Action: "kms:PutKeyPolicy", Edit: func(r *provider.Resource, request provider.Map) {
			request["Policy"] = cmp.Or(request.Text("Policy"), envelope.DefaultPolicy(r.As.Account))
		}},
		Get: provider.Op{Action: "kms:GetKeyPolicy"},
	}},
}

func enable(r *provider.Resource, on bool) {
	action := "kms:DisableKey"
	if on {
		action = "kms:EnableKey"
	}
	if r.Find().Bool("Enabled") != on {
		r.Call(action, provider.Map{"KeyId": r.ID})
	}
}

// setRotation needs an enabled key. Nobody can use a disabled key meanwhile, because the step is one transaction.
func setRotation(r *provider.Resource, _ provider.Map) {
	wasEnabled := r.Find().Bool("Enabled")
	enable(r, true)
	if r.Props.Bool("EnableKeyRotation") {
		r.Call("kms:EnableKeyRotation", provider.Map{"KeyId": r.ID, "RotationPeriodInDays": r.Props["RotationPeriodInDays"]})
	} else if !r.Creating() {
		r.Call("kms:DisableKeyRotation", provider.Map{"KeyId": r.ID})
	}
	enable(r, wasEnabled)
}

var alias = &provider.Provider{
	Type: "AWS::KMS::Alias", Key: "AliasName", Name: provider.Name{Property: "AliasName", Max: 256},
	Create:   provider.Op{Action: "kms:CreateAlias"},
	Read:     provider.Op{Func: readAlias},
	Delete:   provider.Op{Action: "kms:DeleteAlias"},
	Settings: []provider.Setting{{Properties: []string{"TargetKeyId"}, Set: provider.Op{Action: "kms:UpdateAlias"}}},
}

// readAlias looks up the row, because no action reads one alias without a permission on its key, and the list can be very long.
func readAlias(r *provider.Resource, found provider.Map) {
	r.Call("kms:ListAliases", provider.Map{"Limit": 1}) // for the permission
	row := store.KMSAliases.Get(r.As, envelope.AliasID(r.As.Account, r.As.Region, r.ID))
	if row == nil {
		r.Missing()
		return
	}

	found["AliasName"], found["TargetKeyId"] = row.Name, row.Key
	if arn.Is(r.Props.Text("TargetKeyId")) {
		found["TargetKeyId"] = r.As.ARN("kms", "key/"+row.Key)
	}
}
