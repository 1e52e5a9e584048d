package agent

import (
	"os"
	"time"

	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

// consoleOutput returns the tail of an instance's console output, and the time of the last output.
func (a *Agent) consoleOutput(instance string) ([]byte, time.Time, error) {
	if a.cfg.SimDisk == nil {
		return console.Tail(a.executor.ConsoleLog(instance))
	}
	f, ok := a.cfg.SimDisk.Read(simdisk.Consoles + instance)
	if !ok {
		return nil, time.Now(), nil
	}
	return f.Content[max(0, len(f.Content)-console.MaxTail):], f.Changed, nil
}

// lastOutputTime returns the time of an instance's last console output, or zero if there was none.
func (a *Agent) lastOutputTime(instance string) time.Time {
	if a.cfg.SimDisk != nil {
		f, _ := a.cfg.SimDisk.Read(simdisk.Consoles + instance)
		return f.Changed
	}
	info, err := os.Stat(a.executor.ConsoleLog(instance))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
