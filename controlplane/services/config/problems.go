package config

import (
	"github.com/micacloud/mica/controlplane/monitor/problem"
)

var (
	configFailing = problem.Define(problem.Kind{
		Name: "config-failing", Severity: problem.Warning, Needs: "config:DescribeConfigRules",
		Title: "AWS Config needs attention: {name}", Page: "/config-rules",
		Many:   "recorders or rules of AWS Config need attention",
		Remedy: problem.Remedy{Label: "Show rules", Command: "aws configservice describe-config-rules"},
	})
)
