package site

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/sitecopy"
)

// The kinds of job. The subject of each is the site's name, and a site has one job at a time.
const (
	KindRecovery = "recovery"
	KindDrill    = "drill"
	KindMove     = "move"
)

// record is the data of a job. Keys are in the site's row instead, where they are sealed.
type record struct {
	// Generation changes when the state is restored or recovered.
	Generation int64 `json:"generation"`
	// Root is the copy that the job works with, and Made is when its data was captured.
	Root sitecopy.Digest `json:"root,omitzero"`
	Made time.Time       `json:"made,omitzero"`
	// Results has an entry for each instance.
	Results []Result `json:"results,omitempty"`

	// Options are set in a recovery and a drill. Answers is the ID of the other site's job if the recovery accepts a move.
	Options recovery.Options `json:"options,omitzero"`
	Answers string           `json:"answers,omitempty"`
	// Partial says that the operator has chosen the instances. DrillAccount is a drill's temporary account.
	Partial      bool   `json:"partial,omitempty"`
	DrillAccount string `json:"drill_account,omitempty"`

	Move moveRecord `json:"move,omitzero"`
}

// Result is what happens to one instance.
type Result struct {
	// ID is the instance's ID at the site that it comes from.
	ID   string `json:"id"`
	Name string `json:"name"`
	recovery.Outcome
	// Stage is the step that the instance waits for. It is empty at the end.
	Stage stage `json:"stage,omitempty"`
	// Arrived says that this job has given the destination the instance's disks.
	Arrived bool `json:"arrived,omitempty"`
	// Took is the time from the beginning of the job until the guest answered.
	Took time.Duration `json:"took,omitempty"`
	// Console has the last lines of a drill's guest.
	Console string `json:"console,omitempty"`
}

type stage string

const (
	stageLaunch  stage = "launch"
	stageReplace stage = "replace"
	stageStart   stage = "start"
	stageBoot    stage = "boot"
	stageMove    stage = "move"
)

func (r *Result) fail(reason string) { r.Error, r.Stage = reason, "" }

// at returns the results that wait for a stage.
func (d *record) at(s stage) (waiting []*Result) {
	for n := range d.Results {
		if d.Results[n].Stage == s {
			waiting = append(waiting, &d.Results[n])
		}
	}
	return waiting
}

func (d *record) failures() (n int) {
	for _, r := range d.Results {
		if r.Error != "" {
			n++
		}
	}
	return n
}

type step = job.Step[record]

var errRestored = errors.New("the servers were restored or recovered while it ran, so it does not continue")

func generation(v store.View) int64 { return v.Version().Epoch / store.Generation }

// defineJob lets the operator cancel every step, and makes each fail in a restored state, which may be older than what the job has done.
func defineJob(s *Service, kind string, steps []step) *job.Kind {
	for n, original := range steps {
		steps[n].Cancelable = true
		steps[n].Ask = func(ctx context.Context, d *record, at job.Place) (any, error) {
			if d.Generation != generation(s.DB.Stale()) {
				return nil, errRestored
			}
			if original.Ask == nil {
				return nil, nil
			}
			return original.Ask(ctx, d, at)
		}
	}
	return job.Define(kind, steps...)
}

func lockOf(site string) string { return "site/" + site }

func isSiteJob(j *model.Job) bool {
	return j.OfOperator() && slices.Contains([]string{KindRecovery, KindDrill, KindMove}, j.Kind)
}

// activeJob returns a site's job that has not ended, or nil.
func activeJob(r store.Reader, site string) *model.Job {
	return store.JobsByLock.First(r, lockOf(site))
}

// jobsOf returns the jobs of a site, the newest first.
func (s *Service) jobsOf(r store.Reader, site string) (all []*model.Job) {
	for j := range store.JobsByAccount.All(r, s.Env.Operator) {
		if isSiteJob(j) && j.Subject == site {
			all = append(all, j)
		}
	}
	slices.SortFunc(all, func(a, b *model.Job) int { return b.Created.Compare(a.Created) })
	return all
}

func recordOf(j *model.Job) (d record) {
	_ = json.Unmarshal(j.Data, &d) // the job's next step reports the error
	return d
}

// begin starts a job of a site in a transaction.
func (s *Service) begin(ctx context.Context, tx *store.Tx, kind *job.Kind, site string, steps []string, d record) (Job, error) {
	call, err := s.Env.ActFor(ctx, tx, model.Owned{Account: s.Env.Operator}, model.Delegation{}, "operator")
	if err != nil {
		return Job{}, err
	}

	d.Generation = generation(s.DB.Stale())
	j, err := s.engine.Begin(call, &job.Plan{Kind: kind, Subject: site, Locks: []string{lockOf(site)}, Steps: steps, Data: d}, "")
	if err != nil {
		return Job{}, err
	}
	return s.viewOf(j), nil
}

// Job is a recovery, a drill or a move as the operator sees it.
type Job struct {
	ID       string         `json:"id"`
	Kind     string         `json:"kind"`
	Site     string         `json:"site"`
	State    model.JobState `json:"state"`
	Progress string         `json:"progress,omitempty"`
	Error    string         `json:"error,omitempty"`
	Created  time.Time      `json:"created"`
	Ended    time.Time      `json:"ended,omitzero"`
	// Made is when the data was captured.
	Made    time.Time `json:"made,omitzero"`
	Results []Result  `json:"results,omitempty"`
}

func (s *Service) viewOf(j *model.Job) Job {
	d := recordOf(j)
	return Job{
		ID: j.ID, Kind: j.Kind, Site: j.Subject, State: j.State, Progress: s.engine.Progress(j), Error: j.Error,
		Created: j.Created, Ended: j.Ended, Made: d.Made, Results: d.Results,
	}
}

// Job returns a job of a site by its ID.
func (s *Service) Job(r store.Reader, site, id string) (Job, error) {
	j := store.Jobs.Get(r, id)
	if j == nil || !isSiteJob(j) || j.Subject != site {
		return Job{}, apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "the site has no job %q", apierr.Clip(id))
	}
	return s.viewOf(j), nil
}

// siteOf returns the site of a job. The job's lock keeps that site from being removed.
func siteOf(r store.Reader, jobID string) (*model.Site, error) {
	j := store.Jobs.Get(r, jobID)
	if j == nil {
		return nil, job.Wait("")
	}
	return find(r, j.Subject)
}

// waitFor makes a step wait for a site's news. It names the cause instead if there is no contact.
func waitFor(site *model.Site, what string) error {
	if site.Trouble != "" {
		return job.Wait("there is no contact: %s", site.Trouble)
	}
	return job.Wait("%s", what)
}

// linkPatience is how long a job tolerates a link or a host that does not work.
const linkPatience = 24 * time.Hour

// asTrouble turns the failure of a transfer into a reason to try again. A full or invalid copy does not get better.
func asTrouble(err error) error {
	if err == nil || job.IsWaiting(err) {
		return err
	}
	if errors.Is(err, sitecopy.ErrFull) || errors.Is(err, sitecopy.ErrInvalid) || errors.Is(err, errUnusable) {
		return errors.New(recovery.Printable(err.Error()))
	}
	return job.Trouble(linkPatience, "trying again: %s", recovery.Printable(err.Error()))
}

// errUnusable marks an error that another attempt would repeat.
var errUnusable = errors.New("the copy cannot be used")
