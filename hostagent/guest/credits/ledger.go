package credits

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"math"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// Ledger has the CPU credit accounts of a host's guests. The zero value is empty and ready to use. It is safe for
// concurrent use.
type Ledger struct {
	mu      sync.Mutex
	entries map[string]*entry // by instance
	changed bool              // since the last Save
}

// entry is an account together with the last reading of the guest's CPU time. Both are saved, so a restarted agent can
// also account for the time in which the agent was down.
type entry struct {
	account
	Epoch int64         `json:"epoch"`       // the number of the instance's run that the account belongs to
	At    time.Time     `json:"at,omitzero"` // when the CPU time was last read; zero before the first reading on this host
	Used  time.Duration `json:"used"`        // the guest's total CPU time at At

	spent, charged float64 // credits used, and borrowed credits billed, since the last call of Metrics
}

// Count updates a guest's account. used is the total CPU time of the guest's process at the given time.
func (l *Ledger) Count(b *agentpb.Boot, used time.Duration, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()

	e := l.entry(b)
	if e == nil {
		e = &entry{Epoch: b.Epoch, account: account{Launch: b.CpuCredits.AtLaunch}}
		l.put(b.InstanceId, e)
	}

	// If the CPU time has decreased, the guest has a new process after a host restart. Nothing is charged then, and the
	// next reading is compared with this one.
	if period := at.Sub(e.At); !e.At.IsZero() && period > 0 && used >= e.Used {
		// At most what the vCPUs can use: the process's time includes QEMU's own threads.
		spent := min(used-e.Used, period*time.Duration(b.Vcpus))
		e.charged += e.advance(b, period, spent)
		e.spent += spent.Minutes()
	}
	e.At, e.Used, l.changed = at, used, true
}

// entry returns the entry of b's run of its instance, or nil. The caller holds mu.
func (l *Ledger) entry(b *agentpb.Boot) *entry {
	if e := l.entries[b.InstanceId]; e != nil && e.Epoch == b.Epoch {
		return e
	}
	return nil
}

// put stores an instance's entry. The caller holds mu.
func (l *Ledger) put(instance string, e *entry) {
	if l.entries == nil {
		l.entries = map[string]*entry{}
	}
	l.entries[instance], l.changed = e, true
}

// Limit returns the fraction of a CPU that each vCPU of a guest may use, or 0 if the guest is not limited.
func (l *Ledger) Limit(b *agentpb.Boot) float64 {
	l.mu.Lock()
	defer l.mu.Unlock()

	if e := l.entry(b); e != nil {
		return e.limit(b)
	}
	return 0
}

// Metrics returns a guest's metrics, by their names in AWS's monitoring service CloudWatch, or nil if it has no
// account. Usage and charges cover the time since the last call.
func (l *Ledger) Metrics(b *agentpb.Boot) map[string]float64 {
	l.mu.Lock()
	defer l.mu.Unlock()

	e := l.entry(b)
	if e == nil {
		return nil
	}

	var surplus float64
	if b.GetCpuCredits().GetUnlimited() {
		surplus = max(-e.Earned, 0)
	}
	values := map[string]float64{
		"CPUCreditUsage":           e.spent,
		"CPUCreditBalance":         max(e.Earned+e.Launch, 0),
		"CPUSurplusCreditBalance":  surplus,
		"CPUSurplusCreditsCharged": e.charged,
	}
	e.spent, e.charged = 0, 0

	for name, value := range values {
		values[name] = math.Round(value*1000) / 1000 // more digits would be noise, and would take more space in the metrics store
	}
	return values
}

// Export encodes a migrating guest's account for Import on the destination host. It returns nil if the guest has no
// account.
func (l *Ledger) Export(b *agentpb.Boot) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()

	e := l.entry(b)
	if e == nil {
		return nil
	}
	data, _ := json.Marshal(e.account) // two finite numbers always encode
	return data
}

// Import creates the account of a guest that migrates to this host, from the data of Export.
func (l *Ledger) Import(instance string, epoch int64, data []byte) error {
	e := &entry{Epoch: epoch}
	if err := json.Unmarshal(data, &e.account); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.put(instance, e)
	return nil
}

// Retain deletes the accounts for which keep returns false.
func (l *Ledger) Retain(keep func(instance string, epoch int64) bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	before := len(l.entries)
	maps.DeleteFunc(l.entries, func(instance string, e *entry) bool { return !keep(instance, e.Epoch) })
	l.changed = l.changed || len(l.entries) != before
}

// Load reads the accounts that Save wrote. A missing file is no error.
func (l *Ledger) Load(path string) error {
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	var entries map[string]entry
	if err := json.Unmarshal(data, &entries); err != nil {
		return err
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	for instance, e := range entries {
		l.put(instance, &e)
	}
	return nil
}

// Save writes the accounts if they have changed. It does not fsync: a power cut that loses the file also ends the
// guests whose accounts it had.
func (l *Ledger) Save(path string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.changed {
		return nil
	}

	data, err := json.Marshal(l.entries)
	if err != nil {
		return err
	}
	if err := atomicfile.Replace(path, data, 0o600); err != nil {
		return err
	}

	l.changed = false
	return nil
}
