package store

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/internal/test/require"
)

// grown is a row whose type got fields with schema 2.
type grown struct {
	ID    string
	Later string `since:"2,optional"`
	Inner struct {
		Old int
		New int `since:"2,optional"`
	}
	List []part
}

type novelty struct{ ID string }

type part struct {
	Old     int
	New     map[string]int `since:"2,optional"`
	Setting []string       `since:"2"`
}

var (
	growns        = Define("test_growns", byOperator, func(r *grown) string { return r.ID })
	grownsByLater = by(growns, "later", func(r *grown) string { return r.Later })
	newer         = Define("test_newer", byOperator, func(r *novelty) string { return r.ID }).Since(2)
)

// olderLog returns a replica of a log that is shared with servers of schema 1.
func olderLog(t *testing.T) *Replica {
	t.Helper()
	r := NewReplica()
	e, err := DecodeEntry(ReopenEntry(time.Unix(1, 0)))
	if err == nil {
		err = r.Apply(1, e, nil)
	}
	require.NoError(t, err)
	return r
}

// commit runs fn on a replica as the leader does, and returns the log's entry.
func commit(t *testing.T, r *Replica, fn func(*Tx) error) *Entry {
	t.Helper()
	l := r.NewLine()
	if _, err := l.Exec(time.Unix(2, 0), meta, fn); err != nil {
		t.Fatal(err)
	}
	e, err := DecodeEntry(l.Cut().Data)
	if err == nil {
		err = r.Apply(2, e, nil)
	}
	require.NoError(t, err)
	return e
}

func full() *grown {
	g := &grown{ID: "a", Later: "x", List: []part{{Old: 1, New: map[string]int{"y": 2}}}}
	g.Inner.Old, g.Inner.New = 3, 4
	return g
}

// Fields that older servers lack are not written to the log until all servers support them.
func TestNewFieldsWaitForTheSchema(t *testing.T) {
	r := olderLog(t)
	e := commit(t, r, func(tx *Tx) error {
		if err := newer.Put(tx, &novelty{"n"}); !errors.Is(err, ErrUpgrading) {
			t.Errorf("a row of a table that came later: %v", err)
		}
		return growns.Put(tx, full())
	})
	if bytes.Contains(e.Body, []byte("Later")) || bytes.Contains(e.Body, []byte("New")) || e.Schema != 1 {
		t.Errorf("an entry of schema %d has fields that came later: %q", e.Schema, e.Body)
	}
	old := growns.Get(r.View(), "a")
	if old == nil || old.Later != "" || old.Inner.Old != 3 || old.Inner.New != 0 || old.List[0].Old != 1 || old.List[0].New != nil {
		t.Errorf("the row is %+v", old)
	}
	if grownsByLater.First(r.View(), "x") != nil {
		t.Error("the row is found by a field that it does not have yet")
	}
	if r.View().Knows(schema.Volumes) {
		t.Error("schema 2 is in force")
	}

	var snapshot bytes.Buffer
	if _, err := r.Snapshot().WriteTo(&snapshot); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(snapshot.String(), "test_newer") {
		t.Error("a snapshot for older programs has a table that they lack")
	}
	restored := NewReplica()
	if err := restored.Restore(&snapshot); err != nil || restored.View().Schema() != 1 {
		t.Errorf("restored: %v, schema %d", err, restored.View().Schema())
	}

	if e := commit(t, restored, func(tx *Tx) error { return tx.Raise(2) }); e.Schema != 2 || !restored.View().Knows(schema.Volumes) {
		t.Errorf("raised: an entry of schema %d", e.Schema)
	}
	commit(t, restored, func(tx *Tx) error { return errors.Join(newer.Put(tx, &novelty{"n"}), growns.Put(tx, full())) })
	if now := grownsByLater.First(restored.View(), "x"); !reflect.DeepEqual(now, full()) {
		t.Errorf("the row is %+v", now)
	}
	if err := restored.View().CheckIndexes(); err != nil {
		t.Error(err)
	}
}

func TestANewSettingIsRefusedInsteadOfDropped(t *testing.T) {
	commit(t, olderLog(t), func(tx *Tx) error {
		g := full()
		g.List = append(g.List, part{Setting: []string{"on"}})
		if err := growns.Put(tx, g); !errors.Is(err, ErrUpgrading) || !strings.Contains(err.Error(), "Setting") {
			t.Errorf("a value in a field that came later: %v", err)
		}

		g.List[1].Setting = []string{}
		return growns.Put(tx, g)
	})
}

// Raising to a schema that this release does not know fails, and a failed update does not raise the schema.
func TestRaise(t *testing.T) {
	r := olderLog(t)
	l := r.NewLine()
	if _, err := l.Exec(time.Unix(2, 0), meta, func(tx *Tx) error { return tx.Raise(Schema + 1) }); !errors.Is(err, ErrNewerSchema) {
		t.Errorf("an unknown schema: %v", err)
	}
	sorry := errors.New("sorry")
	if _, err := l.Exec(time.Unix(2, 0), meta, func(tx *Tx) error { return errors.Join(tx.Raise(2), sorry) }); !errors.Is(err, sorry) {
		t.Error(err)
	}
	if e, err := DecodeEntry(l.Cut().Data); err != nil || e.Schema != 1 {
		t.Errorf("after failed updates the entry has schema %d, %v", e.Schema, err)
	}
}

// Released versions lack all fields added later, so such fields must be marked. A schema's file lists all its tables
// and fields, and is never rewritten after release. Raise Schema instead, and give new fields a `since` tag.
func TestReleasedSchemasStayAsTheyWere(t *testing.T) {
	closeSchema()
	for schema := 1; schema <= Schema; schema++ {
		var now strings.Builder
		for _, name := range ownTables() {
			if tb := tableNamed(name); tb.since <= schema {
				fmt.Fprintf(&now, "%s %s\n", name, strings.ReplaceAll(codecOf(reflect.TypeOf(tb.new()).Elem(), schema).shape, ";", ";\n  "))
			}
		}
		file := filepath.Join("testdata", fmt.Sprintf("schema-%d.shape", schema))
		was, err := os.ReadFile(file)
		if os.IsNotExist(err) && os.Getenv("MICA_UPDATE") == "1" {
			was, err = []byte(now.String()), os.WriteFile(file, []byte(now.String()), 0o644)
		}
		if err != nil {
			t.Errorf("schema %d has no list of its fields (MICA_UPDATE=1 writes it): %v", schema, err)
		} else if string(was) != now.String() {
			t.Errorf("tables or fields of schema %d are others than in %s. If a program with it was released, raise Schema to %d and give what is new the tag `since:\"%d\"`; "+
				"if none was, remove the file and run this test with MICA_UPDATE=1", schema, file, Schema+1, Schema+1)
		}
	}
}
