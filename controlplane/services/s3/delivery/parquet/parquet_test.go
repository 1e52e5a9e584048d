package parquet

import (
	"bytes"
	"fmt"
	"os"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// After you change the golden file with MICA_UPDATE=1, check it with another program: duckdb -c "from 'testdata/sample.parquet'".
func TestEncode(t *testing.T) {
	var columns []Column
	for n := range 15 { // a list of this length has a longer header
		c := Column{Name: fmt.Sprint("c", n), Type: []Type{Int32, Int64, String}[n%3]}
		for _, text := range []string{"1", "-", "", "-7", "5000000000", "grün", "0", "8", "9"} {
			c.Add(text)
		}
		columns = append(columns, c)
	}
	const golden = "testdata/sample.parquet"
	got := Encode(columns)
	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(golden, got, 0o644))
	}
	if want, err := os.ReadFile(golden); err != nil || !bytes.Equal(got, want) {
		t.Errorf("the file differs from %s (%v)", golden, err)
	}
}
