package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// place is a data directory, with methods that simulate its history.
type place struct {
	t         *testing.T
	data, log string
}

func (p place) do(err error) {
	p.t.Helper()
	require.NoError(p.t, err)
}

// begin makes the files of a log.
func (p place) begin() {
	p.do(os.MkdirAll(filepath.Join(p.log, "wal"), 0o700))
	p.do(os.WriteFile(filepath.Join(p.log, "wal", "wal-meta.db"), nil, 0o600))
}

// run simulates a server start that got as far as creating a log.
func (p place) run() {
	m, err := FindLog(p.data, p.log, func() bool { return false })
	p.do(err)
	p.begin()
	p.do(m.Begun(p.data, p.log, "server-1"))
}

func TestFindLog(t *testing.T) {
	for _, c := range []struct {
		name  string
		world func(place)
		older bool   // an older program left traces of a log
		err   string // in the error; empty: the server starts
		begin bool   // and may begin a log
		lost  bool
	}{
		{name: "the first start", world: func(place) {}, begin: true},
		{name: "killed before the log began", world: func(p place) { p.do(os.MkdirAll(filepath.Join(p.log, "wal"), 0o700)) }, begin: true},
		{name: "killed before the log was marked", world: place.begin, begin: true}, // a log that has entries is not affected
		{name: "killed between the two marks", world: func(p place) {
			p.run()
			p.do(os.Remove(filepath.Join(p.data, markFile)))
		}},
		{name: "a restart", world: place.run},
		{name: "the log's folder is gone", world: func(p place) { p.run(); p.do(os.RemoveAll(p.log)) }, err: "mount it", lost: true},
		{name: "its disk is not mounted", world: func(p place) {
			p.run()
			p.do(os.RemoveAll(p.log))
			p.do(os.Mkdir(p.log, 0o700))
		}, err: "mount it", lost: true},
		{name: "only the log in it is gone", world: func(p place) { p.run(); p.do(os.RemoveAll(filepath.Join(p.log, "wal"))) }, err: "begin-anew", lost: true},
		{name: "another log is there", world: func(p place) {
			p.run()
			p.do(os.WriteFile(filepath.Join(p.log, logNameFile), []byte("other\n"), 0o600))
		}, err: "is not the log that this server last used", lost: true},
		{name: "an older program's log", world: place.begin, older: true, begin: true},
		{name: "an older program's log is gone", world: func(place) {}, older: true, err: "no log", lost: true},
		{name: "begun again on purpose", world: func(p place) {
			p.run()
			p.do(os.RemoveAll(p.log))
			p.do(WriteMark(p.data, new(LogMark)))
		}, older: true, begin: true},
		{name: "joined, and killed before the log came", world: func(p place) { p.do(WriteMark(p.data, &LogMark{Awaits: FromOthers})) }},
		{name: "killed while a backup was restored", world: func(p place) { p.begin(); p.do(WriteMark(p.data, &LogMark{Awaits: FromBackup})) }, err: "restore again"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			p := place{t, dir, filepath.Join(dir, "raft")}
			c.world(p)
			m, err := FindLog(p.data, p.log, func() bool { return c.older })
			if _, lost := errors.AsType[*LostLog](err); lost != c.lost || (err != nil) != (c.err != "") {
				t.Fatalf("lost is %t: %v", lost, err)
			}
			if err != nil {
				if !strings.Contains(err.Error(), c.err) {
					t.Errorf("%q is not in: %v", c.err, err)
				}
				return
			}
			if m.MayBegin() != c.begin {
				t.Errorf("may begin a log: %t", m.MayBegin())
			}
		})
	}
}
