package clustertest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEveryServerFindsAllCalls checks that each server finds the events of calls handled by any server, including a
// server that was later killed.
func TestEveryServerFindsAllCalls(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	leader, _ := c.Leader()
	for _, s := range c.Servers {
		if _, f := s.Call(t.Context(), "CreateKeyPair", "KeyName", "by-"+s.Name, "KeyType", "ed25519"); f != nil {
			t.Fatal(f)
		}
	}
	lookup := harness.JSON("cloudtrail", "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101.LookupEvents", "{}")
	allFind := func() {
		for _, asked := range c.Servers {
			for _, s := range c.Servers {
				testkit.Wait(t, patience, asked.Name+" to find the call at "+s.Name, func() bool {
					events, _ := lookup.Call(t.Context(), asked.API()) // an error is tried again
					return strings.Contains(events, "by-"+s.Name)
				})
			}
		}
	}
	allFind()
	leader.Kill()
	leader.Up()
	leader.Ready()
	allFind()
}
