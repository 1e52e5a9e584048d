package agent

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/hostagent/host/kernellog"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

func TestSurveyLeavesOutTheDenialsOfOtherGuests(t *testing.T) {
	denials, faults := classifyEvents([]kernellog.Event{
		{Kind: kernellog.Denial, Domain: hypervisor.UUID("i-1"), Line: "its guest"},
		{Kind: kernellog.Denial, Domain: hypervisor.UUID("i-2"), Line: "another guest"},
		{Kind: kernellog.Denial, Line: "libvirt"},
		{Kind: kernellog.IOError, Line: "a disk"},
	}, []string{"i-1"})

	if !slices.Equal(denials, []string{"its guest", "libvirt"}) || !slices.Equal(faults, []string{"a disk"}) {
		t.Errorf("denials %q, faults %q", denials, faults)
	}
}
