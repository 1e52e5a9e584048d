package osv

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestVersionsAreOrderedAsByDpkg(t *testing.T) {
	testkit.NeedProgram(t, "dpkg")
	installed, err := exec.Command("dpkg-query", "-W", "-f", "${Version} ").Output()
	require.NoError(t, err)
	all := strings.Fields(string(installed) + "0~1 0 1.0~~ 1.0~rc1 1.0 1.00 1.0-0 1.0a 1.0+b1 1.0.0 1.0-1~deb12u1 1.0-1 1.0-1+deb12u9 1.0-1+deb12u10 " +
		"1.0-1-1 1:0.1 1:1:1 1.99999999999999999999999 1.100000000000000000000000")
	slices.SortFunc(all, Compare)
	all = slices.Compact(all)
	for n, b := range all[1:] {
		relation := "lt"
		if Compare(all[n], b) == 0 {
			relation = "eq"
		}
		if exec.Command("dpkg", "--compare-versions", all[n], relation, b).Run() != nil {
			t.Errorf("dpkg denies %s %s %s", all[n], relation, b)
		}
	}
}

func entry(ecosystem, source, events string) string {
	return fmt.Sprintf(`{"package": {"ecosystem": %q, "name": %q}, "ranges": [{"type": "ECOSYSTEM", "events": [%s]}]}`, ecosystem, source, events)
}

func sample() fstest.MapFS {
	const free, pro, always = "Ubuntu:24.04:LTS", "Ubuntu:Pro:24.04:LTS", `{"introduced": "0"}`
	const critical = `{"type": "CVSS_V3", "score": "CVSS:3.0/AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H"}`
	files := fstest.MapFS{}
	add := func(id, more string, entries ...string) {
		files["osv/"+id+".json"] = &fstest.MapFile{Data: fmt.Appendf(nil,
			`{"id": %q, "modified": "2026-01-02T03:04:05.6Z", %s "affected": [%s]}`, id, more, strings.Join(entries, ","))}
	}
	add("UBUNTU-CVE-2026-1", `"severity": [`+critical+`],`, entry(free, "app", `{"fixed": "4"}, {"introduced": "3"}, {"fixed": "2"},`+always))
	add("UBUNTU-CVE-2026-2", `"severity": [`+critical+`, {"type": "Ubuntu", "score": "low"}],`,
		entry(pro, "app", always+`, {"fixed": "3+esm1"}`), entry(free, "app", always), entry(free, "linux-raspi", always))
	add("UBUNTU-CVE-2026-3", `"withdrawn": "2026-01-01T00:00:00Z",`, entry(free, "app", always))
	add("UBUNTU-CVE-2026-4", "", entry("Ubuntu:22.04:LTS", "app", always), entry("Ubuntu:Pro:FIPS:24.04:LTS", "app", always))
	add("USN-1-1", `"upstream": ["UBUNTU-CVE-2026-1"],`, entry(free, "app", always))
	add("USN-2-1", `"upstream": ["CVE-2026-1", "CVE-2026-9"],`, entry(free, "app", `{"introduced": "4"}, {"last_affected": "5"}`))
	return files
}

func TestAdvisoriesOfARelease(t *testing.T) {
	data, err := Read(t.Context(), sample(), Release("Ubuntu 24.04"))
	require.NoError(t, err)
	all, err := Unpack(data.Sources["app"])
	if err != nil || data.Count != 3 || data.Modified.Day() != 2 {
		t.Fatalf("%d advisories until %v: %v", data.Count, data.Modified, err)
	}

	for version, want := range map[string]string{
		"0~1": "CVE-2026-1 CRITICAL 2;CVE-2026-2 LOW 3+esm1;", "2": "CVE-2026-2 LOW 3+esm1;", "3+esm1": "CVE-2026-1 CRITICAL 4;",
		"5": "USN-2-1 UNTRIAGED ;", "1:1": "",
	} {
		got := ""
		for _, a := range all {
			if in, affected := a.Affects(version); affected {
				got += a.ID + " " + a.Severity() + " " + in.Fixed + ";"
			}
		}
		if got != want {
			t.Errorf("%s has %q, want %q", version, got, want)
		}
	}
}

func TestAFailedDownloadKeepsTheData(t *testing.T) {
	zipped := func(files fstest.MapFS) []byte {
		var b bytes.Buffer
		z := zip.NewWriter(&b)
		require.NoError(t, errors.Join(z.AddFS(files), z.Close()))
		return b.Bytes()
	}
	db, f := store.NewMemory(), model.AdvisoryFeed{Release: "ubuntu:24.04"}
	load := func(body []byte, problem string) {
		t.Helper()
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(body) }))
		defer server.Close()
		f.URL = server.URL
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.AdvisoryFeeds.Put(tx, new(f)) }))
		require.NoError(t, refresh(t.Context(), db, &f))
		f = *store.AdvisoryFeeds.Get(db.Stale(), f.Release)
		if !strings.Contains(f.Problem, problem) || f.Count != 3 || store.AdvisorySets.Len(db.Stale()) != 1 {
			t.Errorf("want the problem %q, got %+v", problem, f)
		}
	}

	files := sample()
	first := files["osv/UBUNTU-CVE-2026-1.json"]
	first.Data = append([]byte("\ufeff"), first.Data...)
	load(zipped(files), "")
	load(zipped(files)[:500], "zip")
	load(zipped(fstest.MapFS{"a.json": files["osv/UBUNTU-CVE-2026-4.json"]}), "no advisories")
	load(zipped(fstest.MapFS{"a.json": files["osv/USN-2-1.json"]}), "only 1")
	load(zipped(fstest.MapFS{"a.json": {Data: bytes.ReplaceAll(first.Data, []byte("2026-01"), []byte("2126-01"))}}), "clock")
	files["osv/USN-1-1.json"].Data = []byte("{")
	load(zipped(files), "USN-1-1.json")
}
