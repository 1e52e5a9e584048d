package labtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestDashboardsAndAlertsHaveData runs all shipped queries in a Prometheus that watches a cloud with real guests. Ceph and SMART
// are absent, so their series are 0 here.
func TestDashboardsAndAlertsHaveData(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	need(t)
	testkit.NeedProgram(t, "prometheus")
	c, p := new(cluster), &prometheus{t: t}
	t.Cleanup(func() { require.NoError(t, c.end()) })
	c.logsOf(t)
	c.beforeGuests = func() { p.start(c.Spec) }
	require.NoError(t, c.raise(t, 2, 30*time.Second, func(s *lab.Spec) {
		metrics := []string{"--listen-metrics", ":9180"}
		p.address = fmt.Sprint(s.Underlay().Addr().Next(), ":", testkit.FreePort(t)) // this machine, on the lab's network
		s.Shared, s.HostDiskMiB, s.NodeFlags = false, 100<<10, map[string][]string{"h1": metrics, "h2": metrics}
		s.Flags = slices.Concat(s.Flags, metrics, []string{"--remote-write", "http://" + p.address + "/api/v1/write"})
	}))
	p.await(`count(up == 1) == 5`)
	p.await(`sum(max by (machine) (mica_single_copy_items{kind="instance"})) == 2`)
	p.await(`ALERTS{alertname="MicaBackupsOff"}`)

	backups := filepath.Join(c.tmp, "backups")
	require.NoError(t, os.Mkdir(backups, 0o700))
	for _, args := range [][]string{{"backup", "on", backups}, {"backup", "now"}} {
		_, err := c.Mica(t.Context(), "s1", args...)
		require.NoError(t, err)
	}
	c.ask(t, "CreateTags", "ResourceId.1", c.Guests[0].ID, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "5m")
	p.await(`mica_host_replica_lag_seconds > 0`)
	p.await(`mica_backup_last_duration_seconds > 0`)

	p.traffic = func() { _, _ = c.call(t.Context(), "s1", "DescribeInstances", "InstanceId.1", "i-0") }
	queries := append(dashboardQueries(t), p.alertQueries()...)
	for _, q := range queries {
		p.await(q)
	}
	t.Logf("%d queries have data", len(queries))

	// Elections and restarts during the lab's start may have failed a step of a loop.
	p.await(`absent(ALERTS{alertname!="MicaLoopFailing"})`)
	require.NoError(t, c.PowerOff(t.Context(), "h2"))
	p.await(`count(ALERTS{alertname="MicaHostDown", host="h2"}) == 1`)
	p.await(`count(ALERTS{alertname="MicaTargetDown"}) == 1`)
}

// dashboardQueries returns the queries of all panels and variables, with "All" selected.
func dashboardQueries(t *testing.T) (all []string) {
	files, _ := filepath.Glob("../../../deploy/monitoring/grafana*.json")
	if len(files) == 0 {
		t.Fatal("there are no dashboards")
	}
	labelValues := regexp.MustCompile(`^label_values\((.+), (\w+)\)$`)
	for _, file := range files {
		var d struct {
			Templating struct {
				List []struct{ Name, Type, Query, AllValue string }
			}
			Panels []struct{ Targets []struct{ Expr string } }
		}
		text, err := os.ReadFile(file)
		require.NoError(t, errors.Join(err, json.Unmarshal(text, &d)))

		var queries, variables []string
		for _, v := range d.Templating.List {
			if v.Type == "query" {
				variables = append(variables, "$"+v.Name, v.AllValue)
				queries = append(queries, labelValues.ReplaceAllString(v.Query, "$1 unless on ($2) vector(0)")) // the series with the label
			}
		}
		for _, panel := range d.Panels {
			for _, target := range panel.Targets {
				queries = append(queries, target.Expr)
			}
		}
		for _, q := range queries {
			all = append(all, strings.NewReplacer(variables...).Replace(q))
		}
	}
	return all
}

// prometheus is a real Prometheus with Mica's alert rules.
type prometheus struct {
	t       *testing.T
	address string
	traffic func() // is called before each query, so that rates exist
}

