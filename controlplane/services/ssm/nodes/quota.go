package nodes

import (
	"github.com/micacloud/mica/controlplane/compute/quota"
)

// The quotas on commands and sessions are Mica's own.
var (
	quotaDocuments = quota.Quota{
		Name: "ssm-documents", Default: 500, Error: "DocumentLimitExceeded", Noun: "documents", AWS: "ssm", Title: "Documents",
	}
	quotaAssociations = quota.Quota{
		Name: "ssm-associations", Default: 100, Error: "AssociationLimitExceeded", Noun: "associations", AWS: "ssm", Title: "Associations",
	}
	quotaCommands = quota.Quota{
		Name: "ssm-active-commands", Default: 100, Error: "ResourceLimitExceededException", Noun: "unfinished commands",
		AWS: "ssm", Title: "Unfinished commands",
	}
	quotaAutomations = quota.Quota{
		Name: "ssm-active-automations", Default: 100, Error: "AutomationExecutionLimitExceededException", Noun: "unfinished automations",
		AWS: "ssm", Title: "Concurrently running automations",
	}
	quotaWindows = quota.Quota{
		Name: "ssm-maintenance-windows", Default: 50, Error: "ResourceLimitExceededException", Noun: "maintenance windows",
		AWS: "ssm", Title: "Maintenance windows",
	}
	quotaSessions = quota.Quota{
		Name: "ssm-active-sessions", Default: 100, Error: "ResourceLimitExceededException", Noun: "active sessions",
		AWS: "ssm", Title: "Active sessions",
	}
)
