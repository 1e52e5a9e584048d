package cli

import (
	"strings"
	"testing"

	"github.com/jedib0t/go-pretty/v6/text"
)

const tableID = "i-0123456789abcdef0"

func exampleTable(out *strings.Builder) *TableWriter {
	t := NewTable(out, Row{"name", "state", "public ip", "zone", "id", "detail"})
	t.AppendRow(Row{"東京", "running", "", "eu-central-1a", tableID, "the host h2 has been down\nfor two minutes, so the job waits for it"})
	return t
}

func TestTablesInAPipe(t *testing.T) {
	t.Setenv(tablesVariable, "")
	var out strings.Builder
	exampleTable(&out).Render()

	want := "NAME\tSTATE\tPUBLIC_IP\tZONE\tID\tDETAIL\n" +
		"東京\trunning\t-\teu-central-1a\t" + tableID + "\tthe host h2 has been down, for two minutes, so the job waits for it\n"
	if out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}

	t.Setenv(tablesVariable, "boxes")
	out.Reset()
	exampleTable(&out).Render()
	if !strings.Contains(out.String(), "│ running │           │ eu-central-1a │ "+tableID+" │") {
		t.Errorf("the boxes differ from those of old releases:\n%s", &out)
	}
}

func TestTablesFitAndKeepTheirIDs(t *testing.T) {
	for width := 20; width <= 130; width++ {
		var out strings.Builder
		exampleTable(&out).renderBoxes(width)
		got := out.String()

		const narrowest = 52
		if !strings.Contains(got, tableID) || text.LongestLineLen(got) > max(width, narrowest) {
			t.Fatalf("at the width %d:\n%s", width, got)
		}
		if shown := strings.Contains(got, "eu-central-1a"); shown == strings.Contains(got, "zone") || (width >= 100 && !shown) {
			t.Fatalf("at the width %d, the zone must be either shown or named below:\n%s", width, got)
		}
	}
}
