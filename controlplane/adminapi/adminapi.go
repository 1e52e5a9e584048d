// Package adminapi serves the mica command over the local admin socket, for operations
// that the AWS API lacks. Its callers are root on the server's own machine.
package adminapi

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/advice"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts sends the operator's requests to the hosts.
type Hosts interface {
	Explain(ctx context.Context, host, instance string) ([]byte, error)
	Probe(ctx context.Context, host string, p *agentpb.Probe) (*agentpb.ProbeResult, error)
	BeginWatch(ctx context.Context, host string, w *agentpb.Watch) error
	EndWatch(ctx context.Context, host string, w *agentpb.EndWatch) (*agentpb.WatchResult, error)
	OpenConsole(ctx context.Context, host, instance string) (io.ReadWriteCloser, error)
	OpenScreen(ctx context.Context, host, instance string) (io.ReadWriteCloser, error)
	// OpenTunnel connects to an address of a VPC from the interface of an instance connect endpoint on the host.
	OpenTunnel(ctx context.Context, host, eni string, to netip.AddrPort) (io.ReadWriteCloser, error)
	Console(ctx context.Context, host, instance string, latest bool) ([]byte, time.Time, error)
	// EndStray stops a guest that is not in the state. Adoption returns what its host knows about such a guest.
	EndStray(ctx context.Context, host, instance string, deleteVolume bool) error
	Adoption(s *model.Stray) (*lifecycle.Adoption, error)
	// Command runs a one-time command on a host, outside the desired state.
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
	// Fenced reports whether the guests that a host's guardian watches have certainly ended.
	Fenced(host string) bool
}

// These types are declared in package operator, because users' commands read them on any system.
type (
	Access         = operator.Access
	InstanceView   = operator.InstanceView
	OutsideAddress = operator.OutsideAddress
	Explanation    = operator.Explanation
	GroupView      = operator.GroupView
	RebalanceMove  = operator.RebalanceMove
	StrayView      = operator.StrayView
	HostKeys       = operator.HostKeys
)

// API answers the admin socket. All fields are set before Register.
type API struct {
	DB     store.DB
	Hosts  Hosts
	Access Access
	// Import validates a file and adds it to this machine's image store. If the Image has a digest, another server has
	// already done that.
	Import func(ctx context.Context, in Image) (Image, error)
	// Receive is Import for a file that comes as a stream.
	Receive func(ctx context.Context, in Image, file io.Reader) (Image, error)
	// RegisterImage makes an image's row and returns its id.
	RegisterImage func(tx *store.Tx, in Image) (string, error)
	// EnsureAccount creates an account's default resources.
	EnsureAccount func(tx *store.Tx, account string) error
	// ReadLog calls fn for the audit log's records, oldest first, until fn returns an error.
	ReadLog func(ctx context.Context, fn func(record any) error) error
	// RecentLog returns the log's newest records, or the newest that wrote a row.
	RecentLog func(ctx context.Context, row string) (any, error)
	// Programs returns the versions of the connected agents, by host. It may be nil.
	Programs func() map[string]string
	// Loads has the present load of hosts and guests. It may be nil.
	Loads *load.Latest
	// KeepsQuorum reports whether the cluster keeps its quorum without the given server.
	KeepsQuorum func(without string) bool
	// ShutOut revokes a removed host's credentials. It is nil if hosts have none.
	ShutOut func(tx *store.Tx, host string) error
	// ExplainAccess explains which policies allow or deny a principal's call. given has the request's condition keys.
	ExplainAccess func(v store.View, who, action, resource string, given map[string][]string) (any, error)
	// AccessFindings lists the resources and policies whose permissions do not work as their owners expect.
	AccessFindings func(ctx context.Context, v store.View) []kit.Finding
	// Placement is the operator's policy for the hosts.
	Placement   scheduler.Policy
	Quotas      Quotas
	Advisor     *advice.Advisor
	Backups     *backup.Service
	Maintenance *maintenance.Service
	SelfTests   *selftest.Service
	Sites       *site.Service
	// Services has the actions that the operator runs in other accounts.
	Services *kit.Env
	// ConsoleURL returns the web console's address, and whether other machines can reach it. It may be nil.
	ConsoleURL func() (url string, reachable bool)
	// SendMail is nil if no mail server is set.
	SendMail func(ctx context.Context, to, subject, text string) error
	mailed   sync.Map // a *rate.Limiter for each class
	// PostWebhook sends a JSON document once, within the limits of --event-reach.
	PostWebhook func(ctx context.Context, url string, document []byte) error
	// Problems has the results of ProblemSources, and those of the servers.
	Problems *problem.Board
	// Status describes the server, for people.
	Status func() any
	Log    *slog.Logger
}

