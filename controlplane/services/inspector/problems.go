package inspector

import (
	"github.com/micacloud/mica/controlplane/monitor/problem"
)

var (
	feedOutdated = problem.Define(problem.Kind{
		Name: "advisory-feed-outdated", Severity: problem.Notice,
		Title: "The advisories of Inspector need attention: {name}", Page: "/advisory-feeds",
		Many:   "advisory feeds need attention",
		Remedy: problem.Remedy{Label: "Show feeds", Command: "mica advisory list"},
	})
)
