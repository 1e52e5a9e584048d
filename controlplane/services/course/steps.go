package course

// The names that the instructions tell students to use.
const (
	firstName  = "first"
	webName    = "web"
	vpcName    = "course"
	volumeName = "data"
	shopName   = "shop"
	stackName  = "site"
)

// behavior is the code behind a step's text.
type behavior struct {
	// check returns nil if the step is solved, and an unmet error if it is not.
	check  func(*student) error
	panels []panel
	// question labels the answer, if the check needs one.
	question string
}

// panel is one part of a host view. read returns an unmet error if there is nothing to show.
type panel struct {
	title string
	read  func(*student) (string, error)
}

// steps has an entry for each step of the files in exercises.
var steps = map[string]behavior{
	"first-instance/launch":  {check: checkLaunch, panels: []panel{timeline(firstName), domain(firstName)}},
	"first-instance/connect": {check: checkSSH, panels: []panel{groupChains(firstName)}},
	"first-instance/restart": {check: checkRestart, panels: []panel{timeline(firstName), disks(firstName)}},

	"metadata/identity":    {check: checkIdentityDocument, panels: []panel{links(firstName)}},
	"metadata/role":        {check: checkRole, panels: []panel{roleUse}},
	"metadata/credentials": {check: checkRoleUsed, panels: []panel{roleUse}},

	"vpc/network": {check: checkNetwork, panels: []panel{subnetHosts}},
	"vpc/server":  {check: checkServer, panels: []panel{links(webName), routes(webName)}},
	"vpc/gateway": {check: checkGateway, panels: []panel{routes(webName), natChain(webName)}},

	"firewalls/stateful":  {check: checkStateful, panels: []panel{groupChains(webName)}},
	"firewalls/stateless": {check: checkStateless, panels: []panel{aclChains(webName)}},
	"firewalls/replies":   {check: checkReplies, panels: []panel{aclChains(webName)}},
	"firewalls/deny":      {check: checkDeny, panels: []panel{aclChains(webName)}},

	"snapshots/volume":   {check: checkVolume, panels: []panel{disks(firstName)}},
	"snapshots/snapshot": {check: checkSnapshot, panels: []panel{repository}},
	"snapshots/restore":  {check: checkRestore, panels: []panel{disks(firstName)}},

	"scaling/balancer": {check: checkBalancer, panels: []panel{balancerNodes}},
	"scaling/group":    {check: checkGroup, panels: []panel{targetHealth, newestBoot}},
	"scaling/grow":     {check: checkGrowth, panels: []panel{activities, targetHealth}},

	"faults/template": {check: checkTemplate, panels: []panel{targetHealth}},
	"faults/run":      {check: checkRecovery, panels: []panel{activities, targetHealth, newestBoot}},

	"bill/read":      {check: checkLargestCost, panels: []panel{usage}, question: "Usage type with the largest cost"},
	"bill/budget":    {check: checkBudget, panels: []panel{usage}},
	"bill/leftovers": {check: checkLeftovers, panels: []panel{usage}},

	"stacks/deploy":  {check: checkStack, panels: []panel{stackEvents}},
	"stacks/preview": {check: checkChangeSet, panels: []panel{stackEvents}},
	"stacks/execute": {check: checkExecution, panels: []panel{stackEvents}},
	"stacks/delete":  {check: checkStackDeleted, panels: []panel{stackEvents}},
}
