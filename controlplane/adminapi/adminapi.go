// Package adminapi serves the mica command over the local admin socket, for operations
// that the AWS API lacks. Its callers are root on the server's own machine.
package adminapi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/services/kit"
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

// Image describes a file to import: its location, the image's name and settings, and what the image store detected.
type Image struct {
	Path         string `json:"path,omitempty"`   // on this host
	Format       string `json:"format,omitempty"` // qcow2 or raw
	SHA256       string `json:"sha256,omitempty"` // of the file, if the caller knows it
	Name         string `json:"name"`
	Description  string `json:"description,omitempty"`
	Region       string `json:"region,omitempty"`
	Arch         string `json:"arch"`
	Digest       string `json:"digest,omitempty"`
	Source       string `json:"source,omitempty"` // digest that the file was published with, such as sha512:...
	SizeBytes    int64  `json:"size_bytes,omitempty"`
	VirtualBytes int64  `json:"virtual_bytes,omitempty"`
	RootGiB      int    `json:"root_gib,omitempty"`  // default size of the root volume; 0 is DefaultRootGiB
	BootMode     string `json:"boot_mode,omitempty"` // legacy-bios, uefi or uefi-preferred; empty means detect from the disk
	SecureBoot   bool   `json:"secure_boot,omitempty"`
	TPM          string `json:"tpm_support,omitempty"` // v2.0
	ISO          bool   `json:"iso,omitempty"`         // the file is a CD; 0 in RootGiB is then the default for ISOs
	Public       bool   `json:"public"`
	Platform     string `json:"platform,omitempty"`     // linux or windows; empty: as an OVA says, or else linux
	Requirements string `json:"requirements,omitempty"` // in the text form of package requirements
	OVA          *OVA   `json:"ova,omitempty"`
	Note         string `json:"note,omitempty"`  // a warning about the file, for the user
	Check        bool   `json:"check,omitempty"` // only validate the registration; the file is sent later
}

// DefaultRootGiB is the default size of the root volume of an imported image whose disk is smaller, as for most AMIs.
const DefaultRootGiB = 8

// PathImageFile takes an image's file as the body of a PUT, and puts it into the image store
// of the server that is called. The query has sha256 and format; the answer is an Image, to
// be registered.
const PathImageFile = "/v1/images/file"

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
	a.registerSSO(handle)
	a.registerBuckets(handle)
	a.registerCosts(handle)
	handle("GET /v1/strays", answer(a.strays))
	handle("POST /v1/strays/{id}/adopt", answer(a.adopt))
	handle("DELETE /v1/strays/{id}", answer(a.endStray))
	handle("GET /v1/balancers/findings", answer(a.balancerFindings))
	handle("GET "+PathClientVPNs, answer(a.clientVPNs))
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

func (a *API) images(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []*model.Image{}
	for i := range store.Images.List(v) {
		out = append(out, i)
	}
	return out, nil
}

// Received reads an image's description from a request.
func (a *API) Received(r *http.Request) (in Image, err error) {
	d := json.NewDecoder(io.LimitReader(r.Body, 1<<20))
	d.DisallowUnknownFields()
	if err := d.Decode(&in); err != nil {
		return in, apierr.New("InvalidParameterValue", "invalid image request: %v", err)
	}
	return in, nil
}

func (a *API) addImage(r *http.Request) (any, error) {
	in, err := a.Received(r)
	if err != nil {
		return nil, err
	}
	if in.Check {
		id, err := a.checkImage(r.Context(), in)
		return map[string]any{"image_id": id}, err
	}
	if in, err = a.Import(r.Context(), in); err != nil {
		return nil, err
	}
	var id string
	err = a.DB.Update(r.Context(), store.Meta{Action: "RegisterImage", Actor: "operator"}, func(tx *store.Tx) (err error) {
		id, err = a.RegisterImage(tx, in)
		if image := store.Images.Get(tx, id); image != nil {
			in.ISO = image.ISO // the same file may have been imported as a disk before
		}
		return err
	})
	return map[string]any{"image_id": id, "image": in}, err
}

