// Package cfn has the CloudFormation providers of AWS Backup.
package cfn

import (
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{vault, plan, selection}

var vault = &provider.Provider{
	Type: "AWS::Backup::BackupVault", Key: "BackupVaultName",
	Name: provider.Name{Property: "BackupVaultName", Max: 50},
	Tags: provider.Tags{Property: "BackupVaultTags", ARN: provider.ByAttribute("BackupVaultArn").ARN},

	Create: provider.Op{Action: "backup:CreateBackupVault"},
	Read:   provider.Op{Action: "backup:DescribeBackupVault", Func: readLock},
	Delete: provider.Op{Action: "backup:DeleteBackupVault"},
	Settings: []provider.Setting{{
		Properties: []string{"Notifications"},
		Set:        provider.Op{Action: "backup:PutBackupVaultNotifications", Edit: unwrap("Notifications")},
		Unset:      provider.Op{Action: "backup:DeleteBackupVaultNotifications"},
		Get: provider.Op{Action: "backup:GetBackupVaultNotifications", Func: func(_ *provider.Resource, found provider.Map) {
			found["Notifications"] = found.Pick("BackupVaultEvents", "SNSTopicArn")
		}},
	}, {
		Properties: []string{"LockConfiguration"},
		Set:        provider.Op{Action: "backup:PutBackupVaultLockConfiguration", Edit: unwrap("LockConfiguration")},
		Unset:      provider.Op{Action: "backup:DeleteBackupVaultLockConfiguration"},
	}},
}

// unwrap returns an Edit for a request that has the members of a property at its top.
func unwrap(property string) func(*provider.Resource, provider.Map) {
	return func(r *provider.Resource, request provider.Map) {
		delete(request, property)
		for name, v := range r.Props.Map(property) {
			request[name] = v
		}
	}
}

func readLock(r *provider.Resource, found provider.Map) {
	if !found.Bool("Locked") {
		return
	}

	lock := found.Pick("MinRetentionDays", "MaxRetentionDays")
	found["LockConfiguration"] = lock
	if found.Has("LockDate") {
		lock.Set("ChangeableForDays", r.Props.Get("LockConfiguration.ChangeableForDays"))
		r.CannotCompare("LockConfiguration", "a vault has only the date on which its lock becomes final")
	}
}

var plan = &provider.Provider{
	Type: "AWS::Backup::BackupPlan", Key: "BackupPlanId",
	Tags: provider.Tags{Property: "BackupPlanTags", ARN: provider.ByAttribute("BackupPlanArn").ARN},
	Filled: map[string]string{
		"BackupPlan.BackupPlanRule.ScheduleExpression":         "cron(0 5 ? * * *)",
		"BackupPlan.BackupPlanRule.ScheduleExpressionTimezone": "Etc/UTC",
		"BackupPlan.BackupPlanRule.StartWindowMinutes":         "480",
		"BackupPlan.BackupPlanRule.CompletionWindowMinutes":    "10080",
	},

	Create: provider.Op{Action: "backup:CreateBackupPlan", Result: "BackupPlanId", Edit: planRequest},
	Read: provider.Op{Action: "backup:GetBackupPlan", Func: func(_ *provider.Resource, found provider.Map) {
		renameRules(found.Map("BackupPlan"), "Rules", "BackupPlanRule", "TargetBackupVaultName", "TargetBackupVault")
	}},
	Delete: provider.Op{Action: "backup:DeleteBackupPlan"},
	Settings: []provider.Setting{{
		Properties: []string{"BackupPlan"},
		Set:        provider.Op{Action: "backup:UpdateBackupPlan", Edit: planRequest},
	}},
}

func planRequest(r *provider.Resource, request provider.Map) {
	p := r.Props.Map("BackupPlan").Clone()
	renameRules(p, "BackupPlanRule", "Rules", "TargetBackupVault", "TargetBackupVaultName")
	request["BackupPlan"] = p
}

// renameRules translates a plan between the names of templates and those of the API.
func renameRules(plan provider.Map, oldList, newList, oldVault, newVault string) {
	for _, rule := range plan.Maps(oldList) {
		rule.Move(oldVault, newVault)
	}
	plan.Move(oldList, newList)
}

// A selection's ID is SELECTION_PLAN, as at AWS, because the API needs both.
var selection = &provider.Provider{
	Type: "AWS::Backup::BackupSelection",

	Create: provider.Op{Action: "backup:CreateBackupSelection", Func: func(r *provider.Resource, response provider.Map) {
		r.ID = response.Text("SelectionId") + "_" + response.Text("BackupPlanId")
	}},
	Read:   provider.Op{Action: "backup:GetBackupSelection", Edit: nameSelection},
	Delete: provider.Op{Action: "backup:DeleteBackupSelection", Edit: nameSelection},
}

func nameSelection(r *provider.Resource, request provider.Map) {
	request["SelectionId"], request["BackupPlanId"], _ = strings.Cut(r.ID, "_")
}
