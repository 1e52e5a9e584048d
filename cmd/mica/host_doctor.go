package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// askServer reads a path of the operator's API for a check. It reports false if no server on this machine answers.
func askServer(cmd *cobra.Command, path string, out any) bool {
	c, err := newAdminClient(cmd)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), 5*time.Second)
	defer cancel()
	return c.do(ctx, http.MethodGet, path, nil, out) == nil
}

// hostsPassedOver is the doctor's look at the whole cluster, which only a server's machine
// can take: elsewhere it returns nothing.
func hostsPassedOver(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.HostView
	if !askServer(cmd, "/v1/hosts", &all) {
		return nil
	}
	return []doctor.Check{hostsCheck(all)}
}

// serversClocks is the doctor's look at the clocks of a cluster's servers; nothing where there
// is no cluster to ask.
func serversClocks(cmd *cobra.Command) []doctor.Check {
	var o cluster.Overview
	if !askServer(cmd, "/v1/cluster", &o) {
		return nil
	}
	out := doctor.Check{Name: "servers' clocks", Status: doctor.Pass, Detail: "synchronized"}
	if wrong := wrongClocks(&o); len(wrong) > 0 {
		out.Status, out.Detail, out.Fix = doctor.Warn, strings.Join(wrong, "; "), setClock
	}
	return []doctor.Check{out}
}

func hostsCheck(all []adminapi.HostView) doctor.Check {
	c := doctor.Check{Name: "launches on hosts", Status: doctor.Pass, Detail: "no host is excluded from launches"}
	var bad []string
	for _, h := range all {
		if h.Trouble != "" {
			bad = append(bad, fmt.Sprintf("%s (%s): %s", h.Name, h.ID, h.Trouble))
		}
	}
	if len(bad) > 0 {
		c.Status, c.Detail = doctor.Warn, strings.Join(bad, "; ")
		c.Fix = "fix the reported problem, then run `mica host uncordon HOST`; run `mica doctor` on that host for details"
	}
	return c
}
