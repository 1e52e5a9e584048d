// Package importrun runs `mica import` on a server for the console, as a supervised child process. See DESIGN.md.
package importrun

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Config connects the service to a server.
type Config struct {
	// Dir has the server's SSH key, and a file for each run.
	Dir string
	// RunDir is in memory. It has the passwords of the commands that run.
	RunDir string
	// Command returns the command mica with some arguments, as the operator of this server.
	Command func(args []string) *exec.Cmd
	// JobState returns "" for a job that does not exist.
	JobState func(id string) model.JobState
	Log      *slog.Logger
}

// State says where a run is.
type State string

// The states. A run that is interrupted or has failed can be resumed.
const (
	Waiting     State = "waiting"
	Running     State = "running"
	Interrupted State = "interrupted"
	Failed      State = "failed"
	Succeeded   State = "succeeded"
)

// Run is the import of one machine.
type Run struct {
	ID      string    `json:"id"`
	Request Request   `json:"request"`
	Created time.Time `json:"created"`
	State   State     `json:"state"`
	// Job is the import job in the operator's account, once the command has started it.
	Job    string `json:"job,omitempty"`
	Output string `json:"output,omitempty"`
	Error  string `json:"error,omitempty"`
}

// run is a Run with its process. The service's mutex guards it.
type run struct {
	Run
	output *tail
	stop   context.CancelFunc
	ended  chan struct{}
}

func (r *run) active() bool { return r.State == Waiting || r.State == Running }

const (
	mostCopies    = 2 // at the same time; further runs wait
	mostQuestions = 4
	mostRuns      = 1000
	// keptSuccess is how long a run that has succeeded stays in the list, like its job.
	keptSuccess = 7 * 24 * time.Hour
)

// Service has the runs of one server.
type Service struct {
	Config
	until             context.Context
	copies, questions chan struct{} // semaphores

	mu   sync.Mutex
	runs map[string]*run
}

// New returns the service, with the runs of earlier processes. Its commands end with ctx.
func New(ctx context.Context, c Config) *Service {
	s := &Service{
		Config:    c,
		until:     ctx,
		copies:    make(chan struct{}, mostCopies),
		questions: make(chan struct{}, mostQuestions),
		runs:      map[string]*run{},
	}

	files, _ := os.ReadDir(filepath.Join(c.Dir, "runs")) // the first run creates the directory
	for _, file := range files {
		if id, ok := strings.CutSuffix(file.Name(), ".json"); ok {
			s.load(id)
		}
	}
	return s
}

func (s *Service) file(id string) string { return filepath.Join(s.Dir, "runs", id+".json") }

func (s *Service) load(id string) {
	r := new(run)
	text, err := os.ReadFile(s.file(id))
	if err == nil {
		err = json.Unmarshal(text, &r.Run)
	}
	if err != nil {
		s.Log.Warn("cannot read the record of an import", "file", s.file(id), "err", err)
		return
	}

	if r.State == Succeeded && time.Since(r.Created) > keptSuccess {
		_ = os.Remove(s.file(id)) // the next start tries again
		return
	}
	if r.active() {
		r.State = Interrupted
	}
	s.runs[id] = r
}

// view returns a run with its output so far. The caller holds the mutex.
func (s *Service) view(r *run) Run {
	out := r.Run
	if r.output != nil {
		out.Output = r.output.String()
	}

	// Once the disks are copied, the job finishes without the command.
	if !r.active() && r.Job != "" && s.JobState(r.Job) == model.JobSucceeded {
		out.State, out.Error = Succeeded, ""
	}
	return out
}

// save writes a run's file. The caller holds the mutex.
func (s *Service) save(r *run) error {
	text, err := json.Marshal(s.view(r))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(s.file(r.ID)), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(s.file(r.ID), text, 0o600)
}

// update changes a run that is active, and saves it.
func (s *Service) update(r *run, change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()

	change()
	if err := s.save(r); err != nil {
		s.Log.Warn("cannot save the record of an import", "file", s.file(r.ID), "err", err)
	}
}

// Runs lists the runs, newest first.
func (s *Service) Runs() []Run {
	s.mu.Lock()
	defer s.mu.Unlock()

	all := []Run{}
	for _, r := range s.runs {
		all = append(all, s.view(r))
	}
	slices.SortFunc(all, func(a, b Run) int { return b.Created.Compare(a.Created) })
	return all
}

func conflict(format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, "IncorrectState", format, args...)
}

// Start begins a run for each machine of a request, and returns their IDs. The runs outlive the request.
func (s *Service) Start(in Request) (ids []string, _ error) {
	if _, err := s.importCommand(in); err != nil {
		return nil, err
	}
	requests, err := in.split()
	if err != nil {
		return nil, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.runs)+len(requests) > mostRuns {
		return nil, conflict("this server keeps at most %d imports; dismiss some that have ended", mostRuns)
	}
	for _, one := range requests {
		if err := s.checkNotActive(one); err != nil {
			return nil, err
		}
	}

	for _, one := range requests {
		r := &run{Run: Run{ID: strings.ToLower(rand.Text()), Request: one, Created: time.Now()}}
		if err := s.launch(r); err != nil {
			return ids, err
		}
		ids = append(ids, r.ID)
	}
	return ids, nil
}

