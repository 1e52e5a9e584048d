package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables for announcing problems.
var (
	SeenProblems   = Define("seen_problems", byOperator, func(r *model.SeenProblem) string { return r.ID }).Since(25)
	ProblemTargets = Define("problem_targets", byOperator, func(r *model.ProblemTarget) string { return r.Target }).Since(25)
)
