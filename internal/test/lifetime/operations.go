package lifetime

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// operation is something that an owner does or suffers.
type operation struct {
	// args names the required arguments: an INSTANCE, SNAPSHOT, VOLUME or HOST that exists, or one of them after NEW-.
	args    string
	options []string
	// weight is how often seeds choose it.
	weight int
	// calm operations are never disturbed, usually because they are failures themselves.
	calm bool
	// onServer operations involve no host, so seeds interrupt the server instead.
	onServer bool
	// betweenSites operations take longer, and seeds also interrupt the link and the other site.
	betweenSites bool
	// whileAway is how many hosts it needs while others are absent. If it is zero, the operation needs all hosts.
	whileAway int
	// do skips the step if it does not apply. Otherwise it returns the operation, which runs after the step's fault was arranged.
	do func(o *Owner, args []string) func()
}

// operations is the vocabulary of scripts. A feature that touches stored data adds its operations here.
var operations map[string]operation

func init() { // the functions refer to the table
	operations = map[string]operation{
		"launch":    {args: "NEW-INSTANCE", options: []string{"data", "uefi", "encrypted"}, weight: 8, whileAway: 1, do: (*Owner).launch},
		"write":     {args: "INSTANCE", weight: 22, calm: true, whileAway: 1, do: (*Owner).write},
		"stop":      {args: "INSTANCE", weight: 6, whileAway: 1, do: (*Owner).stop},
		"hibernate": {args: "INSTANCE", weight: 4, whileAway: 1, do: (*Owner).hibernate},
		"start":     {args: "INSTANCE", weight: 12, whileAway: 1, do: (*Owner).start},
		"terminate": {args: "INSTANCE", weight: 1, whileAway: 1, do: (*Owner).terminate},

		"resize":        {args: "INSTANCE", options: []string{"data"}, weight: 2, whileAway: 1, do: (*Owner).resize},
		"create-volume": {args: "NEW-VOLUME", options: []string{"encrypted"}, weight: 1, calm: true, whileAway: 1, do: (*Owner).createVolume},
		"attach":        {args: "INSTANCE VOLUME", weight: 5, whileAway: 1, do: (*Owner).attach},
		"detach":        {args: "INSTANCE NEW-VOLUME", weight: 3, whileAway: 1, do: (*Owner).detach},

		"launch-stack": {args: "NEW-INSTANCE", weight: 2, calm: true, whileAway: 1, do: (*Owner).launchStack},
		"update-stack": {args: "INSTANCE", options: []string{"type"}, weight: 10, calm: true, whileAway: 1, do: (*Owner).updateStack},
		"delete-stack": {args: "INSTANCE", weight: 2, calm: true, do: (*Owner).deleteStack},

		"add-pool":     {args: "HOST", options: []string{"all"}, weight: 5, calm: true, do: (*Owner).addPool},
		"change-type":  {args: "INSTANCE", options: []string{"data"}, weight: 3, do: (*Owner).changeType},
		"move-to-pool": {args: "INSTANCE", options: []string{"data", "snapshot"}, weight: 6, do: (*Owner).moveToPool},
		"unmount-pool": {args: "HOST", options: []string{"lost"}, weight: 2, calm: true, do: (*Owner).unmountPool},

		"replicate-now": {args: "INSTANCE", weight: 2, calm: true, do: (*Owner).replicateNow},
		"choose-peer":   {args: "INSTANCE", weight: 4, do: (*Owner).choosePeer},
		"fill-peer":     {args: "INSTANCE", options: []string{"all"}, weight: 4, calm: true, do: (*Owner).fillPeer},
		"remove-pool":   {args: "HOST", weight: 2, calm: true, do: (*Owner).removePool},

		"snapshot":        {args: "INSTANCE NEW-SNAPSHOT", weight: 7, whileAway: 1, do: (*Owner).snapshot},
		"image":           {args: "INSTANCE NEW-SNAPSHOT", weight: 2, whileAway: 1, do: (*Owner).image},
		"delete-snapshot": {args: "SNAPSHOT", weight: 2, do: (*Owner).deleteSnapshot},
		"launch-from":     {args: "SNAPSHOT NEW-INSTANCE", weight: 3, whileAway: 1, do: (*Owner).launchFrom},
		"import":          {args: "SNAPSHOT NEW-INSTANCE", weight: 3, calm: true, do: (*Owner).importMachine},
		"rollback":        {args: "SNAPSHOT", weight: 8, whileAway: 1, do: (*Owner).rollback},
		"replace-root":    {args: "SNAPSHOT", weight: 2, do: (*Owner).replaceRoot},
		"swap-volume":     {args: "SNAPSHOT", options: []string{"data", "early", "backed-up"}, weight: 3, calm: true, do: (*Owner).swapVolume},
		"trade-roots":     {args: "INSTANCE INSTANCE", weight: 2, calm: true, do: (*Owner).tradeRoots},
		"clone":           {args: "INSTANCE NEW-INSTANCE", weight: 3, whileAway: 1, do: (*Owner).clone},

		"replicate":         {args: "INSTANCE", weight: 9, whileAway: 2, do: (*Owner).replicate},
		"interrupt-replica": {args: "INSTANCE", options: []string{"peer", "power"}, weight: 3, calm: true, do: (*Owner).interruptReplica},
		"fail-over":         {args: "HOST", weight: 6, calm: true, do: (*Owner).failOver},

		"go-away":          {args: "HOST", options: []string{"automatic", "busy", "crowded", "now"}, weight: 9, calm: true, whileAway: 2, do: (*Owner).goAway},
		"snapshot-absent":  {weight: 6, calm: true, whileAway: 1, do: (*Owner).snapshotAbsent},
		"fail-over-absent": {options: []string{"all", "last"}, weight: 14, calm: true, whileAway: 1, do: (*Owner).failOverAbsent},
		"fail-over-spread": {options: []string{"automatic"}, weight: 1, calm: true, do: (*Owner).failOverSpread},
		"wait":             {weight: 2, calm: true, whileAway: 1, do: (*Owner).wait},
		"recover-cluster":  {weight: 3, calm: true, whileAway: 1, do: (*Owner).recoverCluster},
		"come-back":        {options: []string{"last"}, weight: 9, calm: true, whileAway: 1, do: (*Owner).comeBack},
		"give-up":          {weight: 4, calm: true, whileAway: 1, do: (*Owner).giveUp},
		"mislay-absent":    {weight: 2, calm: true, whileAway: 1, do: (*Owner).mislayAbsent},
		"fail-back":        {args: "INSTANCE", weight: 10, do: (*Owner).failBack},
		"back-up-on-host":  {args: "HOST", calm: true, do: (*Owner).backUpOnHost},
		"pause-server":     {options: []string{"automatic", "released"}, weight: 2, calm: true, do: (*Owner).pauseServer},

		// Seeds leave these out, because the operations on hosts expect local disks.
		"add-osd":        {args: "HOST", do: (*Owner).addOSD},
		"remove-osd":     {args: "HOST", options: []string{"replace"}, do: (*Owner).removeOSD},
		"enter-ceph":     {do: (*Owner).enterCeph},
		"lose-ceph-host": {args: "HOST", options: []string{"reinstall"}, calm: true, do: (*Owner).loseCephHost},
		"adopt-ceph":     {calm: true, do: (*Owner).adoptCeph},

		"copy-to-peers":     {weight: 7, do: (*Owner).copyToPeers},
		"end-peer-copies":   {weight: 1, calm: true, do: (*Owner).endPeerCopies},
		"restore-from-peer": {args: "HOST", options: []string{"machine"}, weight: 5, calm: true, do: (*Owner).restoreFromPeer},

		"backup":  {weight: 5, whileAway: 1, do: (*Owner).backUp},
		"restore": {args: "INSTANCE", weight: 6, do: (*Owner).restore},

		"copy-to-site":      {weight: 2, betweenSites: true, do: (*Owner).copyToSite},
		"recover-at-site":   {options: []string{"drill"}, weight: 3, betweenSites: true, do: (*Owner).recoverAtSite},
		"visit-site":        {args: "INSTANCE", options: []string{"back"}, weight: 3, betweenSites: true, do: (*Owner).visitSite},
		"restore-from-site": {weight: 1, calm: true, do: (*Owner).restoreFromSite},

		"recovery-point": {args: "INSTANCE NEW-SNAPSHOT", weight: 6, do: (*Owner).recoveryPoint},
		"copy-point":     {args: "SNAPSHOT NEW-SNAPSHOT", weight: 6, do: (*Owner).copyPoint},
		"recover-volume": {args: "VOLUME NEW-VOLUME", weight: 2, calm: true, do: (*Owner).recoverVolume},
		"recover-files":  {weight: 2, calm: true, do: (*Owner).recoverFiles},

		"migrate":   {args: "INSTANCE", weight: 7, whileAway: 2, do: (*Owner).migrate},
		"drain":     {args: "HOST", weight: 2, do: (*Owner).drain},
		"maintain":  {args: "HOST", weight: 2, whileAway: 2, do: (*Owner).maintain},
		"retire":    {args: "HOST", weight: 2, do: (*Owner).retire},
		"lose":      {args: "HOST", weight: 2, calm: true, do: (*Owner).lose},
		"mislay":    {args: "HOST", weight: 1, calm: true, do: (*Owner).mislay},
		"reinstall": {args: "HOST", weight: 2, calm: true, do: (*Owner).reinstall},
		"readdress": {args: "HOST", weight: 1, calm: true, do: (*Owner).readdress},
		"power-cut": {options: []string{"late"}, weight: 1, calm: true, do: (*Owner).powerCut},

		"lose-in-maintenance": {args: "HOST", weight: 5, calm: true, do: (*Owner).loseInMaintenance},

		"write-files":     {options: []string{"encrypted"}, weight: 6, calm: true, whileAway: 1, do: (*Owner).writeFiles},
		"grow-files":      {weight: 1, do: (*Owner).growFiles},
		"move-files":      {options: []string{"pool"}, weight: 3, do: (*Owner).moveFiles},
		"replicate-files": {weight: 2, do: (*Owner).replicateFiles},
		"restore-files":   {options: []string{"copy"}, weight: 2, calm: true, do: (*Owner).restoreFiles},

		"link-networks": {weight: 2, calm: true, do: (*Owner).linkNetworks},
		"publish-names": {weight: 2, calm: true, do: (*Owner).publishNames},

		"put-object":     {weight: 4, whileAway: 1, do: (*Owner).putObject},
		"encrypt-bucket": {options: []string{"kms"}, weight: 2, calm: true, do: (*Owner).encryptBucket},
		"move-bucket":    {weight: 2, do: (*Owner).moveBucket},
		"restore-bucket": {weight: 2, do: (*Owner).restoreBucket},

		"put-versions":      {weight: 3, onServer: true, do: (*Owner).putVersions},
		"lock-version":      {options: []string{"hold"}, weight: 1, calm: true, do: (*Owner).lockVersion},
		"block-replication": {weight: 1, calm: true, do: (*Owner).blockReplication},
		"allow-replication": {weight: 4, calm: true, do: (*Owner).allowReplication},
		"move-vault":        {options: []string{"copy"}, weight: 2, onServer: true, do: (*Owner).moveVault},
		"restore-vault":     {options: []string{"copy"}, weight: 3, do: (*Owner).restoreVault},

		"lose-server":      {weight: 3, calm: true, do: (*Owner).loseServer},
		"lose-machine":     {args: "HOST", weight: 1, calm: true, do: (*Owner).loseMachine},
		"restore-cloud":    {weight: 1, calm: true, do: (*Owner).restoreCloud},
		"jump-clock":       {options: []string{"back", "restart"}, weight: 2, calm: true, do: (*Owner).jumpClock},
		"readdress-server": {weight: 1, calm: true, do: (*Owner).readdressServer},
		"upgrade":          {calm: true, do: (*Owner).upgrade},
		"remove-server":    {weight: 2, calm: true, do: (*Owner).removeServer},
	}
}

