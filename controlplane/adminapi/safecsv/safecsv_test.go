package safecsv

import (
	"encoding/csv"
	"reflect"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestCell(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "web-1": "web-1", "a@example.org": "a@example.org", "-1.50": "-1.50", "EC2 - Other": "EC2 - Other",
		"=1+1": "'=1+1", "+1": "'+1", "-1+1": "'-1+1", "@A1": "'@A1", "＝1": "'＝1",
		" =1": "' =1", "\u00a0=1": "'\u00a0=1", "\t=1": "'\t'=1", `"=1`: `'"=1`, "a;=1;=2": "a;'=1;'=2", "a\n=1": "a\n'=1",
	} {
		if got := Cell(text); got != want {
			t.Errorf("Cell(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestWriteCanBeReadBack(t *testing.T) {
	var file strings.Builder
	require.NoError(t, Write(&file, [][]string{{"name", "note"}, {"数学, \"A\"", "=1"}}))
	text, marked := strings.CutPrefix(file.String(), "\ufeff")
	got, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if want := [][]string{{"name", "note"}, {"数学, \"A\"", "'=1"}}; err != nil || !marked || !reflect.DeepEqual(got, want) {
		t.Errorf("read %q (byte order mark: %v, error: %v), want %q", got, marked, err, want)
	}
}
