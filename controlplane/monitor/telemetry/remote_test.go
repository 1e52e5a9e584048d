package telemetry

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/prompb"
	"github.com/klauspost/compress/snappy"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/internal/test/require"
)

// TestRemoteWrite reads the output with a third-party decoder. Samples are queued while the receiver is down, and
// sending continues after it refuses a sample.
func TestRemoteWrite(t *testing.T) {
	status, got := make(chan int, 1), make(chan string, 10)
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if code := <-status; code != http.StatusOK {
			w.WriteHeader(code)
			return
		}
		body, _ := io.ReadAll(r.Body)
		body, _ = snappy.Decode(nil, body)
		request, err := prompb.GetWriteRequestUnmarshaler().UnmarshalProtobuf(body)
		if _, password, _ := r.BasicAuth(); err != nil || password != "secret" {
			t.Error(err, password)
			return
		}
		for _, s := range request.Timeseries {
			got <- prompb.LabelsToString(s.Labels) + strings.Repeat("|", int(s.Samples[0].Value))
		}
	}))
	defer receiver.Close()
	m := metricsIn(t, t.TempDir())
	remote, err := NewRemote(strings.Replace(receiver.URL, "//", "//mica:secret@", 1), slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	m.Remote = remote
	for n, code := range []int{http.StatusBadRequest, http.StatusServiceUnavailable, http.StatusOK} {
		put(t, m, "i-1", metric.One(time.Now().Add(time.Duration(n)*time.Second), float64(n)))
		status <- code
		remote.flush(t.Context())
		if len(status) > 0 {
			t.Fatal("nothing was sent")
		}
		if code == http.StatusServiceUnavailable {
			status <- http.StatusOK
			remote.flush(t.Context())
		}
	}
	const name = `{__name__="lab_heat",account="1",dimension_room="a.*\"b",region="r",source="i-1"}`
	if all := []string{<-got, <-got}; !slices.Equal(all, []string{name + "|", name + "||"}) || len(got) > 0 || remote.size != 0 {
		t.Errorf("got %q; %d bytes wait", all, remote.size)
	}
}
