package model

import (
	"slices"
	"strings"
)

// The values of Instance.CreditSpec.
const (
	CreditsStandard  = "standard"
	CreditsUnlimited = "unlimited"
)

// BurstableFamilies are EC2's families of burstable types.
var BurstableFamilies = []string{"t2", "t3", "t3a", "t4g"}

// The credits that a size earns in an hour. A credit is one minute of one vCPU.
var (
	t2Credits = map[string]float64{"nano": 3, "micro": 6, "small": 12, "medium": 24, "large": 36, "xlarge": 54, "2xlarge": 81.6}
	t3Credits = map[string]float64{"nano": 6, "micro": 12, "small": 24, "medium": 24, "large": 36, "xlarge": 96, "2xlarge": 192}
)

const (
	// otherCreditsPerVCPU gives the operator's own burstable types a baseline of 20%.
	otherCreditsPerVCPU = 12
	// t2LaunchCreditsPerVCPU let a T2 instance in the mode standard boot at full speed.
	t2LaunchCreditsPerVCPU = 30
)

// CreditRates returns the CPU credits that a burstable instance earns in an hour, and those that it gets at each start.
func (i *Instance) CreditRates(vcpus int) (perHour, atLaunch float64) {
	family, size, _ := strings.Cut(i.Type, ".")
	if family == "t2" && i.CreditSpec == CreditsStandard {
		atLaunch = float64(t2LaunchCreditsPerVCPU * vcpus)
	}

	switch {
	case family == "t2" && t2Credits[size] > 0:
		return t2Credits[size], atLaunch
	case slices.Contains(BurstableFamilies, family) && t3Credits[size] > 0:
		return t3Credits[size], atLaunch
	}
	return float64(otherCreditsPerVCPU * vcpus), atLaunch
}

// CreditsKey is the key of Account.Credits.
func CreditsKey(region, family string) string { return region + "/" + family }

// DefaultCredits returns the credit option for new instances of a burstable family. The account may be nil.
func (a *Account) DefaultCredits(region, family string) string {
	if a != nil && a.Credits[CreditsKey(region, family)] != "" {
		return a.Credits[CreditsKey(region, family)]
	}
	if family == "t2" {
		return CreditsStandard
	}
	return CreditsUnlimited
}
