package telemetry

import (
	"encoding/binary"
	"math"

	"github.com/micacloud/mica/controlplane/monitor/metric"
)

// packedSeries is a series in a reply. Its samples are fixed-size records, because gob takes longer to encode them
// than the engine takes to find them.
type packedSeries struct {
	Labels  metric.Series // without samples
	Samples []byte
}

const packedSampleSize = 5 * 8

func pack(series []metric.Series) (out []packedSeries) {
	for _, s := range series {
		b := make([]byte, 0, len(s.Samples)*packedSampleSize)
		for _, x := range s.Samples {
			b = binary.NativeEndian.AppendUint64(b, uint64(x.At))
			for _, v := range [...]float64{x.Count, x.Sum, x.Min, x.Max} {
				b = binary.NativeEndian.AppendUint64(b, math.Float64bits(v))
			}
		}
		s.Samples = nil
		out = append(out, packedSeries{s, b})
	}
	return out
}

func unpack(packed []packedSeries) (out []metric.Series) {
	for _, p := range packed {
		s := p.Labels
		s.Samples = make([]metric.Sample, len(p.Samples)/packedSampleSize)
		for i := range s.Samples {
			b := p.Samples[i*packedSampleSize:]
			float := func(n int) float64 { return math.Float64frombits(binary.NativeEndian.Uint64(b[8*n:])) }
			s.Samples[i] = metric.Sample{At: int64(binary.NativeEndian.Uint64(b)), Count: float(1), Sum: float(2), Min: float(3), Max: float(4)}
		}
		out = append(out, s)
	}
	return out
}
