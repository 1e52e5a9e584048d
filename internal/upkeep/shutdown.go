package upkeep

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// A Stage is a part of a shutdown. The leader begins each stage on all machines, when they have all finished the stage before.
type Stage int

// The stages, in their order. A request without a stage only asks for the ShutdownStatus.
const (
	StopGuests  Stage = iota + 1
	StopClients       // file servers, and Ceph's mount and gateway
	StopCeph
	PowerOff
)

// ShutdownOrder asks a machine to begin a stage.
type ShutdownOrder struct {
	Stage Stage `json:"stage,omitempty"`
	// Boot is the machine's boot for which the order is meant. A job outlives the outage, and must not turn a machine off again.
	Boot string `json:"boot,omitempty"`
	// Within is the limit of the whole shutdown, and Left is what remains of it. Machines' clocks need not agree.
	Within time.Duration `json:"within,omitempty"`
	Left   time.Duration `json:"left,omitempty"`
	// Server says that the machine has a server, which is turned off after the other machines.
	Server bool `json:"server,omitempty"`
}

// ShutdownStatus says how far a machine's shutdown is.
type ShutdownStatus struct {
	Boot           string `json:"boot"`
	CannotPowerOff string `json:"cannot_power_off,omitempty"`
	Finished       Stage  `json:"finished,omitempty"`
	// Guests describes how the guests were stopped.
	Guests string `json:"guests,omitempty"`
	// StayedOn says that the machine has given up the shutdown, because it is still running long after the limit.
	StayedOn bool `json:"stayed_on,omitempty"`
}

// stayOnAfter is how long after the limit a machine that still runs starts its guests again.
const stayOnAfter = 2 * time.Minute

// Timetable has the latest times of a shutdown, each as a time before its end.
type Timetable struct {
	Guests  time.Duration // the guests that still run are killed
	Clients time.Duration // Ceph is stopped even if it has clients
	Hosts   time.Duration // machines without a server are turned off
	Servers time.Duration // the rest is left for the operating system
}

// TimetableFor divides a limit. Guests get two thirds of it, or all but two minutes of a long limit.
func TimetableFor(within time.Duration) Timetable {
	rest := min(within/3, 2*time.Minute)
	return Timetable{Guests: rest, Clients: rest * 8 / 10, Hosts: rest * 6 / 10, Servers: rest / 2}
}

// The files of a shutdown, besides orderFile.
const (
	jobFile    = "job"
	guestsFile = "guests"
)

func begunStageFile(s Stage) string    { return fmt.Sprint("begun-", s) }
func finishedStageFile(s Stage) string { return fmt.Sprint("finished-", s) }

// shutdownDir is in the run directory, so the next boot knows nothing of the shutdown.
func (m *Machine) shutdownDir() taskDir { return taskDir(filepath.Join(m.RunDir, string(shutDown))) }

// shutdownOrder returns the order of a shutdown in this boot, and the time at which the machine gives that shutdown up.
func (m *Machine) shutdownOrder() (o order, giveUp time.Time) {
	if m == nil || m.shutdownDir().read(orderFile, &o) != nil {
		return o, giveUp
	}
	if boot, err := m.bootID(); err != nil || boot != o.Boot {
		return order{}, giveUp
	}
	return o, o.End.Add(stayOnAfter)
}

// ShuttingDown reports whether a shutdown of this machine has begun. Guests that end meanwhile are restarted later.
func (m *Machine) ShuttingDown() bool {
	_, giveUp := m.shutdownOrder()
	return time.Now().Before(giveUp)
}

// StorageStopped reports whether the file servers and Ceph must not be started, because of a shutdown.
func (m *Machine) StorageStopped() bool {
	return m.ShuttingDown() && m.shutdownDir().has(begunStageFile(StopClients))
}

// serveShutdown begins the stage that an order names, and returns at once.
func (m *Machine) serveShutdown(ctx context.Context, job string, in ShutdownOrder) (*ShutdownStatus, error) {
	boot, err := m.bootID()
	if err != nil {
		return nil, err
	}
	if in.Stage != 0 && in.Boot == boot {
		if err := m.beginStage(ctx, job, in); err != nil {
			return nil, err
		}
	}

	d, out := m.shutdownDir(), &ShutdownStatus{Boot: boot}
	if m.PowerOffCommand == "" {
		out.CannotPowerOff = "it does not run Mica as a systemd service, so it needs the setting poweroff-command"
	}
	if !m.hasShutdownOf(job) {
		return out, nil
	}

	for stage := StopGuests; stage < PowerOff && d.has(finishedStageFile(stage)); stage++ {
		out.Finished = stage
	}
	_ = d.read(guestsFile, &out.Guests) // it is missing until the guests have stopped
	out.StayedOn = !m.ShuttingDown()
	return out, nil
}