// errChecked discards the transaction of a dry run.
var errChecked = errors.New("checked")

// Register adds the handlers. handle is the admin socket's.
func (a *API) Register(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/access", answer(a.access))
	handle("GET /v1/status", answer(func(*http.Request) (any, error) { return a.Status(), nil }))
	handle("GET /v1/accounts", answer(a.accounts))
	handle("POST /v1/accounts", answer(a.addAccount))
	handle("GET /v1/accounts/usage", answer(a.accountUsage))
	handle("PUT /v1/accounts/{account}/quotas", withBody(a.setQuotas))
	handle("GET /v1/access/explain", answer(a.explainAccess))
	handle("GET /v1/access/findings", answer(a.accessFindings))
	handle("POST /v1/accounts/{account}/key", answer(a.replaceKey))
	handle("DELETE /v1/keys/{key}", answer(a.removeKey))
	a.registerAccountStates(handle)
	a.registerHosts(handle)
	a.registerMaintenance(handle)
	a.registerSelfTests(handle)
	a.registerProblems(handle)
	a.registerPrices(handle)
	a.registerAdvisories(handle)
	a.registerGeolocation(handle)
	a.registerClasses(handle)
	a.registerDevices(handle)
	a.registerQuotas(handle)
	a.registerLANs(handle)
	handle("GET "+PathClock, answer(a.clock))
	handle("GET /v1/images", answer(a.images))
	handle("POST /v1/images", answer(a.addImage))
	handle("PUT "+PathImageFile, answer(a.receiveImage))
	handle("GET "+PathImageAliases, answer(a.imageAliases))
	handle("POST "+PathImageAliases, answer(a.addImageAlias))
	handle("DELETE "+PathImageAliases, answer(a.removeImageAliases))
	handle("GET "+PathCourse, answerOrCSV(a.courseProgress))
	handle("GET /v1/advice", answer(a.listAdvice))
	handle("GET "+PathOverview, answer(a.overview))
	handle("GET /v1/fleet", answer(a.fleet))
	handle("GET /v1/instances", answer(a.instances))
	handle("GET /v1/instances/{id}", answer(a.explain))
	handle("GET /v1/instances/{id}/console", a.joined("console", Hosts.OpenConsole))
	handle("GET /v1/instances/{id}/screen", a.joined("screen", Hosts.OpenScreen))
	handle("GET /v1/instances/{id}/host-keys", answer(a.hostKeys))
	handle("GET /v1/instances/{id}/boots", answer(a.boots))
	a.registerMigration(handle)
	a.registerInstanceActions(handle)
	a.registerAccountJobs(handle)
	handle("GET /v1/endpoints/{id}/tunnel", a.tunnel)
	handle("GET /v1/ssm-sessions/{id}/channel", a.sessionChannel)
	a.registerBackups(handle)
	a.registerSites(handle)
	a.registerSSO(handle)
	a.registerBuckets(handle)
	a.registerCosts(handle)
	handle("GET /v1/strays", answer(a.strays))
	handle("POST /v1/strays/{id}/adopt", answer(a.adopt))
	handle("DELETE /v1/strays/{id}", answer(a.endStray))
	handle("GET /v1/balancers/findings", answer(a.balancerFindings))
	handle("GET "+PathClientVPNs, answer(a.clientVPNs))
	handle("GET "+PathVPNConnections, answer(a.vpnConnections))
	handle("GET /v1/path", answer(a.path))
	handle("POST /v1/path", answer(a.live))
	handle("GET /v1/log", a.log)
	handle("GET /v1/log/recent", answer(func(r *http.Request) (any, error) { return a.RecentLog(r.Context(), r.URL.Query().Get("row")) }))
}

// answer turns a function into a handler that sends its result as JSON.
func answer(fn func(*http.Request) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		v, err := fn(r)
		if err != nil {
			refuse(w, err)
			return
		}
		writeJSON(w, v)
	}
}

func refuse(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		status = e.Status
	} else if agentpb.HasCode(err, agentpb.CodeNoSerialPort) {
		err = &operator.Error{Code: operator.NoSerialPort, Status: status, Message: err.Error()}
	}
	operator.Refuse(w, status, err)
}

func (a *API) read(r *http.Request) (store.View, error) { return a.DB.Read(r.Context()) }

// log streams the audit log, with one JSON record on each line.
func (a *API) log(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	enc := json.NewEncoder(w)
	if err := a.ReadLog(r.Context(), func(record any) error { return enc.Encode(record) }); err != nil {
		a.Log.Warn("failed to send the whole replicated log to an operator", "err", err)
	}
}
