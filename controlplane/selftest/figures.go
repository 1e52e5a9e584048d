package selftest

import (
	"fmt"
	"math"
)

// Figure is a measurement.
type Figure struct {
	Name  string  `json:"name"`
	Value float64 `json:"value"`
	Unit  string  `json:"unit"`
}

// What one round of a measurement does in guest.sh.
const (
	roundMiB     = 32
	roundFlushes = 50
)

// timing is how many rounds a guest has finished, and in how many hundredths of a second.
type timing struct{ rounds, ticks int }

// perSecond rounds a duration of less than one tick up to one tick, so it may underestimate the rate but never
// overestimates it.
func (t timing) perSecond() float64 { return 100 * float64(t.rounds) / float64(max(t.ticks, 1)) }

func (a *attempt) addFigure(name string, value float64, unit string) {
	a.result.Figures = append(a.result.Figures, Figure{name, value, unit})
}

// scanTimings parses the numbers in a guest's answer.
func scanTimings(text string, into ...*timing) error {
	var numbers []any
	for _, t := range into {
		numbers = append(numbers, &t.rounds, &t.ticks)
	}
	_, err := fmt.Sscan(text, numbers...)
	for _, t := range into {
		if err != nil || t.rounds <= 0 {
			return fmt.Errorf("the guest has answered %q instead of its timings", text)
		}
	}
	return nil
}

func noteDiskSpeed(a *attempt) error {
	var writing, reading, flushing timing
	if err := scanTimings(a.answer.text, &writing, &reading, &flushing); err != nil {
		return err
	}

	milliseconds := 1000 / (flushing.perSecond() * roundFlushes)
	a.addFigure("write", math.Round(writing.perSecond()*roundMiB), "MiB/s")
	a.addFigure("read", math.Round(reading.perSecond()*roundMiB), "MiB/s")
	a.addFigure("fsync", math.Round(100*milliseconds)/100, "ms")
	return nil
}

func noteNetworkSpeed(a *attempt) error {
	var downloading timing
	if err := scanTimings(a.answer.text, &downloading); err != nil {
		return err
	}

	const megabitsPerMiB = 8 * (1 << 20) / 1e6
	a.addFigure("TCP", math.Round(downloading.perSecond()*roundMiB*megabitsPerMiB), "Mbit/s")
	return nil
}