// checkImage does the checks for an image's registration that do not need the file. If the same file is already
// registered under the name, it returns that image's ID.
func (a *API) checkImage(ctx context.Context, in Image) (id string, err error) {
	if in.Format == "qcow2" { // stored as it is, so the digest is known by now
		in.Digest = strings.ToLower(in.SHA256)
	}
	err = a.DB.Update(ctx, store.Meta{Action: "RegisterImage", Actor: "operator"}, func(tx *store.Tx) error {
		if id, err = a.RegisterImage(tx, in); err != nil {
			return err
		}
		return errChecked
	})
	if errors.Is(err, errChecked) && store.Images.Get(a.DB.Stale(), id) != nil {
		return id, nil
	}
	if errors.Is(err, errChecked) || (in.Digest == "" && apierr.Is(err, "InvalidAMIName.Duplicate") && !a.ofAnother(in)) {
		return "", nil
	}
	return "", err
}

// ofAnother reports whether an existing image with the same name is known to come from a different file.
func (a *API) ofAnother(in Image) bool {
	for i := range store.Images.List(a.DB.Stale()) {
		if i.Name == in.Name && i.State == "available" && in.Source != "" && i.Source != "" && i.Source != in.Source {
			return true
		}
	}
	return false
}

func (a *API) receiveImage(r *http.Request) (any, error) {
	q := r.URL.Query()
	return a.Receive(r.Context(), Image{SHA256: q.Get("sha256"), Format: q.Get("format"), SizeBytes: max(r.ContentLength, 0)}, r.Body)
}

func (a *API) view(r store.Reader, i *model.Instance) InstanceView {
	out := InstanceView{ID: i.ID, Name: i.Tags["Name"], State: lifecycle.State(r, i).Name, Account: i.Account, Region: i.Region, VPC: i.VPCID, KeyName: i.KeyName, ImageID: i.ImageID}
	out.OutsideIPv6 = outsideAddresses(r, i)
	if b := lifecycle.Boot(r, i); b != nil {
		out.Host = b.Host
	}
	// A stopped instance is where its disks are. They may have moved since its last boot.
	if out.State == model.StateStopped.Name {
		if home := lifecycle.RootVolumeHost(r, i); home != nil {
			out.Host = home.ID
		}
	}
	if len(i.Interfaces) > 0 {
		if n := store.Interfaces.Get(r, i.Interfaces[0]); n != nil && !n.IPv6Only() {
			out.PrivateIP = n.PrivateIP.String()
			if n.PublicIP.IsValid() {
				out.PublicIP = n.PublicIP.String()
			}
		}
	}
	return out
}

func (a *API) instances(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if r.URL.Query().Has("details") {
		return a.listedInstances(v), nil
	}

	out := []InstanceView{}
	for i := range store.Instances.List(v) {
		out = append(out, a.view(v, i))
	}
	return out, nil
}

// find returns the instance with an ID, or the only live instance with that Name tag.
func find(r store.Reader, name string) (*model.Instance, error) {
	if i := store.Instances.Get(r, name); i != nil {
		return i, nil
	}
	var found []*model.Instance
	for i := range store.Instances.List(r) {
		if i.Tags["Name"] == name && i.Effective() != model.WantTerminated {
			found = append(found, i)
		}
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return nil, apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound", "no instance has the ID or Name tag %q", name)
	}
	var ids []string
	for _, i := range found {
		owner := i.Account
		if account := store.Accounts.Get(r, i.Account); account != nil && account.Name != "" {
			owner = account.Name
		}
		ids = append(ids, i.ID+" (account "+owner+")")
	}
	slices.Sort(ids)
	return nil, apierr.New("InvalidParameterValue", "%d instances are named %q; specify one by ID: %s", len(found), name, strings.Join(ids, ", "))
}

