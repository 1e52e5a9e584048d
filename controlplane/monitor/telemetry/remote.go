package telemetry

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"math"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/klauspost/compress/snappy"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/net/redirect"
)

const (
	remoteEvery = 5 * time.Second
	// remoteRequest is the approximate size of a request, and remoteUnsent limits the queue while the receiver is
	// unreachable. Both are in bytes before compression.
	remoteRequest, remoteUnsent = 1 << 20, 128 << 20
)

// Remote sends the samples that this server accepts to the operator's own store, by Prometheus' remote write 1.0.
type Remote struct {
	url *url.URL
	log *slog.Logger

	mu sync.Mutex
	// waiting has the queued requests by the account that put their samples; Mica's own measurements have no account. A
	// receiver refuses a whole request if one sample is out of order, so accounts must not share a request.
	waiting map[string][][]byte
	size    int
	dropped int
}

// NewRemote takes the receiver's URL, which may have a user and a password.
func NewRemote(address string, log *slog.Logger) (*Remote, error) {
	u, err := url.Parse(address)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" {
		return nil, errors.New("remote-write: expected a URL such as http://HOST:9090/api/v1/write")
	}
	return &Remote{url: u, log: log, waiting: map[string][][]byte{}}, nil
}

var notInName = regexp.MustCompile(`[^a-zA-Z0-9_]|^[0-9]`)

func promName(s string) string { return notInName.ReplaceAllString(s, "_") }

// appendSeries appends a TimeSeries to a WriteRequest. A summary of several values is sent as their mean.
func appendSeries(request []byte, s metric.Series, measured bool) []byte {
	labels := map[string]string{"__name__": promName(strings.ToLower(s.Metric.Namespace) + "_" + s.Metric.Name), "account": s.Owner.Account, "region": s.Owner.Region}
	for _, d := range s.Metric.Dimensions {
		labels[promName("dimension_"+d.Name)] = d.Value
	}
	if measured && !slices.ContainsFunc(s.Metric.Dimensions, func(d model.Dimension) bool { return d.Value == s.Source }) {
		labels["source"] = s.Source // such as each instance of a group
	}
	field := func(to []byte, n protowire.Number, value []byte) []byte {
		return protowire.AppendBytes(protowire.AppendTag(to, n, protowire.BytesType), value)
	}
	var series []byte
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		series = field(series, 1, field(field(nil, 1, []byte(name)), 2, []byte(labels[name])))
	}
	for _, x := range s.Samples {
		sample := protowire.AppendFixed64(protowire.AppendTag(nil, 1, protowire.Fixed64Type), math.Float64bits(x.Sum/x.Count))
		series = field(series, 2, protowire.AppendVarint(protowire.AppendTag(sample, 2, protowire.VarintType), uint64(x.At)))
	}
	return field(request, 1, series)
}

// add queues series for sending. measured marks Mica's own measurements, which have their own Source.
func (r *Remote) add(series []metric.Series, measured bool) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range series {
		if r.size > remoteUnsent {
			r.dropped += len(s.Samples)
			continue
		}
		by := s.Owner.Account
		if measured {
			by = ""
		}
		queue := r.waiting[by]
		if len(queue) == 0 || len(queue[len(queue)-1]) > remoteRequest {
			queue = append(queue, nil)
		}
		last := &queue[len(queue)-1]
		r.size -= len(*last)
		*last = appendSeries(*last, s, measured)
		r.size, r.waiting[by] = r.size+len(*last), queue
	}
}

// Run sends until ctx ends.
func (r *Remote) Run(ctx context.Context) { every(ctx, remoteEvery, func() { r.flush(ctx) }) }

// flush sends the queued requests in order. It stops at an error that may be temporary.
func (r *Remote) flush(ctx context.Context) {
	r.mu.Lock()
	all, dropped := r.waiting, r.dropped
	r.waiting, r.dropped = map[string][][]byte{}, 0
	r.mu.Unlock()
	if dropped > 0 {
		r.log.Warn("remote write is too far behind; dropping samples", "samples", dropped)
	}
	away := false
	for by, queue := range all {
		sent := 0
		for ; !away && len(queue) > 0; queue = queue[1:] {
			again, err := r.post(ctx, queue[0])
			if err != nil && ctx.Err() == nil {
				r.log.Warn("remote write failed", "to", r.url.Host, "account", by, "retry", again, "err", err)
			}
			if away = again; away {
				break
			}
			sent += len(queue[0])
		}
		r.mu.Lock()
		r.size -= sent
		if len(queue) > 0 {
			r.waiting[by] = append(queue, r.waiting[by]...)
		}
		r.mu.Unlock()
	}
}

func (r *Remote) post(ctx context.Context, request []byte) (again bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, r.url.String(), bytes.NewReader(snappy.Encode(nil, request)))
	if err != nil {
		return false, err
	}
	req.Header = http.Header{"Content-Type": {"application/x-protobuf"}, "Content-Encoding": {"snappy"}, "X-Prometheus-Remote-Write-Version": {"0.1.0"}, "User-Agent": {"Mica"}}
	resp, err := (&http.Client{CheckRedirect: redirect.KeepHTTPS}).Do(req)
	if err != nil {
		return true, err
	}
	defer resp.Body.Close()
	said, _ := io.ReadAll(io.LimitReader(resp.Body, 300)) // it is for the log
	if resp.StatusCode < 300 {
		return false, nil
	}
	return resp.StatusCode >= 500 || resp.StatusCode == http.StatusTooManyRequests, fmt.Errorf("%s: %s", resp.Status, said)
}
