package operator

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// RemotePrefix precedes the path of a request from another machine, which is signed for the service RemoteService.
const (
	RemotePrefix  = "/console/cli"
	RemoteService = "mica"
)

// A Route says who may use a part of the operator's API. Root on a server may use every route. Unless a route says otherwise, so
// may the operator account's root user, in the console or with a profile.
type Route struct {
	// Pattern is the method and the path below /v1/. A * stands for one segment.
	Pattern string
	// Audit is the route's name in the audit trail. Every route that changes something or returns an account's data has one.
	Audit string
	// Previews says that a request with the field dry_run changes nothing, so it is not recorded.
	Previews bool
	// Teachers opens the route to the teachers of the class that a request names, or of the student whose account it names.
	Teachers bool
	// SocketOnly is the reason why only root on a server may use the route. It continues "because".
	SocketOnly string
	// Machines is the reason why the route needs machine access, which only some browser sessions have besides root on a
	// server. It continues "because". Such a route never shows a key or opens a guest.
	Machines string
	// Streams says that the body is a large file, which is passed on unread.
	Streams bool
}

// ServerReason says why a command can use the route only as root on a server. It is empty if a profile is enough.
func (r Route) ServerReason() string { return cmp.Or(r.SocketOnly, r.Machines) }

// MachineRefusal explains why a browser session cannot use a route that needs machine access.
func (r Route) MachineRefusal() error {
	return apierr.WithStatus(http.StatusForbidden, NoMachineAccess,
		"this session has no machine access, which the request needs because %s; sign in with a link from `mica console-login`, "+
			"or run `mica cloud-setting set machine-access any` on a server", r.Machines)
}

// Refusal explains why a route with a ServerReason cannot be used from another machine.
func (r Route) Refusal() error {
	return apierr.WithStatus(http.StatusForbidden, "SocketOnly", "only root on a server can do this, because %s", r.ServerReason())
}

// FindRoute returns the route of a request, and the segments that its stars stand for. path is below /v1/, and not escaped.
func FindRoute(method, path string) (found Route, ids []string, ok bool) {
	segments := strings.Split(path, "/")
	if slices.ContainsFunc(segments, func(s string) bool { return s == "" || s == "." || s == ".." }) {
		return found, nil, false // the cleaned path would be another route
	}

	for _, r := range Routes {
		rest, same := strings.CutPrefix(r.Pattern, method+" ")
		if stars, matches := match(strings.Split(rest, "/"), segments); same && matches && (!ok || len(stars) < len(ids)) {
			found, ids, ok = r, stars, true
		}
	}
	return found, ids, ok
}

// CheckRoutes returns an error if Routes lacks one of a server's patterns, which have the form of http.ServeMux. A star in
// another route could otherwise open that route by mistake.
func CheckRoutes(patterns []string) error {
	for _, p := range patterns {
		method, path, ours := strings.Cut(wildcard.ReplaceAllString(p, "*"), " /v1/")
		if found, _, _ := FindRoute(method, path); ours && found.Pattern != method+" "+path {
			return fmt.Errorf("operator.Routes does not say who may use %s", p)
		}
	}
	return nil
}

var wildcard = regexp.MustCompile(`\{\w+\}`)

func match(pattern, segments []string) (stars []string, ok bool) {
	if len(pattern) != len(segments) {
		return nil, false
	}
	for n, want := range pattern {
		if want == "*" {
			stars = append(stars, segments[n])
		} else if want != segments[n] {
			return nil, false
		}
	}
	return stars, true
}

// The reasons for SocketOnly and Machines.
const (
	showsKeys      = "it shows or replaces keys that open the whole cloud"
	opensAccount   = "it gives lasting access to another account"
	opensGuest     = "it reaches into the guests of any account"
	usesFiles      = "it reads or writes any file or disk of a machine"
	sendsData      = "it sends every account's data to a place of the caller's choice"
	sendsInstances = "it sends any account's instances to another cloud"
	erasesCopies   = "it can erase the last copies of another site"
	runsCode       = "it runs a package as root on every machine"
	logsIn         = "it connects to other machines as the server, and reads their disks"
	isForServer    = "it concerns the server on which it runs"
	isInternal     = "only the web console's server uses it"
)

