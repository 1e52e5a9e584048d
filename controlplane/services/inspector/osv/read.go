package osv

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	cvss31 "github.com/pandatix/go-cvss/31"
	cvss40 "github.com/pandatix/go-cvss/40"
)

// maxRecord limits one file. Ubuntu's notices about kernels have several megabytes.
const maxRecord = 64 << 20

// Data is all that is kept of a release's advisories.
type Data struct {
	Modified time.Time         `json:"modified"`
	Count    int               `json:"count"`
	Sources  map[string][]byte `json:"sources"`
}

type record struct {
	ID, Summary, Details, Withdrawn string
	Published, Modified             time.Time
	Aliases, Upstream, Related      []string
	Severity                        []rating
	Affected                        []affected
}

type rating struct{ Type, Score string }

type affected struct {
	Package  struct{ Ecosystem, Name string }
	Severity []rating
	Versions []string
	Ranges   []struct {
		Type   string
		Events []map[string]string
	}
	Specific struct {
		Urgency      string
		Availability string
		Priority     string `json:"ubuntu_priority"`
	} `json:"ecosystem_specific"`
}

var (
	releaseName = regexp.MustCompile(`^(debian)[ :/-]?(\d+)$|^(ubuntu)[ :/-]?(?:pro:)?(\d\d\.\d\d)(?:[ :]lts)?$`)
	cve         = regexp.MustCompile(`CVE-\d+-\d+`)
)

// Release returns the usual form of a release's name or of an ecosystem in OSV, such as debian:12, or "".
func Release(name string) string {
	if m := releaseName.FindStringSubmatch(strings.ToLower(name)); m != nil {
		return m[1] + m[3] + ":" + m[2] + m[4]
	}
	return ""
}

// Read collects a release's advisories from all JSON files. One damaged file is an error, because its findings would be missing.
func Read(ctx context.Context, files fs.FS, release string) (*Data, error) {
	data, bySource := &Data{Sources: map[string][]byte{}}, map[string][]Advisory{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err = cmp.Or(err, ctx.Err()); err != nil || entry.IsDir() || path.Ext(name) != ".json" || strings.HasPrefix(entry.Name(), ".") {
			return err
		}
		r, err := readRecord(files, name)
		if err != nil {
			return fmt.Errorf("%s is not an OSV record: %w", name, err)
		}
		for source, a := range r.advisories(release) {
			bySource[source] = append(bySource[source], a)
			if r.Modified.After(data.Modified) && time.Until(r.Modified) < 24*time.Hour {
				data.Modified = r.Modified
			}
		}
		return nil
	})
	if err != nil || len(bySource) == 0 {
		return nil, cmp.Or(err, fmt.Errorf("the data has no advisories for %s", release))
	}

	z := gzip.NewWriter(nil)
	for source, all := range bySource {
		all = distinct(all)
		data.Count += len(all)
		if data.Sources[source], err = pack(z, all); err != nil {
			return nil, err
		}
	}
	return data, nil
}

func readRecord(files fs.FS, name string) (r record, err error) {
	f, err := files.Open(name)
	if err != nil {
		return r, err
	}
	defer f.Close()

	text, err := io.ReadAll(io.LimitReader(f, maxRecord)) // an archive checks a file only at its end
	if err == nil {
		err = json.Unmarshal(bytes.TrimPrefix(text, []byte("\ufeff")), &r)
	}
	return r, err
}

// distinct drops repeated IDs, and the notices whose CVEs all have their own records.
func distinct(all []Advisory) []Advisory {
	slices.SortStableFunc(all, func(a, b Advisory) int { return cmp.Compare(a.ID, b.ID) })
	known := map[string]bool{}
	for _, a := range all {
		known[a.ID] = true
	}
	all = slices.CompactFunc(all, func(a, b Advisory) bool { return a.ID == b.ID })
	return slices.DeleteFunc(all, func(a Advisory) bool {
		return len(a.covers) > 0 && !slices.ContainsFunc(a.covers, func(id string) bool { return !known[id] })
	})
}

