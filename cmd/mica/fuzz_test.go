package main

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzFlagValues(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = parseBackupTime(text)
		_, _ = parseMiB(text)
		_, _ = parseDiskGiB(text)
		_, _ = parsePorts(text)
		_, _ = parseOfferingTerm(text)
		_, _ = parsePrices(strings.Fields(text))
	}, "2026-03-01 18:00", "1.5G", "22,8000-8080,53/udp", "3y", "vcpu=0,02 memory=1e-3")
}
