package selftest

import (
	"fmt"
	"slices"
)

// Report is the publishable form of a run. It is built from an allowlist, because the details of a failure can contain
// names, addresses or paths.
type Report struct {
	Release string   `json:"release"`
	Date    string   `json:"date"`
	Hosts   []Host   `json:"hosts"`
	Results []Result `json:"results"`
}

// Report returns the run without names, addresses and IDs. The hosts are numbered.
func (r Run) Report() Report {
	out := Report{Release: r.Release, Date: r.Created.UTC().Format("2006-01-02")}
	for n, h := range r.Hosts {
		out.Hosts = append(out.Hosts, Host{Name: fmt.Sprintf("host %d", n+1), Hardware: h.Hardware})
	}
	for _, result := range r.Results {
		out.Results = append(out.Results, Result{
			Check:   result.Check,
			Hosts:   slices.Clone(result.Hosts),
			Status:  result.Status,
			Doing:   result.Doing,
			Figures: result.Figures,
		})
	}
	return out
}
