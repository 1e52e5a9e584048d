package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// everyRun are the long tests that CI never leaves out: a Debian guest whose cloud-init runs user data, a Terraform apply,
// a launch in a browser, the self-test, and the upgrade from the previous schema.
var everyRun = []string{"TestDebianGuest", "TestTerraform", "TestConsole", "TestSelfTest", "TestUpgradeFromSchema26"}

const (
	// ciCeiling is the age of a run by which the race tests and the optional ones must have ended. A run should take under 55 minutes.
	ciCeiling = 52 * time.Minute
	// thoroughOvertime is how long the group thorough may run past ciCeiling. It stays clear of the kill after 90 minutes.
	thoroughOvertime = 25 * time.Minute
)

// ci runs the ordinary tests and the required long tests. Other long tests then get the time limit, up to ciCeiling.
func (r *runner) ci(ctx context.Context, packages []goPackage, limit time.Duration) error {
	latest := time.Now().Add(ciCeiling)
	for _, before := range r.report.stages.list {
		latest = latest.Add(-before.wall)
	}
	if err := r.test(ctx, packages); err != nil {
		return err
	}
	rec, err := readRecord(r.recordFile)
	if err != nil {
		return err
	}

	changed := changedFiles()
	affected := r.catalog.affectedBy(changed, r.catalog.rules())
	order := rec.longestWaiting(r.catalog, commitNumber())
	required := r.catalog.required(changed)
	q := rec.ciQueue(order, required, affected, limit)
	q.latest = latest
	err = errors.Join(r.drain(ctx, q), r.noteResults(r.catalog))

	omitted := affected.where(func(t longTest) bool { return !slices.Contains(q.started, t) })
	r.report.notes = append(r.report.notes, fmt.Sprintf("The change affects %d long tests, and %d of them did not run.", len(affected), len(omitted)))
	for _, t := range required.where(func(t longTest) bool { return !slices.Contains(q.started, t) }) {
		r.report.notes = append(r.report.notes, "No time was left for "+t.key()+". Run it with `make test-long`.")
	}
	return err
}

// required returns everyRun, the group thorough, and the race tests of the packages with changed Go files.
func (c catalog) required(changed []string) catalog {
	packages := map[string]bool{}
	for _, file := range changed {
		if strings.HasSuffix(file, ".go") {
			packages[c.packageOf(file)] = true
		}
	}
	return c.where(func(t longTest) bool {
		return (t.group == race && packages[t.pkg]) || t.group == testkit.GroupThorough || slices.Contains(everyRun, t.name)
	})
}

// overtime has the groups whose required tests are left out when a run is late, and how long each may run past ciCeiling.
// On a slow machine, or for a change of many packages, they would need longer than CI has.
var overtime = map[testkit.Group]time.Duration{testkit.GroupThorough: thoroughOvertime, race: 0}

// ciQueue puts the required tests first. The affected tests and the others share the time, so that neither kind starves.
func (rec record) ciQueue(order, required, affected catalog, limit time.Duration) *queue {
	// The tests with the earliest cutoff go last, so that they do not delay the others.
	thorough := required.where(func(t longTest) bool { return t.group == testkit.GroupThorough })
	races := required.where(func(t longTest) bool { return t.group == race })
	always := required.where(func(t longTest) bool { return t.group != testkit.GroupThorough && t.group != race })
	first := slices.Concat(rec.batches(always), rec.batches(thorough), rec.batches(races))
	for i := range first {
		first[i].required = true
	}

	order = order.where(func(t longTest) bool { return !slices.Contains(required, t) && limit > 0 && rec.estimate(t) <= limit })
	preferred := order.where(func(t longTest) bool { return slices.Contains(affected, t) })
	others := order.where(func(t longTest) bool { return !slices.Contains(affected, t) })
	return &queue{record: rec, limit: limit, waiting: append(first, rec.shareTime(rec.batches(preferred), rec.batches(others))...)}
}
