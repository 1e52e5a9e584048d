// Package selftest is the job of `mica self-test`. It boots small guests on each host and between pairs of hosts, in a
// temporary account, and records what works. See DESIGN.md.
package selftest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Kind is the kind of the job.
const Kind = "self-test"

// Hosts reaches the hosts from the leader.
type Hosts interface {
	OpenConsole(ctx context.Context, host, instance string) (io.ReadWriteCloser, error)
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// Config connects the job to a server.
type Config struct {
	DB        store.DB
	Env       *kit.Env
	Hosts     Hosts
	Placement scheduler.Policy
	Release   string // this program's version

	// RegisterImage adds an image to an account, or finds it by its name. It returns the image's ID.
	RegisterImage func(*store.Tx, Image) (string, error)
	// DedicatedType returns the smallest instance type with dedicated cores for an architecture, or "".
	DedicatedType func(arch string) string
}

// Service starts self-tests and shows their results. The engine of the operator's jobs runs them.
type Service struct {
	Config
	Kind   *job.Kind
	engine job.Engine
}

// New returns the service.
func New(c Config) *Service {
	s := &Service{Config: c}
	s.Kind = job.Define(Kind, s.steps()...)
	s.engine = job.Engine{Env: c.Env, Kinds: []*job.Kind{s.Kind}, OfOperator: true}
	return s
}

// Request starts a self-test.
type Request struct {
	// Hosts are names or IDs. Empty means all hosts.
	Hosts []string `json:"hosts,omitempty"`
	// Measure adds the checks that only produce figures, and the hardware's models.
	Measure bool `json:"measure,omitempty"`
	// Guests has the test guest of each architecture.
	Guests map[string]Guest `json:"guests"`
}

// Guest is a file in a server's image store.
type Guest struct {
	Digest       string `json:"digest"`
	SizeBytes    int64  `json:"size_bytes"`
	VirtualBytes int64  `json:"virtual_bytes"`
}

// Image is a Guest as an image of the temporary account.
type Image struct {
	Guest
	Owner      model.Owned
	Name, Arch string
	// TPM says that its instances boot with UEFI, and have a TPM.
	TPM bool
}

// Run is a self-test as the operator sees it.
type Run struct {
	ID       string         `json:"id"`
	State    model.JobState `json:"state"`
	Progress string         `json:"progress,omitempty"`
	// Cleaning says that the checks are over, and the temporary account is being deleted.
	Cleaning bool      `json:"cleaning,omitempty"`
	Error    string    `json:"error,omitempty"`
	Release  string    `json:"release"`
	Created  time.Time `json:"created"`
	Hosts    []Host    `json:"hosts"`
	Results  []Result  `json:"results"`
}

// Ended reports whether the job has ended, including its cleanup.
func (r Run) Ended() bool { return r.State == model.JobSucceeded || r.State == model.JobFailed }

// Begin starts a self-test.
func (s *Service) Begin(ctx context.Context, in Request) (out Run, err error) {
	err = s.DB.Update(ctx, store.Meta{Action: "BeginSelfTest", Actor: "operator"}, func(tx *store.Tx) error {
		if !tx.Knows(schema.SelfTests) {
			return store.ErrUpgrading
		}
		hosts, err := chooseHosts(tx, in.Hosts)
		if err != nil {
			return err
		}
		call, err := s.Env.ActFor(ctx, tx, model.Owned{Account: s.Env.Operator}, model.Delegation{}, "operator")
		if err != nil {
			return err
		}

		d := record{Release: s.Release, Generation: generation(s.DB.Stale()), Request: in, Results: plan(hosts, in)}
		for _, h := range hosts {
			d.Hosts = append(d.Hosts, Host{ID: h.ID, Name: h.Name})
		}
		subject := fmt.Sprintf("%d hosts", len(hosts))
		if len(hosts) == 1 {
			subject = hosts[0].Name
		}

		// The lock keeps maintenance and upgrades from restarting a host under the test.
		p := &job.Plan{Kind: s.Kind, Subject: subject, Locks: []string{model.LockMachines}, Steps: allSteps, Data: d}
		j, err := s.engine.Begin(call, p, "")
		if err != nil {
			return err
		}
		out, err = s.view(j)
		return err
	})
	return out, err
}

// chooseHosts returns the named hosts or all hosts, sorted for pairs.
func chooseHosts(tx *store.Tx, names []string) (hosts []*model.Host, err error) {
	if len(names) == 0 {
		hosts = slices.Collect(store.Hosts.List(tx))
	}
	for _, name := range names {
		h, err := lifecycle.FindHost(tx, name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(hosts, func(other *model.Host) bool { return other.ID == h.ID }) {
			hosts = append(hosts, h)
		}
	}

	if len(hosts) == 0 {
		return nil, apierr.WithStatus(http.StatusConflict, "IncorrectState", "this cloud has no host to test; add one with `mica agent`")
	}
	sortForPairs(hosts)
	return hosts, nil
}

// Get returns a self-test by the ID of its job.
func (s *Service) Get(r store.Reader, id string) (Run, error) {
	j := store.Jobs.Get(r, id)
	if j == nil || !j.OfOperator() || j.Kind != Kind {
		return Run{}, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "the self-test %q does not exist", apierr.Clip(id))
	}
	return s.view(j)
}

func (s *Service) view(j *model.Job) (Run, error) {
	var d record
	if err := json.Unmarshal(j.Data, &d); err != nil {
		return Run{}, fmt.Errorf("read the self-test %s: %w", j.ID, err)
	}
	out := Run{
		ID: j.ID, State: j.State, Progress: s.engine.Progress(j), Error: j.Error,
		Release: d.Release, Created: j.Created, Hosts: d.Hosts, Results: d.Results,
	}
	out.Cleaning = j.State == model.JobUndoing || (j.State == model.JobRunning && d.current() < 0)

	for n, result := range out.Results {
		if result.Status == "" && j.State != model.JobRunning {
			out.Results[n].Status, out.Results[n].Detail = Skip, "the self-test ended before this check"
		}
	}
	return out, nil
}

// generation changes when the state is restored or recovered.
func generation(v store.View) int64 { return v.Version().Epoch / store.Generation }
