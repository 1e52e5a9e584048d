package monitoring

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAlertsFireAndStayQuiet gives promtool the two cases that testdata/alerts.yml must have for each rule.
//
//testrun:takes 1m
func TestAlertsFireAndStayQuiet(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	testkit.NeedProgram(t, "promtool")
	rulesFile, err := filepath.Abs("prometheus-alerts.yml")
	require.NoError(t, err)
	var rules struct {
		Groups []struct{ Rules []struct{ Alert string } }
	}
	var cases map[string]alertCase
	for file, into := range map[string]any{rulesFile: &rules, "testdata/alerts.yml": &cases} {
		text, err := os.ReadFile(file)
		require.NoError(t, errors.Join(err, yaml.Unmarshal(text, into)))
	}

	tests := map[time.Duration][]fields{} // a file has one interval
	for _, g := range rules.Groups {
		for _, r := range g.Rules {
			c := cases[r.Alert] // a rule without a case fails to fire
			c.Step = cmp.Or(c.Step, time.Minute)
			tests[c.Step] = append(tests[c.Step], c.test(r.Alert, 0), c.test(r.Alert, 1))
			delete(cases, r.Alert)
		}
	}
	if len(cases) > 0 {
		t.Errorf("these cases have no rule: %v", cases)
	}

	for step, some := range tests {
		file := filepath.Join(t.TempDir(), "tests.yml")
		text, err := yaml.Marshal(fields{"rule_files": []string{rulesFile}, "evaluation_interval": step, "tests": some})
		require.NoError(t, errors.Join(err, os.WriteFile(file, text, 0o600)))
		if out, err := exec.CommandContext(t.Context(), "promtool", "test", "rules", file).CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	}
}

type fields = map[string]any

type alertCase struct {
	Step   time.Duration
	Series [][3]string
}

// test returns the test in which an alert fires 0 or 1 times.
func (c alertCase) test(alert string, firing int) fields {
	const steps = 180
	var input []fields
	for _, s := range c.Series {
		values := s[1+firing]
		if !strings.Contains(values, "x") {
			values += fmt.Sprint("x", steps)
		}
		input = append(input, fields{"series": s[0], "values": values})
	}

	return fields{"interval": c.Step, "input_series": input, "promql_expr_test": []fields{{
		"expr":      fmt.Sprintf(`count(ALERTS{alertname=%q, alertstate="firing"}) or vector(0)`, alert),
		"eval_time": steps * c.Step, "exp_samples": []fields{{"labels": "{}", "value": firing}},
	}}}
}
