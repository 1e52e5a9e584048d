package site

import (
	"fmt"

	"github.com/micacloud/mica/internal/sitecopy"
)

// Progress describes the transfer that is under way. The zero value means none.
type Progress struct {
	Active bool `json:"active,omitempty"`
	// Sent are the bytes of this attempt. Left is an upper bound.
	Sent int64 `json:"sent,omitempty"`
	Left int64 `json:"left,omitempty"`
}

// beginProgress returns the function to which a transfer reports.
func (s *Service) beginProgress(site string) (report sitecopy.Progress, end func()) {
	set := func(p Progress) { s.locked(site, func(m *memory) { m.progress = p }) }
	set(Progress{Active: true})

	var now Progress
	var estimate int64 // of the target, before the current round
	report = func(sent, left int64) {
		s.locked(site, func(m *memory) {
			if left != estimate {
				estimate, now.Left = left, left
			}
			now = Progress{Active: true, Sent: now.Sent + sent, Left: max(0, now.Left-sent)}
			m.progress = now
		})
	}
	return report, func() { set(Progress{}) }
}

func (s *Service) progressOf(site string) (p Progress) {
	s.locked(site, func(m *memory) { p = m.progress })
	return p
}

// transferText describes a site's transfer for a job. It is coarse, because each change is written to the job's row.
func (s *Service) transferText(site string) string {
	const step = 64 << 20
	p := s.progressOf(site)
	if !p.Active {
		return "listing the blocks"
	}
	return fmt.Sprintf("at most %d MiB are left", (p.Left+step-1)/step*step>>20)
}