func (a *API) explain(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	if s, err := findStray(v, r.PathValue("id")); err == nil {
		return a.explainStray(r, v, s)
	}
	i, err := find(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	out := Explanation{Instance: a.view(v, i), Reason: model.StateReasonOf(i), Volume: store.Volumes.Get(v, i.RootVolume)}
	out.LoginUser = publisher.User(v, a.Access.Account, store.Images.Get(v, i.ImageID))
	record := *i
	record.UserData = nil // may hold secrets, and the explanation does not need it
	out.Record = &record
	out.Boots, out.Rebalanced = bootsOf(v, i.ID), moveViews(v, rebalance.MovesOf(v, i.ID, v.Now()))
	for _, id := range i.Interfaces {
		n := store.Interfaces.Get(v, id)
		if n == nil {
			continue
		}
		out.Interfaces = append(out.Interfaces, n)
		for _, g := range n.Groups {
			if row := store.SecurityGroups.Get(v, g); row != nil {
				view := GroupView{SecurityGroup: *row}
				for rule := range store.SecurityRulesByGroup.All(v, g) {
					view.Rules = append(view.Rules, rule)
				}
				out.Groups = append(out.Groups, view)
			}
		}
	}
	if out.Instance.Host != "" {
		out.Host = store.Hosts.Get(v, out.Instance.Host)
		a.explainOnHost(r.Context(), &out)
	}
	return out, nil
}

// explainOnHost adds what the host's agent says.
func (a *API) explainOnHost(ctx context.Context, out *Explanation) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	b, err := a.Hosts.Explain(ctx, out.Instance.Host, out.Instance.ID)
	if err != nil {
		out.OnHostErr = err.Error()
		return
	}
	out.OnHost = b
}

// joined returns a handler that connects the caller to the guest's stream that open returns.
func (a *API) joined(what string, open func(h Hosts, ctx context.Context, host, instance string) (io.ReadWriteCloser, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		v, err := a.read(r)
		if err != nil {
			refuse(w, err)
			return
		}
		i, err := find(v, r.PathValue("id"))
		if err != nil {
			refuse(w, err)
			return
		}
		if !store.Accounts.Get(v, i.Account).SerialConsole(i.Region) {
			refuse(w, apierr.New("SerialConsoleAccessDisabled", "account %s has disabled serial console access in %s; "+
				"to enable it, run `aws ec2 enable-serial-console-access` with that account's credentials", i.Account, i.Region))
			return
		}
		b := lifecycle.Boot(v, i)
		if b == nil || b.Phase != model.PhaseRunning {
			refuse(w, apierr.New("IncorrectInstanceState",
				"instance %s is %s; its %s is available only while it is running", i.ID, lifecycle.State(v, i).Name, what))
			return
		}
		tunnel, err := open(a.Hosts, r.Context(), b.Host, i.ID)
		if err != nil {
			refuse(w, fmt.Errorf("open the %s of %s: %w", what, i.ID, err))
			return
		}
		upgrade(w, what, tunnel)
	}
}

// upgrade upgrades the caller's connection, and relays it to a guest until either side closes.
func upgrade(w http.ResponseWriter, what string, tunnel io.ReadWriteCloser) {
	defer tunnel.Close()
	conn, rw, err := http.NewResponseController(w).Hijack()
	if err != nil {
		refuse(w, err)
		return
	}
	defer conn.Close()
	_, _ = rw.WriteString("HTTP/1.1 101 Switching Protocols\r\nUpgrade: mica-" + what + "\r\nConnection: Upgrade\r\n\r\n")
	if rw.Flush() != nil {
		return
	}
	go func() {
		_, _ = io.Copy(conn, tunnel)
		conn.Close()
	}()
	_, _ = io.Copy(tunnel, rw)
}

// log streams the audit log, with one JSON record on each line.
func (a *API) log(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/x-ndjson")
	enc := json.NewEncoder(w)
	if err := a.ReadLog(r.Context(), func(record any) error { return enc.Encode(record) }); err != nil {
		a.Log.Warn("failed to send the whole replicated log to an operator", "err", err)
	}
}
