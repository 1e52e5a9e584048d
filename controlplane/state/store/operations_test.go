package store

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

// notOperations lists the tables whose rows can end, but are not operations. Each has the reason why a restore need not stop them.
var notOperations = map[string]string{
	"backups":               "a restore reads them from the repository",
	"capacity_reservations": "it is a resource",
	"commands":              "its invocations are the operations",
	"image_tasks":           "a host copies one disk, and only new resources result",
	"patch_states":          "it is a result",
	"rebalance_moves":       "it records a migration, whose state is in the instance",
	"scaling_activities":    "it records what a group does",
	"snapshots":             "a host copies one disk, and reports the outcome",
	"ssm_sessions":          "it ends with its connection",
}

func TestEveryRowThatEndsIsAnOperation(t *testing.T) {
	for _, name := range Tables() {
		row := tableNamed(name).new()
		ended, _ := reflect.TypeOf(row).Elem().FieldByName("Ended")
		_, busy := row.(interface{ Busy() bool })
		_, isOperation := row.(model.Operation)

		needsReason := !isOperation && (busy || ended.Type == reflect.TypeFor[time.Time]())
		if _, hasReason := notOperations[name]; hasReason != needsReason {
			t.Errorf("%s: implement model.Operation, or say in notOperations why no restore must stop its rows; it is listed: %v", name, hasReason)
		}
	}
}

func TestAfterCommitFollowsTheWrites(t *testing.T) {
	db := NewMemory()
	var called []string
	later := func(tx *Tx, name string) { tx.AfterCommit(func(error) { called = append(called, name) }) }

	require.NoError(t, db.Update(t.Context(), Meta{}, func(tx *Tx) error {
		later(tx, "kept")
		before := tx.Savepoint()
		later(tx, "rolled back")
		return tx.RollBack(before)
	}))
	_ = db.Update(t.Context(), Meta{}, func(tx *Tx) error {
		later(tx, "failed")
		return ErrExists
	})

	// The first run has no effect, and nobody knows whether the second has.
	run := 0
	_ = RunUpdate(func(tx *Tx) error {
		run++
		later(tx, fmt.Sprint("run ", run))
		return nil
	}, func(fn func(*Tx) error) error {
		return errors.Join(fn(new(Tx)), fn(new(Tx)), ErrUnknownOutcome)
	})

	// Only the first run asks for a call, and only the second is committed.
	first := true
	require.NoError(t, RunUpdate(func(tx *Tx) error {
		if first {
			later(tx, "discarded run")
		}
		first = false
		return nil
	}, func(fn func(*Tx) error) error {
		return errors.Join(fn(new(Tx)), fn(new(Tx)))
	}))

	if want := []string{"kept", "run 2"}; !slices.Equal(called, want) {
		t.Errorf("called %q, want %q", called, want)
	}
}
