package main

import (
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/compute/retire"
	"github.com/micacloud/mica/controlplane/console"
	"github.com/micacloud/mica/controlplane/console/equivalent"
	"github.com/micacloud/mica/controlplane/importrun"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/guest/machine"
	"github.com/micacloud/mica/internal/upkeep"
)

// roots lists the types that the pages send or receive as JSON, each under its name in TypeScript.
type roots struct {
	// The operator's API: hosts and servers.
	Host                adminapi.HostView
	HostDetail          adminapi.HostDetail
	HostChange          adminapi.HostChange
	Load                load.Load
	GuestLoad           adminapi.GuestLoad
	DataItem            copies.Item
	Retirement          retire.Status
	ServerRemoval       cluster.Removal
	PeerCopies          backup.PeerStatus
	Migration           adminapi.Migration
	AnyAccountJob       jobs.Summary
	CephStatus          cephcluster.Status
	Outlook             adminapi.Outlook
	Replication         adminapi.ReplicationView
	ReplicaStatus       replication.Status
	Overview            adminapi.Overview
	HostSummary         adminapi.HostSummary
	Started             adminapi.Started
	Departure           lifecycle.Departure
	HostPlan            maintenance.HostPlan
	OperatorJob         maintenance.Job
	Device              adminapi.DeviceView
	CPUModelGroup       cpumodel.Group
	Encryption          adminapi.Encryption
	HostEncryption      adminapi.HostEncryption
	Rebalancing         adminapi.Rebalancing
	RebalanceMove       adminapi.RebalanceMove
	RebalancePlan       rebalance.Plan
	OperatedLAN         adminapi.LANView
	Cluster             cluster.Overview
	Server              cluster.Seen
	JoinToken           cluster.NewToken
	Joining             daemon.Joining
	HostCheck           doctor.Check
	OnHost              agent.InstanceDetails
	LogRecord           consensus.LogRecord
	Fleet               adminapi.Fleet
	FleetInstance       adminapi.FleetInstance
	InstanceExplanation adminapi.Explanation
	OutsideAddress      adminapi.OutsideAddress
	AdvisoryFeed        adminapi.AdvisoryView

	// The operator's API: storage, upgrades, self-tests and imports.
	Pool           adminapi.PoolView
	HostVolume     adminapi.HostVolume
	VolumePlace    adminapi.VolumePlace
	PoolChange     adminapi.PoolChange
	CephChange     cephcluster.Change
	CephPreview    cephcluster.Preview
	Upgrade        cluster.Upgrade
	UpgradePlan    maintenance.UpgradePlan
	UpgradePackage upkeep.Package
	SelfTest       selftest.Run
	CloudSetting   adminapi.CloudSetting
	ImportSource   importrun.Source
	ImportKeys     importrun.Keys
	ImportRequest  importrun.Request
	ImportPlan     importrun.Plan
	ImportRun      importrun.Run
	SourceMachine  importrun.Machine
	SourceDisk     machine.Disk

	// The operator's API: other sites.
	Site             site.Status
	SiteLoss         site.Fire
	SiteStorage      model.SiteStorage
	SiteDrill        model.SiteDrill
	SiteCopy         site.Copy
	SiteInvitation   site.Invitation
	SiteVerification site.Verification
	SitePlan         site.Plan
	SiteJob          site.Job

	// Accounts and classes.
	NewAccount        adminapi.NewAccount
	AccountUsage      adminapi.AccountUsage
	AccountContents   accounts.Contents
	Quota             adminapi.QuotaView
	RunLimits         adminapi.RunLimits
	AccessExplanation iam.Explanation
	Class             adminapi.ClassView
	ClassDetails      adminapi.ClassDetails
	ClassStopped      adminapi.ClassStopped
	Person            adminapi.Student
	Student           adminapi.StudentView
	RosterImport      adminapi.RosterImport
	RosterChange      adminapi.RosterChange
	RosterResult      adminapi.RosterResult
	AccountLink       adminapi.AccountLink
	Downloads         console.Downloads
	SignInLinks       adminapi.SignInLinks
	CourseProgress    adminapi.CourseProgress
	ExerciseProgress  course.ExerciseProgress

	// Costs.
	UsageReport   adminapi.UsageReport
	AccountBudget adminapi.BudgetView
	BudgetChange  adminapi.BudgetChange
	Advice        adminapi.Advice
	AdviceItem    adminapi.AdviceItem
	Prices        adminapi.Prices
	Price         adminapi.PriceView
	Offering      adminapi.OfferingView
	Commitment    adminapi.CommitmentView

	// Backups.
	BackupStatus   backup.Status
	Backup         backup.View
	BackupItem     backup.Item
	BackupListing  backup.Listing
	BackupFile     backup.File
	BackupVerified backup.Verified
	BackupRestored backup.Restored

	// The console's own routes.
	Problems         problem.List
	Problem          problem.Problem
	ProblemTarget    operator.ProblemTarget
	Session          console.Welcome
	Visit            console.Visit
	SignOn           console.SignOn
	SignOnChoice     console.SignOnChoice
	ListedSession    console.ListedSession
	News             console.News
	LastStart        console.LastStart
	SelectorPreview  selector.Preview
	SelectorNames    selector.Names
	LaunchPlan       console.LaunchPlan
	Launched         console.Launched
	SentRequest      equivalent.Request
	Tools            equivalent.Tools
	Finding          console.Finding
	Reaches          console.Reaches
	ReachEnd         console.ReachEnd
	Job              console.InstanceJob
	InstanceSnapshot instancesnapshot.Snapshot

	// Recipes has the options of each recipe under the name in its route.
	Recipes struct {
		Launch          console.PageLaunch            `json:"launch"`
		VPC             recipe.VPCOptions             `json:"vpc"`
		Subnet          recipe.SubnetOptions          `json:"subnet"`
		InternetGateway recipe.InternetGatewayOptions `json:"internet-gateway"`
		NATGateway      recipe.NATGatewayOptions      `json:"nat-gateway"`
		VPN             recipe.VPNOptions             `json:"vpn"`
		Link            recipe.LinkOptions            `json:"vpn-link"`
		Unlink          recipe.LinkID                 `json:"vpn-unlink"`
	}
}