// advisories returns what a record says about a release, by source package.
func (r *record) advisories(release string) map[string]Advisory {
	if r.Withdrawn != "" || strings.HasPrefix(r.ID, "LSN-") { // a live patch has no package version
		return nil
	}
	base := Advisory{ID: cmp.Or(cve.FindString(r.ID), r.ID), Record: r.ID, Published: r.Published.UTC().Truncate(time.Second)}
	base.Summary = fmt.Sprintf("%.240s", strings.Join(strings.Fields(cmp.Or(r.Summary, r.Details)), " "))
	if !cve.MatchString(r.ID) {
		base.covers = cve.FindAllString(fmt.Sprint(r.Aliases, r.Upstream, r.Related), -1)
	}

	out := map[string]Advisory{}
	for _, pro := range []bool{false, true} {
		ranges := map[string][]Range{}
		for _, x := range r.Affected {
			source := x.Package.Name
			if strings.Contains(x.Package.Ecosystem, ":Pro:") != pro || !Covers(source) || Release(x.Package.Ecosystem) != release {
				continue
			}
			// Ubuntu Pro's entry counts unless the free archive has a fix.
			if pro && ranges[source] == nil && slices.ContainsFunc(out[source].Ranges, func(r Range) bool { return r.Fixed != "" }) {
				continue
			}

			a := base
			a.Priority, a.Ranges = cmp.Or(x.Specific.Priority, x.Specific.Urgency), append(ranges[source], x.ranges()...)
			a.rate(slices.Concat(x.Severity, r.Severity))
			out[source], ranges[source] = a, a.Ranges
		}
	}
	return out
}

// needsPro reports whether an entry's fix needs a subscription. An entry for Ubuntu Pro can also name a fix from the free archive.
func (x *affected) needsPro() bool {
	if x.Specific.Availability != "" {
		return strings.Contains(x.Specific.Availability, "Ubuntu Pro")
	}
	return strings.Contains(x.Package.Ecosystem, ":Pro:")
}

func (x *affected) ranges() (out []Range) {
	for _, r := range x.Ranges {
		if r.Type != "ECOSYSTEM" {
			continue
		}
		var starts []Range
		for _, event := range r.Events {
			if v, ok := event["introduced"]; v == "0" { // it is before all versions, also before 0~1
				starts = append(starts, Range{})
			} else if ok {
				starts = append(starts, Range{Introduced: v})
			}
		}

		// The events are in any order, and a range ends at the nearest one.
		for _, next := range starts {
			for _, event := range r.Events {
				end, best := event["fixed"]+event["last_affected"], next.Fixed+next.Last
				if end != "" && (next.Introduced == "" || Compare(end, next.Introduced) >= 0) && (best == "" || Compare(end, best) < 0) {
					next.Fixed, next.Last = event["fixed"], event["last_affected"]
				}
			}
			next.Pro = next.Fixed != "" && x.needsPro()
			out = append(out, next)
		}
	}

	if out == nil {
		for _, v := range x.Versions {
			out = append(out, Range{Introduced: v, Last: v})
		}
	}
	return out
}

// rate takes the first rating of each kind.
func (a *Advisory) rate(all []rating) {
	for _, r := range all {
		switch {
		case r.Type == "Ubuntu":
			a.Priority = cmp.Or(a.Priority, r.Score)
		case a.Vector != "":
		case r.Type == "CVSS_V3": // 3.0 has the same base score
			if v, err := cvss31.ParseVector(strings.Replace(r.Score, "CVSS:3.0/", "CVSS:3.1/", 1)); err == nil {
				a.Vector, a.Score = r.Score, v.BaseScore()
			}
		case r.Type == "CVSS_V4":
			if v, err := cvss40.ParseVector(r.Score); err == nil {
				a.Vector, a.Score = r.Score, v.Score()
			}
		}
	}
}
