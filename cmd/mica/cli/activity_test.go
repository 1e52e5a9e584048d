package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/test/require"
)

func TestActivityLineStaysOutOfTheOutput(t *testing.T) {
	var screen strings.Builder
	began := time.Now()
	line := &activityLine{out: &screen, text: "Backing up", began: began, lastOutput: began}
	w := &activityWriter{line: line, w: &screen, sharesLine: true}

	line.draw(began)
	line.draw(began.Add(5 * time.Second))
	_, _ = w.Write([]byte("Continue? "))
	line.draw(began.Add(time.Hour))

	if want := "/ Backing up (5s)\r\r" + strings.Repeat(" ", 17) + "\rContinue? "; screen.String() != want {
		t.Errorf("got %q, want %q", screen.String(), want)
	}
}

func TestActivityLineShowsTheMostSpecificText(t *testing.T) {
	line := &activityLine{summary: "Stop instances"}
	want := func(text string) {
		t.Helper()
		if got := line.current(); got != text {
			t.Errorf("got %q, want %q", got, text)
		}
	}

	want("Stop instances")
	line.requests++
	want("Waiting for the server to respond")
	line.set("Stopping")
	want("Stopping")

	// Concurrent waits end in any order.
	endWeb, endDB := line.begin("web"), line.begin("db")
	endWeb()
	want("db")
	line.set("db: 50%")
	want("db: 50%")
	endDB()
	want("Stopping")
}

func TestActivityLineDoesNotOverwriteAProgramsQuestion(t *testing.T) {
	var screen strings.Builder
	line := &activityLine{out: &screen, text: "Importing"}

	end := line.lend("Connecting to pve1")
	line.draw(time.Now().Add(time.Hour))
	if want := "Connecting to pve1\n"; screen.String() != want {
		t.Errorf("got %q, want %q", screen.String(), want)
	}

	end()
	line.draw(time.Now().Add(time.Hour))
	if !strings.Contains(screen.String(), "Importing") {
		t.Errorf("the line has not returned: %q", screen.String())
	}
}

func TestActivityInAFileIsPlainLines(t *testing.T) {
	for json, want := range map[string]string{"false": "Waiting for we?b (15s)\ndone\n", "true": "done\n"} {
		synctest.Test(t, func(t *testing.T) {
			file, err := os.Create(filepath.Join(t.TempDir(), "output"))
			require.NoError(t, err)
			defer file.Close()

			cmd := WithJSON(&cobra.Command{Short: "Stop instances"})
			require.NoError(t, cmd.Flags().Set("json", json))
			cmd.SetOut(file)
			cmd.SetErr(file)

			stop := ShowActivity(cmd)
			end := BeginActivity("Waiting for we\x1bb")
			time.Sleep(time.Minute)
			end()
			time.Sleep(time.Minute)
			Println(cmd, "done")
			stop()

			got, err := os.ReadFile(file.Name())
			if err != nil || string(got) != want {
				t.Errorf("with --json=%s: got %q, %v; want %q", json, got, err, want)
			}
		})
	}
}