func (m *Machine) hasShutdownOf(job string) bool {
	var recorded string
	_, giveUp := m.shutdownOrder()
	return !giveUp.IsZero() && m.shutdownDir().read(jobFile, &recorded) == nil && recorded == job
}

func (m *Machine) beginStage(ctx context.Context, job string, in ShutdownOrder) error {
	d := m.shutdownDir()
	if !m.ShuttingDown() {
		if m.hasShutdownOf(job) {
			return nil // the machine has given it up
		}
		if err := m.recordShutdown(in); err != nil {
			return err
		}
	}

	// A second job takes over a shutdown that is under way, and does not change its limit.
	if err := d.write(jobFile, job); err != nil {
		return err
	}
	if !d.has(begunStageFile(in.Stage)) {
		if err := d.write(begunStageFile(in.Stage), time.Now()); err != nil {
			return err
		}
		if in.Stage == StopClients || in.Stage == StopCeph {
			go m.stopStorage(in)
		}
	}

	if d.busy() || d.has(outcomeFile) {
		return nil
	}
	return m.start(ctx, d)
}

// recordShutdown writes the order for a new shutdown.
func (m *Machine) recordShutdown(in ShutdownOrder) error {
	d := m.shutdownDir()
	if err := os.RemoveAll(string(d)); err != nil {
		return err
	}
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return err
	}

	table, end := TimetableFor(in.Within), time.Now().Add(in.Left)
	o := order{
		Task: shutDown, Boot: in.Boot, Process: process, StopGuests: m.StopGuestsCommand,
		GuestsEnd: end.Add(-table.Guests), PowerOffAt: end.Add(-table.Hosts), End: end,
	}
	if in.Server {
		o.PowerOffAt = end.Add(-table.Servers)
	}
	if m.PowerOffCommand != "" {
		o.Command = []string{"/bin/sh", "-c", m.PowerOffCommand}
	}
	return d.write(orderFile, o)
}

// stopStorage runs a stage in the agent, which would otherwise start the storage again. If the stage fails or never begins,
// systemd stops the storage with the machine.
func (m *Machine) stopStorage(in ShutdownOrder) {
	if m.StopStorage != nil {
		ctx, cancel := context.WithTimeout(context.Background(), in.Left)
		defer cancel()
		m.StopStorage(ctx, in.Stage)
	}
	_ = m.shutdownDir().write(finishedStageFile(in.Stage), time.Now()) // the leader does not wait for long
}

// ShutDownAlone stops this machine's guests and turns the machine off, without a leader. It returns what happened to the guests.
func (m *Machine) ShutDownAlone(ctx context.Context, within, left time.Duration) (guests string, err error) {
	boot, err := m.bootID()
	if err != nil {
		return "", err
	}
	if err := m.recordShutdown(ShutdownOrder{Boot: boot, Within: within, Left: left}); err != nil {
		return "", err
	}

	d := m.shutdownDir()
	if err := d.write(begunStageFile(PowerOff), time.Now()); err != nil {
		return "", err
	}
	if err := d.main(ctx); err != nil {
		return "", err
	}

	var out Outcome
	if err := errors.Join(d.read(guestsFile, &guests), d.read(outcomeFile, &out)); err != nil || out.Failure == "" {
		return guests, err
	}
	return guests, errors.New(out.Failure)
}

// shutDown is the task's process. It keeps the limit by itself, because the servers may lose their quorum at any time.
func (d taskDir) shutDown(ctx context.Context, o order) error {
	guests := ""
	if len(o.StopGuests) > 0 {
		// The limit also covers a libvirt that hangs.
		limited, cancel := context.WithDeadline(ctx, later(o.PowerOffAt, time.Now().Add(5*time.Second)))
		text, err := output(limited, append(o.StopGuests, "--within", max(time.Until(o.GuestsEnd), 0).Round(time.Millisecond).String())...)
		cancel()
		guests = oneLine(text)
		if err != nil {
			guests = fmt.Sprintf("cannot stop the guests: %v", err)
		}
	}

	// Even a full run directory must not keep the machine on.
	unrecorded := errors.Join(d.write(guestsFile, guests), d.write(finishedStageFile(StopGuests), time.Now()))
	for !d.has(begunStageFile(PowerOff)) && time.Now().Before(o.PowerOffAt) {
		if !backoff.Sleep(ctx, 100*time.Millisecond) {
			return ctx.Err()
		}
	}

	if len(o.Command) == 0 {
		return errors.New("this machine stays on, because it has no poweroff-command")
	}
	// The pause lets the answer reach the leader, and the leader's answer reach the operator.
	backoff.Sleep(ctx, time.Second)
	return errors.Join(d.run(o.Command...), unrecorded)
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
