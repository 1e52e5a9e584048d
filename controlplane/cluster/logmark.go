package cluster

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// LogMark is a file that a server keeps next to its log directory, to detect the loss of the log. Without the mark, a
// server that lost its log would look like a new server, and would start an empty cloud while the old cloud's guests
// still run.
type LogMark struct {
	// Log is the log's name. A file in the log directory contains the same name. Log is written only after the log is
	// initialized, so that an interrupted first start can begin again.
	Log string `json:"log,omitempty"`
	// Awaits says where the first log comes from, if this server must not create its own.
	Awaits string `json:"awaits,omitempty"`
	// Removed says that the cluster has removed this server, which must therefore not run.
	Removed bool `json:"removed,omitempty"`

	// The following fields are used in the error message for a lost log, and for rejoining the cluster.
	Server  string    `json:"server,omitempty"`
	Since   time.Time `json:"since,omitzero"`
	Rev     int64     `json:"rev,omitempty"`    // the state's revision
	Written time.Time `json:"written,omitzero"` // when the state had that revision
	Others  []string  `json:"others,omitempty"` // addresses of the other servers
}

// The values of LogMark.Awaits.
const (
	FromOthers = "others" // the server joined a cluster
	FromBackup = "backup" // it is being restored
)

const (
	markFile    = "log.json" // in the data directory
	logNameFile = "name"     // in the log directory
)

// LostLog is the error for a server that had a log and no longer has it.
type LostLog struct {
	Dir  string // the log directory
	Mark LogMark
	// Other means that the directory has a log, but not the log that this server last used.
	Other bool
}

// Error describes the lost log and how to recover.
func (e *LostLog) Error() string {
	data := filepath.Dir(e.Dir)
	var b strings.Builder
	if e.Other {
		fmt.Fprintf(&b, "the log in %s is not the log that this server last used", e.Dir)
	} else {
		fmt.Fprintf(&b, "%s has no log, but this server previously had one", e.Dir)
	}
	if m := e.Mark; !m.Since.IsZero() {
		fmt.Fprintf(&b, " (since %s; state version %d at %s)", m.Since.Format(time.RFC3339), m.Rev, m.Written.Format(time.RFC3339))
	}
	b.WriteString(". The server will not start an empty cloud in its place; guests keep running.")
	b.WriteString(" If the log is on a disk that is not mounted, mount it and start again.")
	if e.Other {
		fmt.Fprintf(&b, " To continue as the only server with the existing log, run: mica cluster recover --data-dir %s.", data)
	} else {
		if len(e.Mark.Others) == 0 {
			b.WriteString(" If the cluster has other servers, start this server with --join https://OTHER-SERVER:7443 to rejoin as a new member.")
		}
		fmt.Fprintf(&b, " If the log is lost, restore a backup: mica cluster restore FILE --data-dir %s.", data)
		fmt.Fprintf(&b, " To start an empty cloud instead, run: mica cluster begin-anew --data-dir %s", data)
	}
	return b.String()
}

// FindLog checks that a server still has its log. It returns the mark to continue with, or a *LostLog. Older releases
// wrote no mark. For such a data directory, began reports whether the server has had a log.
func FindLog(dataDir, logDir string, began func() bool) (*LogMark, error) {
	mark, err := readMark(dataDir)
	if err != nil {
		return nil, err
	}
	have, name, err := logIn(logDir)
	switch {
	case err != nil:
		return nil, err
	case mark == nil && !have && began():
		return nil, &LostLog{Dir: logDir}
	case mark == nil:
		return &LogMark{Log: name}, nil
	case mark.Awaits == FromBackup:
		return nil, fmt.Errorf("%s: a restore did not finish; rename %s and run mica cluster restore again", dataDir, logDir)
	case mark.Log == "":
		return mark, nil
	case !have:
		return nil, &LostLog{Dir: logDir, Mark: *mark}
	case name != mark.Log:
		return nil, &LostLog{Dir: logDir, Mark: *mark, Other: true}
	}
	return mark, nil
}

// MayBegin reports whether the server may create a new log, provided that it has no log and its flags ask for one.
func (m *LogMark) MayBegin() bool { return m.Log == "" && m.Awaits == "" }

// readMark returns the mark of a data directory, or nil if there is none.
func readMark(dataDir string) (*LogMark, error) {
	path := filepath.Join(dataDir, markFile)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	m := new(LogMark)
	if err == nil {
		err = json.Unmarshal(b, m)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return m, nil
}

// WriteMark replaces the mark of a data directory.
func WriteMark(dataDir string, m *LogMark) error {
	b, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dataDir, markFile), append(b, '\n'), 0o600)
}

// logIn reports whether a directory contains a log, and returns the log's name. A log from an older release has no
// name.
func logIn(dir string) (have bool, name string, err error) {
	if _, err := os.Stat(filepath.Join(dir, "wal", "wal-meta.db")); errors.Is(err, fs.ErrNotExist) {
		return false, "", nil
	} else if err != nil {
		return false, "", err
	}
	b, err := os.ReadFile(filepath.Join(dir, logNameFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return true, "", err
	}
	return true, strings.TrimSpace(string(b)), nil
}

// Begun records that the server now has a log. From then on, the loss of the log is detected.
func (m *LogMark) Begun(dataDir, logDir, server string) error {
	if m.Log != "" && m.Server == server {
		return nil
	}
	name := m.Log
	if name == "" {
		name = rand.Text()
		if err := atomicfile.Write(filepath.Join(logDir, logNameFile), []byte(name+"\n"), 0o600); err != nil {
			return err
		}
	}
	m.Log, m.Awaits, m.Server = name, "", server
	if m.Since.IsZero() {
		m.Since = time.Now().UTC().Truncate(time.Second)
	}
	m.Written = m.Since
	return WriteMark(dataDir, m)
}

// markEvery is how often the mark is updated while the state changes. A change to the list of other servers is written
// immediately.
const markEvery = time.Minute

// Follow keeps the mark up to date with the state until ctx is done.
func (m *LogMark) Follow(ctx context.Context, dataDir string, n *consensus.Node) error {
	for range store.Commits(n, ctx.Done()) {
		v := n.Stale()
		var others []string
		for s := range store.Servers.List(v) {
			if s.ID != m.Server {
				others = append(others, s.Address)
			}
		}
		rev, now := v.Version().Rev, time.Now()
		if !slices.Equal(others, m.Others) || (rev != m.Rev && (m.Rev == 0 || now.Sub(m.Written) >= markEvery)) {
			m.Others, m.Rev, m.Written = others, rev, now.UTC().Truncate(time.Second)
			if err := WriteMark(dataDir, m); err != nil {
				return err
			}
		}
	}
	return nil
}
