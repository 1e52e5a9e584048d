package load

import (
	"encoding/json"
	"math"
	"testing"
	"time"
)

func TestLatest(t *testing.T) {
	var l Latest
	now := time.Unix(1e9, 0)
	l.Record("h1", "h1", map[string]float64{"CPUUtilization": 40, "IOWait": 5, "NetworkIn": 1000, "NetworkOut": math.Inf(1)}, now)
	l.Record("h1", "i-1", map[string]float64{"EBSReadBytes": 600, "DiskReadBytes": 60}, now)
	l.Record("h1", "i-1", map[string]float64{"CPUUtilization": 90}, now)

	for _, c := range []struct {
		reason string
		got    *Load
		want   string
	}{
		{"a host counts the bytes of ten seconds", l.OfHost("h1", now), `{"CPU":40,"IOWait":5,"NetworkIn":100}`},
		{"a guest counts a minute, on volumes and the instance store", l.OfGuest("h1", "i-1", now), `{"CPU":90,"DiskRead":11}`},
		{"a guest's load does not follow it to another host", l.OfGuest("h2", "i-1", now), "null"},
		{"a silent host has no load", l.OfHost("h1", now.Add(time.Minute)), "null"},
	} {
		if got, _ := json.Marshal(c.got); string(got) != c.want {
			t.Errorf("%s: got %s, want %s", c.reason, got, c.want)
		}
	}

	l.Record("h2", "h2", map[string]float64{"CPUUtilization": 1}, now.Add(time.Hour))
	if len(l.readings) != 1 {
		t.Errorf("old resources are kept: %v", l.readings)
	}
}
