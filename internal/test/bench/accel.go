package main

import (
	"context"
	"fmt"
	"os"
	"sync"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

const qemuProgram = "qemu-system-x86_64"

// acceleration returns KVM if it works on this machine, and TCG otherwise. It measures once, so that all guests of a run
// use the same acceleration.
var acceleration = sync.OnceValues(func() (accel.Mode, error) {
	measured, err := accel.Measure(context.Background(), qemuProgram, accel.Auto)
	if err != nil {
		return "", fmt.Errorf("measuring the acceleration: %w", err)
	}
	fmt.Fprintf(os.Stderr, "  acceleration: %s (%s)\n", measured.Accel, measured.Reason)
	return measured.Accel, nil
})
