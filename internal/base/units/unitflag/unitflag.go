// Package unitflag gives flags the grammar of package units.
package unitflag

import (
	"strconv"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/base/units"
)

// Extend makes a set's durations accept what units.ParseDuration reads, and its fractions a decimal comma. Their values still
// print in Go's form, which earlier releases read from stored settings.
func Extend(flags *pflag.FlagSet) {
	flags.VisitAll(func(f *pflag.Flag) {
		if _, done := f.Value.(number); !done && f.Value.Type() == "float64" {
			f.Value = number{f.Value}
		}
		if _, done := f.Value.(duration); done || f.Value.Type() != "duration" {
			return
		}
		f.Value = (duration{f.Value})
		if f.DefValue == "0s" {
			f.DefValue = "0" // so that the help shows no default
		}
	})
}

type duration struct{ pflag.Value }

func (d duration) Set(text string) error {
	value, err := units.ParseDuration(text)
	if err != nil {
		return err
	}
	return d.Value.Set(value.String())
}

type number struct{ pflag.Value }

func (n number) Set(text string) error {
	value, err := units.ParseAmount(text)
	if err != nil {
		return n.Value.Set(text) // the error of an amount would speak of money
	}
	return n.Value.Set(strconv.FormatFloat(value, 'g', -1, 64))
}
