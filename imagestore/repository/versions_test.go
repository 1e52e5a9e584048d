package repository

import (
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// versions is a versioned bucket, as far as deletes and listings need one. It lists pages of 700 versions.
type versions struct {
	mu     sync.Mutex
	keys   map[string][]version // the newest first
	ids    int
	locked bool // an object lock protects all versions but the markers
}

type version struct {
	id     string
	marker bool
}

func (v *versions) add(key string, marker bool) {
	v.ids++
	v.keys[key] = slices.Insert(v.keys[key], 0, version{fmt.Sprintf("v%06d", v.ids), marker})
}

func (v *versions) delete(key, id string) (allowed bool) {
	if id == "" {
		v.add(key, true)
		return true
	}
	i := slices.IndexFunc(v.keys[key], func(x version) bool { return x.id == id })
	if i < 0 || (v.locked && !v.keys[key][i].marker) {
		return i < 0
	}
	if v.keys[key] = slices.Delete(v.keys[key], i, i+1); len(v.keys[key]) == 0 {
		delete(v.keys, key)
	}
	return true
}

func (v *versions) serve(w http.ResponseWriter, r *http.Request, next http.Handler) {
	v.mu.Lock()
	defer v.mu.Unlock()
	key, q := strings.TrimPrefix(r.URL.Path, "/snapshots/"), r.URL.Query()
	switch {
	case r.Method == "DELETE" && v.delete(key, q.Get("versionId")):
		w.Header().Set("X-Amz-Delete-Marker", "true")
		w.WriteHeader(http.StatusNoContent)
	case r.Method == "DELETE":
		refuse(403, "AccessDenied")(w, r, next)
	case r.Method == "POST":
		var request struct {
			Object []struct {
				Key string
				ID  string `xml:"VersionId"`
			}
		}
		_ = xml.NewDecoder(r.Body).Decode(&request)
		var out strings.Builder
		for _, o := range request.Object {
			if v.delete(o.Key, o.ID) {
				fmt.Fprintf(&out, "<Deleted><Key>%s</Key><VersionId>%s</VersionId></Deleted>", o.Key, o.ID)
			}
		}
		_, _ = io.WriteString(w, "<DeleteResult>"+out.String()+"</DeleteResult>")
	case q.Has("versions"):
		_, _ = io.WriteString(w, "<ListVersionsResult>"+v.page(q.Get("prefix"), q.Get("key-marker"), q.Get("version-id-marker"))+"</ListVersionsResult>")
	case key == "":
		var out strings.Builder
		for _, k := range v.current(q.Get("prefix")) {
			fmt.Fprintf(&out, "<Contents><Key>%s</Key></Contents>", k)
		}
		_, _ = io.WriteString(w, "<ListBucketResult>"+out.String()+"</ListBucketResult>")
	default:
		next.ServeHTTP(w, r)
	}
}

func (v *versions) current(prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(v.keys)), func(k string) bool { return !strings.HasPrefix(k, prefix) || v.keys[k][0].marker })
}

func (v *versions) page(prefix, afterKey, afterID string) string {
	var rows []string
	for _, key := range slices.Sorted(maps.Keys(v.keys)) {
		for i, x := range v.keys[key] {
			if !strings.HasPrefix(key, prefix) || key < afterKey || (key == afterKey && x.id >= afterID) {
				continue
			}
			kind := map[bool]string{false: "Version", true: "DeleteMarker"}[x.marker]
			rows = append(rows, fmt.Sprintf("<%s><Key>%s</Key><VersionId>%s</VersionId><IsLatest>%t</IsLatest></%[1]s>", kind, key, x.id, i == 0))
			if len(rows) == 700 {
				return strings.Join(rows, "") + fmt.Sprintf("<IsTruncated>true</IsTruncated><NextKeyMarker>%s</NextKeyMarker>"+
					"<NextVersionIdMarker>%s</NextVersionIdMarker>", key, x.id)
			}
		}
	}
	return strings.Join(rows, "")
}

func TestDeletesFreeTheSpaceOfAVersionedBucket(t *testing.T) {
	for _, locked := range []bool{false, true} {
		s := newTestStore(t)
		l, b := s.line(t)
		b.deleteOldVersions = true
		v := &versions{keys: map[string][]version{}, locked: locked}
		for i := range 1200 { // three versions of each, so that a batch ends within a key
			v.add(fmt.Sprintf("mica/a/b/%04x", i/3), false)
		}
		for _, key := range []string{"mica/a/manifest", "mica/ab/manifest", "mica/state/1", "mica/state/10", "mica/state/10"} {
			v.add(key, false)
		}
		s.set(v.serve)
		require.NoError(t, l.Remove(t.Context(), "a"))
		require.NoError(t, b.Delete(t.Context(), "state/1"))
		v.mu.Lock()
		if got := v.current(""); !slices.Equal(got, []string{"mica/ab/manifest", "mica/state/10"}) {
			t.Errorf("locked %t: the current objects are %v", locked, got)
		}
		if (!locked && len(v.keys) != 2) || len(v.keys["mica/state/10"]) != 2 {
			t.Errorf("locked %t: %d keys have versions, and state/10 has %v", locked, len(v.keys), v.keys["mica/state/10"])
		}
		v.mu.Unlock()
	}
}

func TestOldVersionsStayUnlessTheURLSaysOtherwise(t *testing.T) {
	for option, left := range map[string]int{"": 2, "&versions=keep": 2, "&versions=delete": 0} {
		s, v := newTestStore(t), &versions{keys: map[string][]version{}}
		b, err := NewBucket(s.location() + option)
		require.NoError(t, err)
		v.add("mica/state/1", false)
		s.set(v.serve)
		require.NoError(t, b.Delete(t.Context(), "state/1"))
		v.mu.Lock()
		if got := v.keys["mica/state/1"]; len(got) != left {
			t.Errorf("%q: the versions are %v, want %d", option, got, left)
		}
		v.mu.Unlock()
	}
}
