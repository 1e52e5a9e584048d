package main

import (
	"io"
	"testing"
	"time"
)

func TestATestsTimeIncludesItsParallelSubtests(t *testing.T) {
	res := newResults(io.Discard, false)
	res.ended = func(testID) {}
	for minute, action := range []string{"run", "pause", "cont", "pass"} {
		res.note(event{Action: action, Package: "p", Test: "TestA", Time: res.began.Add(time.Duration(minute) * time.Minute)})
	}
	if got := res.elapsed[testID{"p", "TestA"}]; got != time.Minute {
		t.Errorf("the test took %v, want the minute since it continued", got)
	}
}