// checkNotActive keeps two commands from sending the same disks to one job. The caller holds the mutex.
func (s *Service) checkNotActive(in Request) error {
	for _, r := range s.runs {
		if r.active() && r.Request.Address == in.Address && slices.Equal(r.Request.Machines, in.Machines) {
			return conflict("%s is already being imported", strings.Join(append([]string{in.Address}, in.Machines...), " "))
		}
	}
	return nil
}

// find returns a run. The caller holds the mutex.
func (s *Service) find(id string) (*run, error) {
	r := s.runs[id]
	if r == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "this server has no import %q", apierr.Clip(id))
	}
	return r, nil
}

// Resume runs the same command again, which continues from the job's checkpoint. vCenter and ESXi need their password again.
func (s *Service) Resume(id, password string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	r, err := s.find(id)
	if err != nil {
		return err
	}
	if s.view(r).State == Succeeded {
		return conflict("the import has already succeeded")
	}
	if err := s.checkNotActive(r.Request); err != nil {
		return err
	}

	request := r.Request
	request.Password = password
	return s.launch(&run{Run: Run{ID: r.ID, Request: request, Created: r.Created, Job: r.Job}})
}

// launch records a run, and starts its supervisor. The caller holds the mutex.
func (s *Service) launch(r *run) error {
	call, err := s.importCommand(r.Request)
	if err != nil {
		return err
	}

	r.Request.Password = "" // the record is saved and listed
	r.State, r.output, r.ended = Waiting, &tail{limit: keptOutput}, make(chan struct{})
	if err := s.save(r); err != nil {
		return err
	}

	ctx, stop := context.WithCancel(s.until)
	r.stop, s.runs[r.ID] = stop, r
	go func() {
		defer close(r.ended)
		defer stop()
		s.supervise(ctx, r, call)
	}()
	return nil
}

func (s *Service) supervise(ctx context.Context, r *run, call command) {
	select {
	case s.copies <- struct{}{}:
		defer func() { <-s.copies }()
	case <-ctx.Done():
		s.update(r, func() { r.State = Interrupted })
		return
	}
	s.update(r, func() { r.State = Running })

	jobs := &jobFinder{found: func(id string) {
		s.update(r, func() { r.Job = id })
	}}
	stderr := &tail{limit: keptOutput}
	err := s.execute(ctx, call, r.output, io.MultiWriter(r.output, stderr, jobs))

	s.update(r, func() {
		switch {
		case err == nil:
			r.State = Succeeded
		case ctx.Err() != nil:
			r.State = Interrupted
		default:
			r.State, r.Error = Failed, reason(stderr.String(), err)
		}
	})
}

// jobLine matches the line with which `mica import` names its job.
var jobLine = regexp.MustCompile(`^(?:Started|Continuing) (job-[0-9a-f]+)\b`)

// jobFinder reads the command's standard error.
type jobFinder struct {
	found func(id string)
	line  []byte // its beginning
}

func (f *jobFinder) Write(text []byte) (int, error) {
	const enough = 100
	for _, b := range text {
		if b != '\n' {
			f.line = append(f.line[:min(len(f.line), enough)], b)
			continue
		}
		if m := jobLine.FindSubmatch(f.line); m != nil {
			f.found(string(m[1]))
		}
		f.line = f.line[:0]
	}
	return len(text), nil
}

// Delete ends a run's command, cancels its job unless that has ended, and forgets the run. It keeps an imported instance.
func (s *Service) Delete(ctx context.Context, id string) error {
	s.mu.Lock()
	r, err := s.find(id)
	s.mu.Unlock()
	if err != nil {
		return err
	}

	if r.stop != nil {
		r.stop()
		<-r.ended
	}
	if s.JobState(r.Job) == model.JobRunning && !s.jobIsTakenOver(r) {
		cancel := command{args: []string{"job", "cancel", "--region=" + r.Request.Region, "--", r.Job}}
		if _, err := s.ask(ctx, cancel); err != nil {
			// The job may have ended meanwhile.
			if s.JobState(r.Job) == model.JobRunning {
				return err
			}
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.runs[id] != r {
		return conflict("the import was resumed or deleted meanwhile")
	}
	if err := os.Remove(s.file(id)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	delete(s.runs, id)
	return nil
}

// jobIsTakenOver reports whether a later run of the same machine continues a run's job.
func (s *Service) jobIsTakenOver(r *run) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, other := range s.runs {
		if other != r && other.Job == r.Job && other.active() {
			return true
		}
	}
	return false
}
