package fis

import (
	"github.com/micacloud/mica/controlplane/monitor/problem"
)

var (
	templateCannotAct = problem.Define(problem.Kind{
		Name: "experiment-cannot-act", Severity: problem.Notice, Needs: "fis:ListExperimentTemplates",
		Title: "Experiment template {name} cannot run", Page: "/experiments",
		Many:   "experiment templates cannot run",
		Remedy: problem.Remedy{Label: "Show templates", Command: "aws fis get-experiment-template --id {name}"},
	})
)