// population limits how many instances, snapshots and detached volumes seeds create, so that steps meet the same ones.
const population = 3

// PlaySeed plays steps that follow from a seed and the model, and then audits the cloud.
func (o *Owner) PlaySeed(seed uint64, steps int) error {
	rng := rand.New(rand.NewPCG(seed, 0))
	var names []string
	for _, name := range slices.Sorted(maps.Keys(operations)) {
		names = append(names, slices.Repeat([]string{name}, operations[name].weight)...)
	}

	for len(o.Played) < steps {
		if step, ok := o.choose(rng, pick(rng, names)); ok {
			if err := o.Do(step); err != nil {
				return err
			}
		}
	}
	return o.Audit()
}

func pick[T any](rng *rand.Rand, from []T) T { return from[rng.IntN(len(from))] }

// choose returns a step of an operation, unless its subjects do not exist.
func (o *Owner) choose(rng *rand.Rand, name string) (s Step, ok bool) {
	existing := map[string][]string{
		"INSTANCE": slices.Sorted(maps.Keys(o.instances)), "SNAPSHOT": slices.Sorted(maps.Keys(o.snapshots)),
		"VOLUME": slices.Sorted(maps.Keys(o.detached)), "HOST": slices.Clone(o.hosts),
	}
	for _, i := range existing["INSTANCE"] { // unlike h1, this keeps its meaning when a script is shrunk
		existing["HOST"] = append(existing["HOST"], "@"+i, "@"+i)
	}

	if o.files != nil {
		existing["HOST"] = append(existing["HOST"], "@files", "@files")
	}

	op := operations[name]
	s.Op = name
	for _, arg := range strings.Fields(op.args) {
		kind, isNew := strings.CutPrefix(arg, "NEW-")
		switch have := existing[kind]; {
		case isNew && len(have) < population:
			s.Args = append(s.Args, fmt.Sprint(strings.ToLower(kind[:1]), len(o.Played)+1))
		case !isNew && len(have) > 0:
			s.Args = append(s.Args, pick(rng, have))
		default:
			return s, false
		}
	}
	for _, option := range op.options {
		if rng.IntN(2) == 0 {
			s.Args = append(s.Args, option)
		}
	}

	if op.calm || rng.IntN(3) != 0 {
		return s, true
	}
	s.Fault, s.Machine = pick(rng, faults), pick(rng, existing["HOST"])
	if s.Fault == Power || s.Fault == Kill || s.Fault == Cut {
		s.After = time.Duration(1+rng.IntN(1+rng.IntN(40))) * 100 * time.Millisecond
		if rng.IntN(4) == 0 || op.onServer {
			s.Machine = Server
		}
		if op.betweenSites {
			s.Machine, s.After = pick(rng, []string{s.Machine, Link, Office}), s.After*time.Duration(1+rng.IntN(8))
		}
	}
	return s, true
}