// Routes lists every route. A server does not start with a route that is missing here.
var Routes = slices.Concat(reads(
	"access/explain", "access/findings", "accounts", "accounts/*/run-limits", "accounts/usage", "advice", "advisories", "authority",
	"backups", "backups/*/contents", "backups/files", "backups/progress", "backups/summary", "balancers/findings", "buckets", "buckets/*/job",
	"budgets", "ceph", "certificate-checks", "client-vpns", "cluster", "commitments", "console-address", "copies", "cpu-models", "devices",
	"encryption", "events", "file-systems", "fleet", "hosts", "hosts/*", "hosts/*/doctor", "hosts/*/drain", "hosts/*/failover",
	"hosts/*/failover-chosen", "buckets/kept", "hosts/*/guests", "instances/*/migrate", "account-jobs",
	"hosts/*/removal", "hosts/*/restore", "hosts/*/retire", "image-aliases", "images", "instances", "instances/*", "instances/*/boots",
	"instances/*/host-keys", "instances/*/outside-ipv6", "jobs", "joining", "lans", "log/recent", "maintenance/plan", "members",
	"members/*/removal", "name-checks", "offerings", "outlook", "overview", "path", "peer-copies", "pools", "prices", "quotas", "quotas/requests",
	"rebalancing", "rebalancing/plan", "replication", "seal-keys", "self-tests/*", "sso", "sso/tests/*", "status", "strays", "tokens", "upgrade",
	"vpn-connections",
	"volumes/*/move", "cloud-settings", "cloud-settings/*", "replication/*", "clock",
	"hosts/*/pools/*/plan", "hosts/*/volumes", "imports", "self-tests/*/report", "volume-moves", "volume-sizes", "volumes/*/move-plan",
	"sites", "sites/*", "sites/*/copies", "sites/*/jobs/*", "site-loss",
), []Route{
	{Pattern: "GET classes", Teachers: true},
	{Pattern: "GET classes/*/contents", Teachers: true},
	{Pattern: "GET classes/*/students", Teachers: true},
	{Pattern: "GET course", Teachers: true},
	{Pattern: "GET accounts/*/contents", Teachers: true},
	{Pattern: "GET usage", Teachers: true},
	{Pattern: "POST classes/*/import", Audit: "ImportRoster", Previews: true, Teachers: true},
	{Pattern: "POST classes/*/links", Audit: "CreateSignInLinks", Teachers: true},
	{Pattern: "POST classes/*/stop", Audit: "StopClass", Teachers: true},
	{Pattern: "PUT classes/*/settings", Audit: "ModifyClass", Teachers: true},
	{Pattern: "POST classes", Audit: "CreateClass"},
	{Pattern: "POST classes/*/teachers", Audit: "InviteTeacher"},
	{Pattern: "POST classes/*/delete", Audit: "DeleteClass"},

	{Pattern: "POST accounts", Audit: "CreateAccount"},
	{Pattern: "POST accounts/*/delete", Audit: "DeleteAccount"},
	{Pattern: "POST accounts/*/reset", Audit: "ResetAccount", Teachers: true},
	{Pattern: "POST accounts/*/resume", Audit: "ResumeAccount"},
	{Pattern: "POST accounts/*/stop", Audit: "StopAccountInstances"},
	{Pattern: "POST accounts/*/suspend", Audit: "SuspendAccount"},
	{Pattern: "PUT accounts/*/budget", Audit: "SetBudget"},
	{Pattern: "DELETE accounts/*/budget", Audit: "RemoveBudget"},
	{Pattern: "PUT accounts/*/quotas", Audit: "SetQuotas"},
	{Pattern: "PUT accounts/*/run-limits", Audit: "SetRunLimits"},
	{Pattern: "POST quotas", Audit: "GrantQuota"},
	{Pattern: "DELETE keys/*", Audit: "EndAccessKey"},
	{Pattern: "POST accounts/*/link", Audit: "CreateAccountLink"},
	{Pattern: "POST accounts/*/recovery-link", Audit: "CreateRecoveryLink", Machines: opensAccount},
	{Pattern: "POST accounts/*/key", Audit: "ReplaceRootKey", SocketOnly: opensAccount},

	{Pattern: "PUT sso", Audit: "SetSingleSignOn", SocketOnly: "it lets the server of the caller's choice decide who is an operator"},
	{Pattern: "DELETE sso", Audit: "DeleteSingleSignOn"},
	{Pattern: "POST sso/tests", Audit: "TestSingleSignOn"},
	{Pattern: "POST sso/groups", Audit: "AddSingleSignOnGroup"},
	{Pattern: "DELETE sso/groups", Audit: "DeleteSingleSignOnGroup"},

	{Pattern: "GET problems"}, // the console gives other users their own account's problems
	{Pattern: "GET problems/targets"},
	{Pattern: "POST problems/mute", Audit: "MuteProblem"},
	{Pattern: "POST problems/unmute", Audit: "UnmuteProblem"},
	{Pattern: "POST problems/targets", Audit: "AddProblemTarget"},
	{Pattern: "POST problems/targets/remove", Audit: "RemoveProblemTarget"},
	{Pattern: "POST problems/targets/test", Audit: "TestProblemTarget"},

	{Pattern: "PUT advisories/*", Audit: "SetAdvisories"},
	{Pattern: "DELETE advisories/*", Audit: "DeleteAdvisories"},
	{Pattern: "GET geolocation"},
	{Pattern: "GET geolocation/locate"},
	{Pattern: "PUT geolocation", Audit: "ImportGeolocation"},
	{Pattern: "DELETE geolocation", Audit: "DeleteGeolocation"},
	{Pattern: "PUT prices", Audit: "SetPrices"},
	{Pattern: "POST offerings", Audit: "CreateOffering"},
	{Pattern: "POST offerings/*/remove", Audit: "DeleteOffering"},
	{Pattern: "POST commitments/*/end", Audit: "EndCommitment"},

	{Pattern: "PATCH hosts/*", Audit: "ModifyHost"},
	{Pattern: "DELETE hosts/*", Audit: "RemoveHost"},
	{Pattern: "POST hosts/*/approve", Audit: "ApproveHost"},
	{Pattern: "POST hosts/*/cordon", Audit: "CordonHost"},
	{Pattern: "POST hosts/*/uncordon", Audit: "UncordonHost"},
	{Pattern: "POST hosts/*/drain", Audit: "DrainHost"},
	{Pattern: "POST hosts/*/start-drained", Audit: "StartDrainedInstances"},
	{Pattern: "POST hosts/*/failover", Audit: "FailOverHost"},
	{Pattern: "POST hosts/*/failover-chosen", Audit: "FailOverHost"},
	{Pattern: "POST buckets/failover", Audit: "FailOverBuckets", Previews: true},
	{Pattern: "DELETE buckets/*/kept", Audit: "DiscardKeptBucket"},
	{Pattern: "POST hosts/*/restore", Audit: "RestoreHost"},
	{Pattern: "POST hosts/*/retire", Audit: "RetireHost"},
	{Pattern: "POST hosts/*/add-device", Audit: "AddDevice"},
	{Pattern: "POST hosts/*/remove-device", Audit: "RemoveDevice"},
	{Pattern: "POST hosts/*/disable-device", Audit: "DisableDevice"},
	{Pattern: "POST hosts/*/enable-device", Audit: "EnableDevice"},
	{Pattern: "POST maintenance", Audit: "MaintainHosts"},
	{Pattern: "POST jobs/*/cancel", Audit: "CancelOperatorJob"},
	{Pattern: "PUT cpu-models", Audit: "SetCPUModel"},
	{Pattern: "PUT cloud-settings/*", Audit: "SetCloudSetting"},
	{Pattern: "PUT cloud-settings/machine-access", Audit: "SetMachineAccess", Machines: "it decides who may become root on the machines"},
	{Pattern: "PUT rebalancing", Audit: "SetRebalancing", Previews: true},

	{Pattern: "POST instances/*/migrate", Audit: "MigrateInstance"},
	{Pattern: "POST instances/*/start", Audit: "StartAccountInstance"},
	{Pattern: "POST instances/*/stop", Audit: "StopAccountInstance"},
	{Pattern: "POST instances/*/reboot", Audit: "RebootAccountInstance"},
	{Pattern: "POST instances/*/terminate", Audit: "TerminateAccountInstance"},
	{Pattern: "POST account-jobs/*/cancel", Audit: "CancelAccountJob"},
	{Pattern: "POST strays/*/adopt", Audit: "AdoptGuest"},
	{Pattern: "DELETE strays/*", Audit: "EndGuest"},
	{Pattern: "GET instances/*/console", SocketOnly: opensGuest},
	{Pattern: "GET instances/*/screen", SocketOnly: opensGuest},
	{Pattern: "GET endpoints/*/tunnel", SocketOnly: opensGuest},
	{Pattern: "GET ssm-sessions/*/channel", SocketOnly: isInternal},

	{Pattern: "POST lans", Audit: "CreateLAN"},
	{Pattern: "POST lans/*/change", Audit: "ModifyLAN"},
	{Pattern: "POST lans/*/remove", Audit: "DeleteLAN"},
	{Pattern: "PUT encryption", Audit: "SetTunnelEncryption"},
	{Pattern: "POST path", Audit: "ProbePath"},

	{Pattern: "POST image-aliases", Audit: "SetImageAlias"},
	{Pattern: "DELETE image-aliases", Audit: "DeleteImageAlias"},
	{Pattern: "POST images", SocketOnly: usesFiles},
	{Pattern: "PUT images/file", SocketOnly: usesFiles},
	{Pattern: "POST self-tests", Audit: "StartSelfTest", Machines: usesFiles},
	{Pattern: "POST self-tests/guests", Audit: "PrepareSelfTest", Machines: usesFiles},
	{Pattern: "GET import-targets/*", SocketOnly: isForServer},

	{Pattern: "POST imports/keys", Audit: "ReadImportHostKey", Machines: logsIn},
	{Pattern: "POST imports/machines", Audit: "ListImportSource", Machines: logsIn},
	{Pattern: "POST imports/plan", Audit: "PlanMachineImport", Machines: logsIn},
	{Pattern: "POST imports", Audit: "StartMachineImport", Machines: logsIn},
	{Pattern: "POST imports/*/resume", Audit: "ResumeMachineImport", Machines: logsIn},
	{Pattern: "DELETE imports/*", Audit: "DeleteMachineImport"},

	{Pattern: "POST volumes/*/trim", Audit: "TrimVolume"},
	{Pattern: "POST volumes/*/move", Audit: "MoveVolume"},
	{Pattern: "POST volumes/*/pool/*", Audit: "MoveVolume"},
	{Pattern: "DELETE hosts/*/pools/*", Audit: "RemovePool"},
	{Pattern: "PATCH hosts/*/pools/*", Audit: "ModifyPool", Machines: usesFiles},
	{Pattern: "POST hosts/*/pools/*", Audit: "AddPool", Machines: usesFiles},
	{Pattern: "POST ceph", Audit: "ModifyCeph", Machines: usesFiles},
	{Pattern: "PATCH replication", Audit: "SetReplication"},
	{Pattern: "POST replication/*/now", Audit: "ReplicateNow"},
	{Pattern: "PUT replication/*/peer", Audit: "SetReplicaPeer"},
	{Pattern: "PUT peer-copies", Audit: "SetPeerCopies"},
	{Pattern: "POST peer-copies/verify", Audit: "VerifyPeerCopies"},

	{Pattern: "POST buckets/*/scrub", Audit: "ScrubBucket"},
	{Pattern: "DELETE buckets/*/job", Audit: "CancelBucketJob"},
	{Pattern: "POST buckets/restore", Audit: "RestoreBucket", Previews: true},
	{Pattern: "POST buckets/move", Audit: "MoveBucket", Previews: true},
	{Pattern: "POST bucket-store", SocketOnly: isForServer},

	{Pattern: "PUT backups/schedule", Audit: "ScheduleBackups"},
	{Pattern: "DELETE backups", Audit: "TurnOffBackups"},
	{Pattern: "DELETE backups/copy", Audit: "EndBackupCopy"},
	{Pattern: "POST backups/now", Audit: "CreateBackup"},
	{Pattern: "POST backups/verify", Audit: "VerifyBackup"},
	{Pattern: "POST backups/restore", Audit: "RestoreFromBackup", Previews: true},
	{Pattern: "GET backups/download", Audit: "DownloadFromBackup"},
	{Pattern: "PUT backups", Audit: "ScheduleBackups", Machines: sendsData},
	{Pattern: "PUT backups/copy", Audit: "SetBackupCopy", Machines: sendsData},
	{Pattern: "POST backups/key", SocketOnly: showsKeys},

	{Pattern: "POST sites/*/invitation", Audit: "InviteSite", Machines: usesFiles},
	{Pattern: "PUT sites/*", Audit: "AddSite", Machines: sendsData},
	{Pattern: "PATCH sites/*", Audit: "ModifySite", Machines: sendsData},
	{Pattern: "DELETE sites/*", Audit: "RemoveSite", Machines: erasesCopies},
	{Pattern: "POST sites/*/copy", Audit: "CopyBackupToSite"},
	{Pattern: "POST sites/*/verify", Audit: "VerifySite"},
	{Pattern: "POST sites/*/recover", Audit: "RecoverSite", Previews: true},
	{Pattern: "POST sites/*/move", Audit: "MoveToSite", Machines: sendsInstances},
	{Pattern: "POST sites/*/seed", Audit: "SeedSite", Machines: usesFiles},
	{Pattern: "POST sites/*/import", Audit: "ImportSiteCopy", Machines: usesFiles},
	{Pattern: "GET sites/*/blobs/*", SocketOnly: usesFiles},
	{Pattern: "POST recovery-key", SocketOnly: showsKeys},

	{Pattern: "POST joining", Audit: "OpenClusterPort"},
	{Pattern: "POST tokens", Audit: "CreateJoinToken"},
	{Pattern: "DELETE tokens/*", Audit: "RevokeJoinToken"},
	{Pattern: "DELETE members/*", Audit: "RemoveServer"},
	{Pattern: "PUT api-address", Audit: "SetAPIAddress"},
	{Pattern: "DELETE api-address", Audit: "RemoveAPIAddress"},
	{Pattern: "POST upgrade", Audit: "FinishUpgrade"},
	{Pattern: "POST shutdown", Audit: "ShutDownCluster"},
	{Pattern: "POST shutdown/plan", Audit: "PlanShutdown"},
	{Pattern: "POST mail/test", Audit: "SendTestMail"},
	{Pattern: "POST upgrade/job", Audit: "UpgradeCluster", Machines: runsCode},
	{Pattern: "POST upgrade/plan", Audit: "PlanUpgrade", Machines: runsCode},
	{Pattern: "POST upgrade/package", Audit: "UploadPackage", Machines: runsCode, Streams: true},
	{Pattern: "PUT upgrade/package", SocketOnly: runsCode},
	{Pattern: "GET access", SocketOnly: showsKeys},
	{Pattern: "GET backup", SocketOnly: showsKeys},
	{Pattern: "GET log", SocketOnly: "it shows the stored rows of every account"},
	{Pattern: "POST authority", SocketOnly: showsKeys},
	{Pattern: "POST authority/drop", SocketOnly: showsKeys},
	{Pattern: "POST seal-keys", SocketOnly: showsKeys},
	{Pattern: "POST members/*/forget-key", SocketOnly: showsKeys},
	{Pattern: "GET readdress", SocketOnly: isForServer},
	{Pattern: "POST readdress", SocketOnly: isForServer},
	{Pattern: "POST recover", SocketOnly: isForServer},
	{Pattern: "POST console-login", SocketOnly: "it signs in without any credentials"},
	{Pattern: "POST console-password", SocketOnly: isInternal},
	{Pattern: "POST console-sessions", SocketOnly: isInternal},
	{Pattern: "POST invitation", SocketOnly: isInternal},
	{Pattern: "POST sso/student", SocketOnly: isInternal},
	{Pattern: "POST sso/tests/callback", SocketOnly: isInternal},
})

func reads(paths ...string) (routes []Route) {
	for _, path := range paths {
		routes = append(routes, Route{Pattern: "GET " + path})
	}
	return routes
}