func (p *prometheus) start(s lab.Spec) {
	var targets []string
	for _, n := range s.Nodes() {
		targets = append(targets, fmt.Sprintf(`"%s:9180"`, n.Address))
	}
	rules, err := filepath.Abs("../../../deploy/monitoring/prometheus-alerts.yml")
	require.NoError(p.t, err)
	dir := p.t.TempDir()
	config := fmt.Sprintf("global: {scrape_interval: 5s, evaluation_interval: 5s}\nrule_files: [%q]\n"+
		"scrape_configs: [{job_name: mica, static_configs: [{targets: [%s]}]}]\n", rules, strings.Join(targets, ", "))
	require.NoError(p.t, os.WriteFile(dir+"/config.yml", []byte(config), 0o600))

	process, err := harness.Start(exec.Command("prometheus", "--config.file", dir+"/config.yml", "--storage.tsdb.path", dir+"/data",
		"--web.listen-address", p.address, "--web.enable-remote-write-receiver"), dir+"/log")
	require.NoError(p.t, err)
	p.t.Cleanup(func() {
		if p.t.Failed() {
			var alerts any
			err := p.get("alerts", &alerts)
			p.t.Logf("alerts: %v, %v\n%s", alerts, err, harness.Tail(dir+"/log", 2000))
		}
		_ = process.End(syscall.SIGKILL, deadline)
	})
	testkit.Wait(p.t, deadline, "Prometheus", func() bool { return p.get("query?query=1", new(any)) == nil })
}

func (p *prometheus) get(path string, data any) error {
	direct := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := direct.Get("http://" + p.address + "/api/v1/" + path)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	out := struct {
		Data  any
		Error string
	}{Data: data}
	if err := json.NewDecoder(response.Body).Decode(&out); err != nil || out.Error == "" {
		return err
	}
	return errors.New(out.Error)
}

// await waits until a query returns a finite number.
func (p *prometheus) await(query string) {
	p.t.Helper()
	pace := time.Tick(200 * time.Millisecond)
	testkit.Wait(p.t, deadline, "data for "+query, func() bool {
		<-pace
		if p.traffic != nil {
			p.traffic()
		}
		var out struct{ Result []any }
		require.NoError(p.t, p.get("query?query="+url.QueryEscape("abs("+query+") < Inf"), &out))
		return len(out.Result) > 0
	})
}

// alertQueries returns the expressions of the loaded rules without their thresholds, which a healthy cloud does not reach.
func (p *prometheus) alertQueries() (all []string) {
	var out struct {
		Groups []struct{ Rules []struct{ Query string } }
	}
	require.NoError(p.t, p.get("rules", &out))
	threshold := regexp.MustCompile(` (==|<|>) [0-9.]+$`)
	for _, g := range out.Groups {
		for _, r := range g.Rules {
			all = append(all, threshold.ReplaceAllString(r.Query, ""))
		}
	}
	return all
}

// TestCephOutageIsReported pauses a majority of the monitors while all hosts stay up.
//
//testrun:takes 5m
func TestCephOutageIsReported(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	w := newCephLab(t, 1, 3)
	for _, host := range []string{"h1", "h2", "h3"} {
		w.run(t, "storage ceph add --yes "+host+" "+w.NewDisk())
	}
	w.awaitRedundancy(t)
	w.ask(t, "RunInstances", "ImageId", w.images[false], "InstanceType", smallest, "MinCount", "1", "MaxCount", "1")
	testkit.Wait(t, deadline, "the instance", func() bool { return strings.Contains(w.ask(t, "DescribeInstances"), "<name>running<") })

	shows := func(status string, series ...string) {
		t.Helper()
		seconds := time.Tick(time.Second)
		testkit.Wait(t, deadline, "the volume to be "+status, func() bool {
			<-seconds
			return strings.Contains(w.ask(t, "DescribeVolumeStatus"), "<status>"+status+"<")
		})
		metrics := w.output(t, "s1", "curl -fsS --noproxy '*' --interface 127.0.0.1 "+w.Spec.Endpoint(w.Spec.Nodes()[0])+"/metrics | grep ^mica_ceph")
		for _, s := range series {
			if !strings.Contains(metrics, s) {
				t.Errorf("want %s in:\n%s", s, metrics)
			}
		}
	}

	shows("ok", `mica_ceph_disks{state="up"} 3`, "mica_ceph_unavailable 0")
	w.signalMonitors(t, syscall.SIGSTOP, "h1", "h2")
	shows("impaired", `mica_ceph_health{health="unknown"} 1`, "mica_ceph_unavailable 1")
	w.signalMonitors(t, syscall.SIGCONT, "h1", "h2")
	shows("ok", "mica_ceph_unavailable 0")
}

func (w *cephLab) signalMonitors(t *testing.T, signal syscall.Signal, hosts ...string) {
	for _, host := range hosts {
		all, err := w.Processes(host)
		require.NoError(t, err)
		for _, p := range all {
			if strings.Contains(p.Args, "ceph-mon ") {
				require.NoError(t, syscall.Kill(p.Pid, signal))
			}
		}
	}
}
