package trail

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Query asks for an account's newest records.
type Query struct {
	Account string
	Region  string // empty is any
	// Before and After limit Entry.At to After <= At < Before. 0 is no bound.
	Before, After int64
	// Attribute is a CloudTrail lookup attribute, such as EventName, that must equal Value. Empty means no filter.
	Attribute, Value string
	Max              int
}

// Found is the answer to a Query.
type Found struct {
	Entries []Entry // newest first
	// Down is how far back the search went. Older records may exist, unless it is 0.
	Down int64
}

// budget is how many bytes one query reads. A search for rare events gets sparse pages instead of no response.
const budget = 64 << 20

// Lookup finds records of this server.
func (j *Journal) Lookup(ctx context.Context, q Query) (Found, error) {
	j.settle()
	if q.Before <= 0 {
		q.Before = math.MaxInt64
	}
	var out Found
	left := int64(budget)
	days := j.days()
	slices.Reverse(days)
	for _, d := range days {
		if d > day(min(q.Before, j.Now().Add(24*time.Hour).UnixNano())) {
			continue
		}
		if q.After > 0 && d < day(q.After) {
			break
		}
		done, err := q.file(ctx, filepath.Join(j.Dir, d, q.Account+suffix), &out, &left)
		if err != nil || done {
			return out, err
		}
	}
	out.Down = 0
	return out, nil
}

// file collects the matching records of a file. done reports that the search is complete.
func (q *Query) file(ctx context.Context, path string, out *Found, left *int64) (done bool, err error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return false, err
	}
	r := backwards{f: f, at: q.end(f, size)}
	for {
		line, err := r.line()
		if errors.Is(err, io.EOF) {
			return false, nil
		} else if err != nil {
			return false, err
		}
		at := atOf(line)
		if at == 0 || at >= q.Before {
			continue // cut off by a crash
		}
		if at < q.After {
			out.Down = 0
			return true, nil
		}
		if *left -= int64(len(line)); *left < 0 || ctx.Err() != nil {
			return true, ctx.Err()
		}
		out.Down = at
		if e, ok := q.match(line); ok {
			out.Entries = append(out.Entries, e)
			if len(out.Entries) == q.Max {
				return true, nil
			}
		}
	}
}

// end returns the offset of the first line that is too new. The file is sorted by time.
func (q *Query) end(f io.ReaderAt, size int64) int64 {
	from, to := int64(0), size
	for to-from > 64<<10 {
		mid := (from + to) / 2
		buf := make([]byte, 64<<10)
		n, _ := f.ReadAt(buf, mid)
		_, rest, ok := bytes.Cut(buf[:n], []byte("\n"))
		if at := atOf(rest); !ok || at == 0 {
			return size // the line is too long, so search the whole file
		} else if at < q.Before {
			from = mid
		} else {
			to = mid
		}
	}
	// The line that is cut by to may be wanted.
	buf := make([]byte, 64<<10)
	n, _ := f.ReadAt(buf, to)
	if i := bytes.IndexByte(buf[:n], '\n'); i >= 0 && to < size {
		return to + int64(i) + 1
	}
	return size
}

// atOf reads a line's Entry.At, 0 if it has none.
func atOf(line []byte) int64 {
	rest, ok := bytes.CutPrefix(line, []byte(`{"at":`))
	digits, _, more := bytes.Cut(rest, []byte(","))
	at, err := strconv.ParseInt(string(digits[:min(len(digits), 20)]), 10, 64)
	if !ok || !more || err != nil {
		return 0
	}
	return at
}

func (q *Query) match(line []byte) (Entry, bool) {
	var e Entry
	if q.Attribute != "" && q.Attribute != "ReadOnly" && !bytes.Contains(line, []byte(strings.Trim(string(quoted(q.Value)), `"`))) && q.Value != "root" {
		return e, false
	}
	if json.Unmarshal(line, &e) != nil {
		return e, false
	}
	if q.Region == "" && q.Attribute == "" {
		return e, true
	}
	var r Record
	if json.Unmarshal(e.Event, &r) != nil || (q.Region != "" && r.Region != q.Region) {
		return e, false
	}
	return e, r.Has(q.Attribute, q.Value)
}

func quoted(s string) []byte {
	b, _ := json.Marshal(s) // a string always encodes
	return b
}

// Has reports whether one of CloudTrail's lookup attributes has a value.
func (r *Record) Has(attribute, value string) bool {
	switch attribute {
	case "":
		return true
	case "EventId":
		return r.ID == value
	case "EventName":
		return r.Name == value
	case "ReadOnly":
		return strconv.FormatBool(r.ReadOnly) == value
	case "Username":
		return r.Username() == value
	case "EventSource":
		return r.Source == value
	case "AccessKeyId":
		return r.Identity.AccessKey == value
	case "ResourceType":
		return slices.ContainsFunc(r.Resources, func(x Resource) bool { return x.Type == value })
	case "ResourceName":
		return slices.ContainsFunc(r.Resources, func(x Resource) bool { return x.Name == value })
	}
	return false
}

// Merge combines several servers' results for the same query.
func Merge(most int, all ...Found) Found {
	var out Found
	for _, f := range all {
		out.Down = max(out.Down, f.Down)
		out.Entries = append(out.Entries, f.Entries...)
	}
	slices.SortFunc(out.Entries, func(a, b Entry) int { return cmp.Compare(b.At, a.At) })
	// Entries older than the point where any server stopped searching belong to the next page.
	out.Entries = slices.DeleteFunc(out.Entries, func(e Entry) bool { return e.At < out.Down })
	if len(out.Entries) > most {
		out.Entries = out.Entries[:most]
		out.Down = out.Entries[most-1].At
	}
	return out
}

// backwards reads a file's lines from the last to the first.
type backwards struct {
	f    io.ReaderAt
	at   int64  // what comes before is not read yet
	have []byte // what follows at, up to the line that was returned last
}

func (r *backwards) line() ([]byte, error) {
	r.have = bytes.TrimSuffix(r.have, []byte("\n"))
	for {
		if i := bytes.LastIndexByte(r.have, '\n'); i >= 0 {
			line := r.have[i+1:]
			r.have = r.have[:i+1]
			if len(line) == 0 {
				r.have = r.have[:i]
				continue
			}
			return line, nil
		}
		if r.at == 0 {
			if line := r.have; len(line) > 0 {
				r.have = nil
				return line, nil
			}
			return nil, io.EOF
		}
		n := min(r.at, max(64<<10, int64(len(r.have))))
		b := make([]byte, n, n+int64(len(r.have)))
		if _, err := r.f.ReadAt(b, r.at-n); err != nil {
			return nil, err
		}
		r.at -= n
		if len(r.have) == 0 {
			b = bytes.TrimSuffix(b, []byte("\n"))
		}
		r.have = append(b, r.have...)
	}
}
