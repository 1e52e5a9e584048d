package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
)

// tablesVariable chooses the form of tables, wherever they go: boxes or plain.
const tablesVariable = "MICA_TABLES"

// Row is a table's header, or one of its rows.
type Row = table.Row

// TableWriter collects the rows of a table.
type TableWriter struct {
	w      io.Writer
	header Row
	rows   []Row
}

// NewTable begins a table, which its method Render prints.
func NewTable(w io.Writer, header Row) *TableWriter {
	return &TableWriter{w: w, header: slices.Clone(header)}
}

// Table prints a table with a row for each item.
func Table[T any](cmd *cobra.Command, items []T, header Row, row func(T) Row) {
	t := NewTable(cmd.OutOrStdout(), header)
	for _, item := range items {
		t.AppendRow(row(item))
	}
	t.Render()
}

// AppendRow adds a row. The cells that it lacks are empty.
func (t *TableWriter) AppendRow(row Row) {
	missing := max(0, len(t.header)-len(row))
	t.rows = append(t.rows, slices.Concat(row, slices.Repeat(Row{""}, missing)))
}

// Length returns the number of rows.
func (t *TableWriter) Length() int { return len(t.rows) }

// OmitIfEmpty removes the column with a header from the rows so far, unless one of them has a value in it.
func (t *TableWriter) OmitIfEmpty(header string) {
	n := slices.Index(t.header, any(header))
	if slices.ContainsFunc(t.rows, func(row Row) bool { return row[n] != "" }) {
		return
	}

	t.header = slices.Delete(t.header, n, n+1)
	for i, row := range t.rows {
		t.rows[i] = slices.Delete(row, n, n+1)
	}
}

// Render prints the table: with boxes that fit a terminal, and otherwise with tabs between the cells.
func (t *TableWriter) Render() {
	width, onTerminal := terminalWidth(t.w)
	form := os.Getenv(tablesVariable)
	if form == "plain" || (form != "boxes" && !onTerminal) {
		t.renderPlain()
		return
	}
	t.renderBoxes(width)
}

// renderPlain prints one line for each row. No cell is empty, because awk and read would skip it.
func (t *TableWriter) renderPlain() {
	names := Map(t.header, func(name any) string {
		return strings.ToUpper(strings.ReplaceAll(plainCell(name), " ", "_"))
	})

	var b strings.Builder
	b.WriteString(strings.Join(names, "\t") + "\n")
	for _, row := range t.rows {
		b.WriteString(strings.Join(Map(row, plainCell), "\t") + "\n")
	}
	fmt.Fprint(t.w, b.String())
}

func plainCell(value any) string {
	text := strings.TrimSpace(fmt.Sprint(value))
	return cmp.Or(Printable(strings.ReplaceAll(text, "\n", ", ")), "-")
}

// renderBoxes prints the table within a width. The width 0 means no limit.
func (t *TableWriter) renderBoxes(width int) {
	columns := measure(t.header, t.rows)
	if width > 0 {
		fit(columns, width)
	}

	var configs []table.ColumnConfig
	var hidden []string
	for n, c := range columns {
		configs = append(configs, table.ColumnConfig{Number: n + 1, Hidden: c.hidden, WidthMax: c.width, WidthMaxEnforcer: wrap})
		if c.hidden && c.name != "" {
			hidden = append(hidden, c.name)
		}
	}

	boxes := table.NewWriter()
	boxes.SetOutputMirror(t.w)
	boxes.SetStyle(table.StyleLight)
	boxes.SetColumnConfigs(configs)
	boxes.AppendHeader(t.header)
	boxes.AppendRows(t.rows)
	boxes.Render()

	if len(hidden) > 0 {
		note := "Not shown: " + strings.Join(hidden, ", ") + ". Widen the window, or add `| cat`."
		fmt.Fprintln(t.w, wrap(note, width))
	}
}
