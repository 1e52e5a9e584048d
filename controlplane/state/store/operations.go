package store

import "github.com/micacloud/mica/controlplane/state/model"

// OperationTables returns the tables whose rows are a model.Operation, in the order of their names.
func OperationTables() (all []*Table[model.Operation]) {
	for _, name := range Tables() {
		t := tableNamed(name)
		if _, ok := t.new().(model.Operation); ok {
			all = append(all, &Table[model.Operation]{t})
		}
	}
	return all
}

// Interrupt tells the operation with a key to stop. It does nothing if the operation has ended or is ending.
func Interrupt(tx *Tx, tableName, key, reason string) error {
	t := tableNamed(tableName)
	row, _ := tx.get(rowKey{t, key}).(model.Operation)
	if row == nil || !row.Unfinished() || row.Ending() {
		return nil
	}

	next := t.clone(row).(model.Operation)
	next.Interrupt(reason, tx.Now())
	tx.MarkCleanup()
	return tx.put(t, next)
}
