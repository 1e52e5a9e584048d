package alarm

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	keepHistory = 30 * 24 * time.Hour
	maxHistory  = 200 // entries of one alarm: the newest stay
	maxData     = 4095

	maxHistoryBytes = 16 << 20 // of an account
)

// note adds an entry to an alarm's history, and deletes the entries that are too old.
func note(tx *store.Tx, a *model.Alarm, kind, summary string, data any) error {
	if !tx.Knows(schema.Alarms) {
		return nil
	}
	b, err := json.Marshal(data)
	if err != nil {
		return err
	}
	if len(b) > maxData {
		b = []byte("{}")
	}
	owner, name := store.Key(a.Account, a.Region), ID(a.Owned, a.Name)
	var old []string
	full := store.AlarmHistory.Bytes(tx, a.Account) > maxHistoryBytes
	for h := range store.AlarmHistory.From(tx, owner) {
		if h.Owned != a.Owned || (tx.Now().Sub(h.At) < keepHistory && !full) || len(old) == 10 {
			break
		}
		old = append(old, h.ID)
	}
	if len(old) == 0 && store.AlarmHistoryByAlarm.Count(tx, name) >= maxHistory {
		old = append(old, store.AlarmHistoryByAlarm.First(tx, name).ID)
	}
	for _, id := range old {
		if err := store.AlarmHistory.Delete(tx, id); err != nil {
			return err
		}
	}
	row := &model.AlarmHistory{Owned: a.Owned, Alarm: a.Name, Composite: a.Rule != "", At: tx.Now(), Kind: kind, Summary: clip(summary, 255), Data: string(b)}
	for n := 0; ; n++ {
		row.ID = store.Key(owner, store.Due(tx.Now()), fmt.Sprintf("%06d", n))
		if store.AlarmHistory.Get(tx, row.ID) == nil {
			return store.AlarmHistory.Put(tx, row)
		}
	}
}

func clip(s string, n int) string {
	if r := []rune(s); len(r) > n {
		return string(r[:n-3]) + "..."
	}
	return s
}

func configured(a *model.Alarm, kind string) any {
	return map[string]any{"version": "1.0", "type": kind}
}

// state returns an alarm's state in the format of its history.
func state(a *model.Alarm) any {
	out := map[string]any{"stateValue": a.State, "stateReason": a.Reason}
	if json.Valid([]byte(a.ReasonData)) {
		out["stateReasonData"] = json.RawMessage(a.ReasonData)
	}
	return out
}

func turned(was, is *model.Alarm) any {
	return map[string]any{"version": "1.0", "oldState": state(was), "newState": state(is)}
}

func acted(arn string, err error) string {
	if err != nil {
		return "Failed to execute action " + arn + ". Received error: \"" + err.Error() + "\""
	}
	return "Successfully executed action " + arn
}

func actionData(a *model.Alarm, arn string, err error) any {
	out := map[string]any{"actionState": "Succeeded", "notificationResource": arn, "stateUpdateTimestamp": a.Updated.UnixMilli()}
	if err != nil {
		out["actionState"], out["error"] = "Failed", err.Error()
	}
	return out
}
