package main

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/copies"
)

func TestCheckCopies(t *testing.T) {
	lost := []copies.Item{{Kind: copies.Instance}, {Kind: copies.Volume}, {Kind: copies.Volume}}
	saved := []copies.Item{{Kind: copies.Volume, Saved: time.Now()}}
	other := adminapi.MachineData{Role: "host", Name: "b"}
	for want, all := range map[string][]adminapi.MachineData{
		"": {{Role: "server", Name: "a"}, {Role: "host", Name: "a", Only: lost}},
		"host a has the only copy of 1 instance, 2 volumes": {{Role: "host", Name: "a", Only: lost}, other},
		"host a does not find the files of 1 volume":        {{Role: "host", Name: "a", Only: saved, Missing: saved}, other},
	} {
		got := ""
		for _, c := range checkCopies(all) {
			got += c.Detail
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
